import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import dev.dbos.transact.workflow.WorkflowHandle;
import java.util.ArrayList;
import java.util.List;

/** Durable steps with DBOS for Java, which runs them in this process. See {@link PeerSteps} for the arguments. */
public class DbosSteps {
    public interface Sums {
        long map(int count);

        long chain(int count);

        long item(int item);
    }

    public static class SumsOfSteps implements Sums {
        private final DBOS dbos;
        private Sums durable;

        SumsOfSteps(DBOS dbos) {
            this.dbos = dbos;
        }

        /** The steps of one workflow run in turn, so each item is a child workflow. Without a queue, it starts at once. */
        @Override
        @Workflow
        public long map(int count) {
            List<WorkflowHandle<Long, RuntimeException>> results = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                int item = i;
                results.add(dbos.startWorkflow(() -> durable.item(item)));
            }
            long sum = 0;
            for (var result : results) sum += result.getResult();
            return sum;
        }

        @Override
        @Workflow
        public long item(int item) {
            return Work.empty(item);
        }

        @Override
        @Workflow
        public long chain(int count) {
            long sum = 0;
            for (int i = 0; i < count; i++) {
                int item = i;
                sum += dbos.runStep(() -> Work.empty(item), "empty");
            }
            return sum;
        }
    }

    public static void main(String[] arguments) {
        // Without a key for Conductor and without the admin server, DBOS connects only to its database.
        var dbos = new DBOS(DBOSConfig.defaults("bench")
                .withDatabaseUrl("jdbc:postgresql://127.0.0.1:" + arguments[2] + "/postgres?sslmode=disable")
                .withDbUser("postgres")
                .withDbPassword(System.getenv("PGPASSWORD"))
                .withAppVersion("1"));
        var sums = new SumsOfSteps(dbos);
        sums.durable = dbos.registerProxy(Sums.class, sums);
        dbos.launch();
        PeerSteps.runAndExit(arguments, sums.durable::map, sums.durable::chain);
    }
}

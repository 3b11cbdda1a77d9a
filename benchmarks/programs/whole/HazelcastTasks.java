import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;
import java.io.IOException;
import java.util.concurrent.Callable;

/** The whole programs as clients of Hazelcast's executor service. Arguments: the program, its size, and the member's port. */
public class HazelcastTasks {
    static final String EXECUTOR = "bench";
    static final int FACTORY = 1;

    /** A task in Hazelcast's fastest serialization. The member has this class. */
    static final class Task implements Callable<Long>, IdentifiedDataSerializable {
        private boolean computes;
        private int item;

        Task(boolean computes, int item) {
            this.computes = computes;
            this.item = item;
        }

        @Override
        public Long call() {
            return computes ? Work.compute(item) : Work.empty(item);
        }

        @Override
        public int getFactoryId() {
            return FACTORY;
        }

        @Override
        public int getClassId() {
            return 1;
        }

        @Override
        public void writeData(ObjectDataOutput out) throws IOException {
            out.writeBoolean(computes);
            out.writeInt(item);
        }

        @Override
        public void readData(ObjectDataInput in) throws IOException {
            computes = in.readBoolean();
            item = in.readInt();
        }
    }

    public static void main(String[] arguments) throws Exception {
        String program = arguments[0];
        int count = Integer.parseInt(arguments[1]);
        var config = new ClientConfig();
        config.getNetworkConfig().addAddress("127.0.0.1:" + arguments[2]).getAutoDetectionConfig().setEnabled(false);
        config.getMetricsConfig().setEnabled(false);
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        try {
            IExecutorService executor = client.getExecutorService(EXECUTOR);
            boolean computes = program.equals("compute");
            long sum = program.equals("in-turn")
                    ? Work.inTurn(count, item -> executor.submit(new Task(false, item)))
                    : Work.atOnce(count, item -> executor.submit(new Task(computes, item)));
            Work.check(program, count, sum);
        } finally {
            client.shutdown();
        }
    }
}

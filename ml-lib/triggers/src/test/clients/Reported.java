import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.notification.lineage.LineageTarget;
import io.mobula.notification.lineage.OpenLineage;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.time.Duration;

/** Writes lineage events with every facet for lineage_check.py. Takes a folder. */
public class Reported {
    static final Workflow<Void, Integer> SHOP = Workflow.define("shop", Void.class, (w, _) -> {
        w.task("load").produces("orders").run(() -> {
            AssetOutput.of("orders")
                    .metadata("rows", 3)
                    .metadata("location", "s3://shop/orders")
                    .metadata("format", "parquet")
                    .metadata("columns", "id\tBIGINT\nname\tVARCHAR");
            return 3;
        });
        return w.task("sum").reads("orders").produces("total").run(() -> 6);
    });

    static final Workflow<Void, Integer> BROKEN = Workflow.define(
            "broken", Void.class, (w, _) -> w.task("parse").retry(Retry.none()).run(() -> Integer.parseInt("one")));

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            OpenLineage lineage = OpenLineage.on(mobula);
            lineage.sendTo(LineageTarget.file(folder.resolve("events.jsonl")));
            System.out.println(Workflows.on(mobula).start(SHOP, null).result());
            try {
                Workflows.on(mobula).start(BROKEN, null).result();
            } catch (WorkflowException expected) {
                System.out.println(expected.getMessage());
            }
            if (!lineage.flush(Duration.ofMinutes(2))) throw new IllegalStateException("Some events were not written");
        }
    }
}

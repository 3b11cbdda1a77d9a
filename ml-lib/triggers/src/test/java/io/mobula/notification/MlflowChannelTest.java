package io.mobula.notification;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.run.mlflow.Experiment;
import io.mobula.run.mlflow.MockMlflow;
import io.mobula.run.mlflow.TestMlflow;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.Run;
import io.mobula.workflow.Trace;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class MlflowChannelTest {
    record Scores(double accuracy, Map<String, Float> loss, String remark) {}

    /** Its last step fails until the folder has the file "ready". */
    private static final Workflow<String, Integer> FIT = Workflow.durable("fit", String.class, (w, place) -> {
        var _ = w.task("a-fit").produces("net").run(() -> {
            Path files = Files.createDirectories(Path.of(place, "net"));
            Files.writeString(files.resolve("weights"), "1");
            AssetOutput.of("net")
                    .model(
                            FolderSnapshot.save(ArtifactStore.folder(Path.of(place, "store")), files),
                            Map.of("auc", 0.7));
            return new Scores(0.9, Map.of("valid", 0.1f), "fine");
        });
        return w.task("b-count").retry(Retry.none()).run(() -> {
            if (Files.exists(Path.of(place, "ready"))) return 3;
            throw new IllegalStateException("not ready");
        });
    });

    @TempDir
    private static Path folder;

    private static Mobula mobula;

    @BeforeAll
    static void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    @Test
    void aRunIsLoggedWithItsStepsAndARetryUpdatesIt() throws Exception {
        Notifications notifications = Notifications.on(mobula);
        String experiment = TestMlflow.unique("fit");
        try (var server = new TestMlflow()) {
            notifications.set(
                    Notification.of("track", Channel.mlflow(server.uri()).experiment(experiment)));
            Run<Integer> run = Workflows.on(mobula).start(FIT, folder.toString());
            assertThrows(WorkflowException.class, run::result);
            awaitDeliveries(1);
            List<TestMlflow.Logged> failed = server.runs(experiment);
            assertEquals(List.of("a-fit FINISHED", "b-count FAILED", "fit-1 FAILED"), states(failed));
            assertEquals(
                    Map.of("accuracy", "0.9", "loss.valid", "0.1", "net.auc", "0.7"),
                    failed.getFirst().metrics());
            assertEquals(failed.getLast().id(), failed.getFirst().tags().get(Experiment.PARENT));
            assertTrue(failed.get(1).tags().toString().contains("not ready"), failed::toString);

            Files.createFile(folder.resolve("ready"));
            run.retry();
            assertEquals(3, run.result());
            awaitDeliveries(2);
            List<TestMlflow.Logged> retried = server.runs(experiment);
            assertEquals(List.of("a-fit FINISHED", "b-count FINISHED", "fit-1 FINISHED"), states(retried));
            assertEquals(Map.of("result", "3.0"), retried.getLast().metrics());
            notifications.remove("track");
        }
    }

    @Test
    void theLoginComesFromSecrets() throws IOException {
        Notifications notifications = Notifications.on(mobula);
        try (var server = new MockMlflow()) {
            server.refuse(request ->
                    !"Bearer the-key-1234".equals(request.getRequestHeaders().getFirst("Authorization")));
            Channel plain = Channel.mlflow(server.uri());
            notifications.set(Notification.of("login", plain).forWorkflow("other"));
            assertTrue(notifications.test("login").detail().contains("status 403"));
            mobula.secrets().set("token", "the-key-1234");
            notifications.set(Notification.of("login", plain.withSecrets(Map.of("MLFLOW_TRACKING_TOKEN", "token")))
                    .forWorkflow("other"));
            assertEquals(Delivery.Outcome.DELIVERED, notifications.test("login").outcome());
            assertThrows(IllegalArgumentException.class, () -> plain.withSecrets(Map.of("TOKEN", "token")));
        }
    }

    private static List<String> states(List<TestMlflow.Logged> runs) {
        return runs.stream().map(run -> run.name() + " " + run.status()).toList();
    }

    private static void awaitDeliveries(int count) throws InterruptedException {
        Trace.until(() -> Notifications.on(mobula).status("track").deliveries().size() == count);
    }
}

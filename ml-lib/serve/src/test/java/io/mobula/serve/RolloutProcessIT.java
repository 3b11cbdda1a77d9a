package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import io.mobula.serve.monitor.RolloutDetails;
import io.mobula.serve.monitor.ServeMonitor;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The decisions of the controller, and the files of all versions, after a restart of the whole cluster. */
@Tag("slow")
@Timeout(300)
class RolloutProcessIT {
    static final class Model {
        private final String text = Files.readString(ReplicaContext.current().file("model.txt"));

        Model() throws IOException {}

        String text() {
            return text;
        }
    }

    private static Deployment<Model> model(Serve serve, Path folder, String text) throws IOException {
        return serve.deployment("model", Model.class).file(Files.writeString(folder.resolve("model.txt"), text));
    }

    private static RolloutDetails rollout(Mobula mobula) {
        return new ServeMonitor(mobula.withNamespace(Serve.NAMESPACE))
                .details("model")
                .orElseThrow()
                .rollout();
    }

    private static String runs(TestCluster cluster, String... arguments) throws Exception {
        Process process = cluster.tool(
                        Stream.concat(Stream.of("runs"), Stream.of(arguments)).toArray(String[]::new))
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    @Test
    void theRunOfACanaryOutlivesItsProgramAndTheControllerAndTakesASignal(@TempDir Path files) throws Exception {
        try (TestCluster cluster = TestCluster.start(1)) {
            try (Mobula mobula = cluster.connect();
                    Serve serve = Serve.on(mobula).keep()) {
                model(serve, files, "one").deploy(Model::new);
                model(serve, files, "two").canary(10).deploy(Model::new);
            }
            try (Mobula mobula = cluster.connect()) {
                ServeFixture.until(
                        () -> Workflows.on(mobula).find("rollout.model-1").isPresent());
                Run<?> run = Workflows.on(mobula).find("rollout.model-1").orElseThrow();
                ServeFixture.until(() -> run.steps().size() == 2);
                cluster.killExecutors(mobula.cluster().nodes().getFirst().name());
                runs(cluster, "signal", run.id(), "decision", "{\"percent\": 100}");
                run.result(Duration.ofMinutes(2));
                assertEquals(1, Workflows.on(mobula).list().size());
                String log = runs(cluster, "logs", run.id());
                assertTrue(log.contains("Version 2 of model has replaced the earlier version"), log);
                try (Serve serve = Serve.on(mobula)) {
                    assertEquals(
                            "two",
                            serve.handle("model", Model.class).call(Model::text).get());
                }
            }
        }
    }

    @Test
    void aNewControllerEndsTheRunOfOneThatWasKilled(@TempDir Path files) throws Exception {
        try (TestCluster cluster = TestCluster.start(1);
                Mobula mobula = cluster.connect()) {
            try (Serve serve = Serve.on(mobula).keep()) {
                model(serve, files, "one").deploy(Model::new);
                model(serve, files, "two").canary(10).deploy(Model::new);
            }
            ServeFixture.until(
                    () -> Workflows.on(mobula).find("rollout.model-1").isPresent());
            Run<?> run = Workflows.on(mobula).find("rollout.model-1").orElseThrow();
            ServeFixture.until(() -> run.steps().size() == 2);
            Mobula serving = mobula.withNamespace(Serve.NAMESPACE);
            serving.find(Controller.class, Controller.NAME).orElseThrow().kill();
            ServeFixture.until(
                    () -> serving.find(Controller.class, Controller.NAME).isEmpty());
            try (Serve serve = Serve.on(mobula)) {
                serve.deployment("other", String.class).deploy(() -> "other");
                assertThrows(WorkflowException.class, () -> run.result(Duration.ofMinutes(2)));
                assertEquals(RunStatus.State.FAILED, run.status().state());
            }
        }
    }

    @Test
    void aCanaryAndThePreviousVersionSurviveAndADeploymentWithoutReplicasWakes(@TempDir Path files) throws Exception {
        TestCluster first = TestCluster.start(1);
        Path folder;
        RolloutDetails before;
        try (Mobula mobula = first.connect();
                Serve serve = Serve.on(mobula).keep()) {
            model(serve, files, "one").deploy(Model::new);
            Autoscaling toZero =
                    Autoscaling.between(0, 1).window(Duration.ofSeconds(1)).downAfter(Duration.ofSeconds(1));
            model(serve, files, "two").autoscale(toZero).deploy(Model::new);
            ServeFixture.until(
                    () -> serve.status().deployments().getFirst().replicas().isEmpty());
            model(serve, files, "three").shadow(100).deploy(Model::new);
            serve.promote("model", 10);
            before = rollout(mobula);
        } finally {
            folder = first.stop();
        }
        try (var again = TestCluster.start(folder, TestCluster.CLASS_PATH, 1);
                Mobula mobula = again.connect();
                Serve serve = Serve.on(mobula)) {
            Handle<Model> model = serve.handle("model", Model.class);
            assertEquals(before, rollout(mobula));
            Run<?> run = Workflows.on(mobula).find("rollout.model-1").orElseThrow();
            assertEquals(RunStatus.State.RUNNING, run.status().state());
            run.cancel();
            ServeFixture.until(() -> run.status().state() == RunStatus.State.CANCELLED);
            assertEquals("two", model.call(Model::text).get());
            serve.rollback("model");
            assertEquals("one", model.call(Model::text).get());
            assertEquals(
                    4, model(serve, files, "four").deploy(Model::new).status().version(), "no number is used twice");
        }
    }
}

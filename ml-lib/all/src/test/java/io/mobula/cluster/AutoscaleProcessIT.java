package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.TaskContext;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.PlacementException;
import io.mobula.cli.Main;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.workflow.Run;
import io.mobula.workflow.Trace;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code mobula autoscale} with local processes, beside a node of 2 CPUs. */
@Tag("slow")
class AutoscaleProcessIT {
    private static final List<String> SETTINGS = List.of(
            "control.node-timeout=20s",
            "node.flags=[\"-XX:TieredStopAtLevel=1\", \"-Dtests.without-executors=true\"]",
            "tls.mode=on");

    static final class Resident {
        String node() {
            return TaskContext.current().node();
        }
    }

    @TempDir
    private Path folder;

    @Test
    @Timeout(400)
    void startsNodesForTasksActorsAndStepsAndLosesNothingWhenTheyLeave() throws Exception {
        Path dir = Files.createTempDirectory("mobula-scale");
        Trace tasks = Trace.in(Files.createDirectory(folder.resolve("tasks")));
        Trace steps = Trace.in(Files.createDirectory(folder.resolve("steps")));
        try (var cluster = TestCluster.start(dir, TestCluster.CLASS_PATH, 1, SETTINGS.toArray(String[]::new));
                Mobula mobula = cluster.connect()) {
            Process autoscaler = autoscale(dir, "--wait", "1s");
            try {
                var results = new ArrayList<ObjectRef<byte[]>>();
                for (int i = 0; i < 4; i++)
                    results.add(mobula.task().maxRetries(0).submit(() -> new byte[(int) tasks.hold("task") << 20]));
                Trace.until(() -> tasks.count("task") == 4);
                awaitLine("Starting auto-1: 2 tasks wait for 1 cpu each.");
                tasks.note("go");
                awaitLine("Releasing auto-1: it has left the cluster.");
                for (ObjectRef<byte[]> result : results) assertTrue(result.get().length > 0);

                ActorHandle<Resident> first = mobula.actor().cpus(2).start(Resident::new);
                assertEquals("node-1", first.call(Resident::node).get());
                ActorHandle<Resident> second = mobula.actor().cpus(2).start(Resident::new);
                assertEquals("auto-1", second.call(Resident::node).get());
                awaitLine("Starting auto-1: 1 actor waits for 2 cpu.");

                Run<Long> run = Workflows.on(mobula)
                        .start(Workflow.durable("step", (w, _) -> w.task("hold", () -> steps.hold("step"))), null);
                awaitLine("Starting no more nodes: 1 task waits for 1 cpu, but the maximum is 1.");
                second.stop().get();
                steps.await("step");

                List<ProcessHandle> nodes = autoscaler.children().toList();
                autoscaler.toHandle().destroy();
                awaitLine("Draining auto-1: the autoscaler is ending.");
                steps.note("go");
                assertEquals(1, run.result());
                first.stop().get(); // until here it keeps the CPUs of node-1
                autoscaler.waitFor();
                awaitLine("All nodes of the autoscaler have left.");
                assertFalse(nodes.isEmpty() || nodes.stream().anyMatch(ProcessHandle::isAlive));
            } catch (AssertionError failure) {
                throw new AssertionError("The autoscaler printed:\n" + printed(), failure);
            } finally {
                autoscaler.descendants().forEach(ProcessHandle::destroyForcibly);
                autoscaler.destroyForcibly().waitFor();
            }
        }
    }

    @Test
    @Timeout(400)
    void workThatFitsNoNodeWaitsOnlyForANodeThatALivingAutoscalerCanStart() throws Exception {
        Path dir = Files.createTempDirectory("mobula-scale");
        try (var cluster = TestCluster.start(dir, TestCluster.CLASS_PATH, 1, SETTINGS.toArray(String[]::new));
                Mobula mobula = cluster.connect()) {
            Process autoscaler = autoscale(dir, "--wait", "5s", "--set", "node.cpus=6");
            try {
                awaitLine("Keeping 0 to 1 nodes");
                assertInfeasible(mobula.task().cpus(7).submit(() -> 1));

                ObjectRef<String> task =
                        mobula.task().cpus(3).submit(() -> TaskContext.current().node());
                ActorHandle<Resident> actor = mobula.actor().cpus(3).start(Resident::new);
                assertEquals("auto-1", task.get());
                assertEquals("auto-1", actor.call(Resident::node).get());
            } finally {
                autoscaler.destroyForcibly().waitFor();
            }
            Trace.until(() -> mobula.cluster().nodes().size() == 1);
            assertInfeasible(mobula.task().cpus(3).submit(() -> 1));
        }
    }

    private static void assertInfeasible(ObjectRef<Integer> task) {
        assertEquals(
                ErrorCode.PLACEMENT_INFEASIBLE,
                assertThrows(PlacementException.class, task::get).code());
    }

    private Process autoscale(Path dir, String... options) throws IOException {
        var arguments = new ArrayList<>(List.of("autoscale", "--dir", dir.toString(), "--max", "1"));
        arguments.addAll(List.of(options));
        arguments.addAll(List.of("--idle", "8s"));
        for (String setting : SETTINGS) arguments.addAll(List.of("--set", setting));
        var builder =
                new ProcessBuilder(JvmCommand.small(TestCluster.CLASS_PATH).running(Main.class.getName(), arguments));
        builder.environment().keySet().removeIf(name -> name.startsWith("MOBULA_"));
        return builder.redirectErrorStream(true)
                .redirectOutput(folder.resolve("printed").toFile())
                .start();
    }

    private String printed() {
        try {
            return Files.readString(folder.resolve("printed"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private void awaitLine(String sentence) throws InterruptedException {
        Trace.until(() -> printed().contains(sentence));
    }
}

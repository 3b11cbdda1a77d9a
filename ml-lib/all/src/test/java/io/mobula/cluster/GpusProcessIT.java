package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Gpus;
import io.mobula.api.Isolation;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.TaskContext;
import io.mobula.api.error.GetTimeoutException;
import io.mobula.api.error.PlacementException;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.serve.Serve;
import io.mobula.train.Trainer;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Tuner;
import io.mobula.tune.Uniform;
import io.mobula.workflow.Command;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes on a machine whose {@code nvidia-smi}, a script, lists three devices. The cluster may use 2 and 1. */
@Timeout(180)
class GpusProcessIT {
    private static final Set<String> DEVICES = Set.of("node-1:1", "node-1:2");
    private static final Resources ON_T4 = Resources.cpus(0.1).where("gpu-type=T4");
    private static final Resources ELSEWHERE = Resources.cpus(0.1).where("!gpu-type");

    @TempDir
    static Path tools;

    private static Path dir;
    private static TestCluster cluster;
    private static Mobula mobula;

    record Config(@Uniform(min = 0, max = 1) double x) {}

    record Score(int gpus) {}

    static final class Holder {
        private final String place = place();

        String made() {
            return place;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        Path program = Files.writeString(tools.resolve("nvidia-smi"), """
                #!/bin/sh
                for n in 0 1 2; do echo "$n, GPU-$n, ${n}0, 1024, 15360, Tesla T4"; done
                """);
        assertTrue(program.toFile().setExecutable(true));
        var variables = Map.of("PATH", tools + ":" + System.getenv("PATH"), Gpus.VARIABLE, "2,1");
        dir = Files.createTempDirectory("mobula-gpus");
        cluster = TestCluster.start(
                dir,
                TestCluster.CLASS_PATH,
                2,
                List.of(),
                variables,
                "executor.spares=0",
                "placement.infeasible-grace=500 ms");
        mobula = cluster.connect();
    }

    @AfterAll
    static void stop() throws Exception {
        if (mobula != null) mobula.close();
        if (cluster != null) cluster.close();
    }

    /** The node, and the devices that a child process sees. */
    static String place() {
        try {
            return TaskContext.current().node() + ":"
                    + Command.of("sh", "-c", "printf %s \"${CUDA_VISIBLE_DEVICES-all}\"")
                            .call()
                            .text();
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Test
    void jobsAndOwnProcessesShareTheDevicesOfANode() throws Exception {
        ActorHandle<Holder> isolated =
                mobula.actor().gpus(0.6).isolated(Isolation.process()).start(Holder::new);
        String first = isolated.call(Holder::made).get();
        ActorHandle<Holder> plain = mobula.actor().gpus(0.6).start(Holder::new);
        String second = plain.call(Holder::made).get();
        assertEquals(DEVICES, Set.of(first, second));
        assertEquals(
                List.of(second.equals("node-1:2") ? 0 : 1),
                plain.call(_ -> Gpus.current().numbers()).get());

        String status = TestCluster.command(dir, "status").replaceAll(" +", " ");
        assertTrue(status.contains("node-1 2 Tesla T4 0.6 20% 1 GiB/15 GiB"), status);

        try (Mobula other = cluster.connect()) {
            ObjectRef<String> third = other.task().gpus(0.6).submit(GpusProcessIT::place);
            assertEquals(
                    "node-1:",
                    other.task().resources(ON_T4).submit(GpusProcessIT::place).get());
            ProcessHandle process = ProcessHandle.of(
                            isolated.call(_ -> ProcessHandle.current().pid()).get())
                    .orElseThrow();
            isolated.stop().get();
            assertEquals(first, third.get());
            assertTrue(!process.isAlive(), "the device was given away while its process ran");
        } finally {
            plain.stop().get();
        }
    }

    @Test
    void theDevicesOfAKilledExecutorWaitForItsChildren() throws Exception {
        try (Mobula crashing = cluster.connect()) {
            ActorHandle<Holder> actor = crashing.actor().gpus(2).start(Holder::new);
            long child = actor.call(
                            _ -> new ProcessBuilder("sleep", "120").start().pid())
                    .get();
            ProcessHandle left = ProcessHandle.of(child).orElseThrow();
            ProcessHandle executor = left.parent().orElseThrow();
            executor.destroyForcibly();
            ObjectRef<String> next = mobula.task().gpus(1).submit(() -> "ran");
            try {
                assertThrows(GetTimeoutException.class, () -> next.get(Duration.ofSeconds(3)));
            } finally {
                left.destroyForcibly();
            }
            assertEquals("ran", next.get());
        }
    }

    @Test
    void moreGpusThanAnyNodeHasAreRefused() {
        ObjectRef<String> huge = mobula.task().gpus(3).submit(() -> "ran");
        String message = assertThrows(PlacementException.class, huge::get).getMessage();
        assertTrue(message.contains("3 gpu") && message.contains("lacks 1 gpu"), message);
    }

    @Test
    void ranksGetDifferentDevices() {
        List<String> places = Trainer.workers(2)
                .resources(ON_T4.gpus(1))
                .strategy(Strategy.SPREAD)
                .fit(mobula, "ranks", _ -> place())
                .values();
        assertEquals(DEVICES, Set.copyOf(places));
    }

    @Test
    void trialsGetADeviceOnANodeWithTheLabel() {
        var results = Tuner.over(SearchSpace.of(Config.class))
                .maximize(Score::gpus)
                .trials(3)
                .resources(ON_T4.gpus(0.6))
                .fit(
                        mobula,
                        "trials",
                        (_, trial) ->
                                trial.report(new Score(Gpus.current().numbers().size())));
        assertEquals(
                List.of(1, 1, 1),
                results.all().stream()
                        .map(trial -> trial.reports().getLast().gpus())
                        .toList());
    }

    @Test
    void stepsChooseNodesByLabel() {
        Workflow<String, String> workflow = Workflow.define("labels", (w, _) -> {
            var with = w.task("with").resources(ON_T4.gpus(2)).run(() -> place());
            var without = w.task("without").resources(ELSEWHERE).run(() -> place());
            return w.task("both", () -> with.get() + " " + without.get());
        });
        assertEquals(
                "node-1:2,1 node-2:", Workflows.on(mobula).start(workflow, "").result());
    }

    @Test
    void replicasChooseNodesByLabel() {
        try (Serve serve = Serve.on(mobula)) {
            var with = serve.deployment("with", Holder.class)
                    .resources(ON_T4.gpus(1))
                    .deploy(Holder::new);
            var without = serve.deployment("without", Holder.class)
                    .resources(ELSEWHERE)
                    .deploy(Holder::new);
            assertTrue(DEVICES.contains(with.call(Holder::made).get()));
            assertEquals("node-2:", without.call(Holder::made).get());
        }
    }
}

package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.cluster.TestCluster;
import io.mobula.train.TrainerContract.Epoch;
import io.mobula.train.TrainerContract.Weights;
import io.mobula.train.checkpoint.Checkpoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests training on a cluster whose nodes are separate processes. */
@Timeout(180)
@Tag("slow")
class TrainerProcessIT {
    private static final int EPOCHS = 12;
    private static final long KILL_AFTER_STEP = 5;

    private static TestCluster cluster;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(2);
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) cluster.close();
    }

    private static Trainer trainer() {
        return Trainer.workers(2)
                .resources(Resources.cpus(1))
                .strategy(Strategy.SPREAD)
                .retry(Retry.times(3).backoff(Duration.ofMillis(100), 1));
    }

    private static double[] embedded() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            return trainer()
                    .resources(Resources.cpus(0.1))
                    .strategy(Strategy.PACK)
                    .fit(mobula, "embedded", worker -> TrainerContract.descend(worker, EPOCHS, Path.of("never")))
                    .value();
        }
    }

    /** {@code DemoProcessIT} covers this in every build: its training loses a node and reaches the same loss. */
    @Test
    @Tag("drill")
    void aKilledNodeCostsOneRestartAndNotOneBit() throws Exception {
        double[] expected = embedded();
        try (Mobula mobula = cluster.connect()) {
            List<Progress> told = new ArrayList<>();
            Result<double[]> result = trainer()
                    .checkpoints(Checkpoints.in(folder.resolve("runs")).keepLowest(1, Epoch.class, Epoch::loss))
                    .onProgress(progress -> {
                        told.add(progress);
                        if (progress.equals(new Progress.Committed(KILL_AFTER_STEP)) && restarts(told) == 0)
                            kill("node-2");
                    })
                    .fit(mobula, "killed", worker -> TrainerContract.descend(worker, EPOCHS, Path.of("never")));
            int killed = rankOn("node-2", told);
            assertEquals(1, result.restarts());
            assertArrayEquals(expected, result.value());
            assertArrayEquals(expected, result.values().get(1));
            assertArrayEquals(
                    expected, result.best().orElseThrow().load(Weights.class).values());
            String cause = told.stream()
                    .filter(Progress.AttemptFailed.class::isInstance)
                    .map(Progress.AttemptFailed.class::cast)
                    .findFirst()
                    .orElseThrow()
                    .cause();
            assertTrue(cause.contains("rank " + killed + " (node-2)"), cause);
        }
    }

    /** The rank that runs on this node. The two ranks must be on different nodes. */
    private static int rankOn(String node, List<Progress> told) {
        List<String> nodes = ((Progress.Started) told.getFirst()).nodes();
        assertEquals(Set.of("node-1", "node-2"), Set.copyOf(nodes));
        return nodes.indexOf(node);
    }

    private static void kill(String node) {
        try {
            cluster.kill(node);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long restarts(List<Progress> told) {
        return told.stream().filter(Progress.AttemptFailed.class::isInstance).count();
    }
}

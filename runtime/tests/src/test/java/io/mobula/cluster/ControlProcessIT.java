package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.cli.control.ControlReport;
import io.mobula.cli.job.Target;
import io.mobula.services.ControlService;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests failures and restarts in a cluster whose three nodes all keep the control log. */
@Tag("slow")
class ControlProcessIT {
    private static final Duration LIMIT = LocalCluster.LIMIT;
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

    /** Each test has its own, because the supervisor gives a node up at its fourth death within a minute. */
    private LocalCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = LocalCluster.start(3, 3, List.of(LocalCluster.WITHOUT_EXECUTORS));
    }

    @AfterEach
    void stop() throws Exception {
        if (cluster != null) cluster.close();
    }

    static class Keeper {
        int value() {
            return 7;
        }
    }

    /** Returns the report of the first node that answers; others may be dead. */
    private ControlReport report() throws Exception {
        String token = Files.readString(cluster.dir().resolve("token")).strip();
        AssertionError none = new AssertionError("no node tells who keeps the log");
        for (var node : cluster.state().nodes()) {
            try {
                return new ControlService().report(new Target(node.address(), token, Optional.empty()));
            } catch (RuntimeException noAnswer) {
                none.addSuppressed(noAnswer);
            }
        }
        throw none;
    }

    private void awaitWhole() throws Exception {
        Until.holds("every replica answers and has the whole log", LIMIT, () -> {
            try {
                ControlReport report = report();
                return report.keepers().size() == 3 && report.isWhole();
            } catch (AssertionError notYet) {
                return false;
            }
        });
    }

    private Map<String, Long> pids() {
        var pids = new HashMap<String, Long>();
        cluster.state().nodes().forEach(node -> pids.put(node.name(), node.pid()));
        return pids;
    }

    private static ActorHandle<Keeper> keep(Mobula mobula, String name) {
        return mobula.actor().cpus(0).maxRestarts(-1).detached().name(name).start(Keeper::new);
    }

    private static void assertKept(Mobula mobula, List<String> names) {
        for (String name : names)
            assertEquals(
                    7,
                    mobula.find(Keeper.class, name)
                            .orElseThrow(() -> new AssertionError(name + " is lost"))
                            .call(Keeper::value)
                            .get(LIMIT));
    }

    @Test
    void aRollingRestartUnderLoadFailsNoTask() throws Exception {
        awaitWhole();
        Map<String, Long> before = pids();
        try (Mobula mobula = cluster.connect()) {
            keep(mobula, "kept-over-restart").call(Keeper::value).get(LIMIT);
            try (Load load = Load.on(mobula)) {
                Until.holds("tasks run", LIMIT, () -> load.done() > 100);
                CommandLine.run(cluster, 0, "cluster", "restart", "--rolling", "--deadline", "30s");
                long during = load.done();
                Until.holds("tasks go on", LIMIT, () -> load.done() > during + 100);
                load.finish();
                assertEquals(0, load.failed(), load.firstFailure());
            }
            assertKept(mobula, List.of("kept-over-restart"));
        }
        for (String node : NODES) assertTrue(!before.get(node).equals(pids().get(node)), node + " is another process");
    }

    @Test
    void oneNodeCanBeRestartedAlone() throws Exception {
        awaitWhole();
        Map<String, Long> before = pids();
        String chosen = NODES.getLast();
        CommandLine.run(cluster, 0, "cluster", "restart", "--node", chosen, "--deadline", "30s");
        for (String node : NODES)
            assertEquals(!node.equals(chosen), before.get(node).equals(pids().get(node)), node);
    }

    @Test
    @Tag("drill")
    void whenEachLeaderIsKilledInTurnAnotherGoesOnAndNothingAcknowledgedIsLost() throws Exception {
        var names = new ArrayList<String>();
        var failovers = new ArrayList<Long>();
        try (Mobula mobula = cluster.connect();
                Load load = Load.on(mobula)) {
            for (int i = 0; i < 2 * NODES.size(); i++) {
                awaitWhole();
                // A killed leader may win the next election too, and its supervisor restarts it only three times.
                String leader = NODES.get(i % NODES.size());
                if (!report().leader().equals(leader))
                    CommandLine.run(cluster, 0, "cluster", "control", "transfer", leader);
                int incarnation = cluster.incarnation(leader);
                String name = "made-" + i;
                keep(mobula, name + "-before");
                cluster.kill(leader);
                long began = System.nanoTime();
                keep(mobula, name + "-after");
                failovers.add((System.nanoTime() - began) / 1_000_000);
                names.addAll(List.of(name + "-before", name + "-after"));
                cluster.awaitReturn(leader, incarnation);
            }
            assertKept(mobula, names);
            load.finish();
            assertEquals(0, load.failed(), load.firstFailure());
        }
        System.getLogger("failover").log(System.Logger.Level.WARNING, "from kill to the next entry, ms: " + failovers);
    }

    private static String other(String node) {
        return node.equals("node-1") ? "node-2" : "node-1";
    }

    @Test
    void nothingAcknowledgedIsLostWhenAllThreeNodesAreKilled() throws Exception {
        awaitWhole();
        String namespace = "kept-by-all";
        try (Mobula mobula = Mobula.connect(cluster.options())) {
            var _ = mobula.actor()
                    .cpus(0)
                    .maxRestarts(-1)
                    .detached()
                    .name(namespace)
                    .start(Keeper::new);
            Map<String, Long> before = pids();
            for (String node : NODES) cluster.process(node).destroyForcibly();
            Until.holds(
                    "all are back",
                    LIMIT,
                    () -> NODES.stream().noneMatch(node -> before.get(node).equals(pids().get(node)))
                            && pids().size() == 3);
        }
        awaitWhole();
        try (Mobula later = cluster.connect()) {
            assertKept(later, List.of(namespace));
        }
    }

    @Test
    void aPausedLeaderDecidesNothingWhenItResumes() throws Exception {
        awaitWhole();
        String leader = report().leader();
        ProcessHandle process = cluster.process(leader);
        try (Mobula mobula = cluster.connect();
                Load load = Load.on(mobula)) {
            LocalCluster.signal("STOP", process);
            try {
                keep(mobula, "made-meanwhile");
                Until.holds("another leads", LIMIT, () -> !report().leader().equals(leader));
                Thread.sleep(10_000); // the length of the pause is what is tested
            } finally {
                LocalCluster.signal("CONT", process);
            }
            awaitWhole();
            assertKept(mobula, List.of("made-meanwhile"));
            load.finish();
            assertEquals(0, load.failed(), load.firstFailure());
        }
        Until.holds(
                "it has come back as a node, too",
                LIMIT,
                () -> cluster.status(other(leader)).nodes().size() == 3);
    }
}

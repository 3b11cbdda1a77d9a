package io.mobula.bench;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.MobulaException;
import io.mobula.cli.control.ControlReport;
import io.mobula.cli.job.Target;
import io.mobula.discovery.SupervisorState;
import io.mobula.services.ControlService;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Kills the leader of the control log and measures the time until the log accepts an entry again. The entry is the start of a program at another node. */
final class ControlFailovers {
    private static final Benchmark BEFORE =
            Benchmark.seconds("recovery: start with a leader", "a program's start while the leader lives");
    private static final Benchmark AFTER =
            Benchmark.seconds("recovery: killed leader", "until a new program has started");
    static final Part PART = new Part(List.of(BEFORE, AFTER), ControlFailovers::measure);

    private static final int NODES = 3;
    private static final int MAX_RECOVERY_SECONDS = 300;

    /** The supervisor restarts a node at most this many times per minute. */
    private static final int RESTARTS = 3;

    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(61);

    private ControlFailovers() {}

    private static void measure(Harness bench, Results results) throws IOException, InterruptedException {
        var kills = new HashMap<String, Deque<Long>>();
        try (var cluster = LocalCluster.start(NODES, 1, Map.of(), "--control", Integer.toString(NODES))) {
            connect(cluster, cluster.nodes().getFirst()); // warms up
            for (int round = 0; round < bench.timing().repeats(); round++) {
                String leaderName = awaitHealthyLog(cluster);
                SupervisorState.Node leader = node(cluster, leaderName, true);
                SupervisorState.Node other = node(cluster, leaderName, false);
                results.add(BEFORE, connect(cluster, other) / 1e9);
                awaitRestarts(kills.computeIfAbsent(leaderName, _ -> new ArrayDeque<>()));
                long killed = System.nanoTime();
                Signals.send("KILL", leader.pid());
                connect(cluster, other);
                results.add(AFTER, Timing.secondsSince(killed));
            }
        }
    }

    /** Waits until the supervisor would restart this node again, and records the time of the coming kill. */
    private static void awaitRestarts(Deque<Long> kills) throws InterruptedException {
        if (kills.size() == RESTARTS) {
            TimeUnit.NANOSECONDS.sleep(kills.removeFirst() + WINDOW_NANOS - System.nanoTime());
        }
        kills.addLast(System.nanoTime());
    }

    /** Connects a program to the node and returns the time that this took, in nanoseconds. */
    private static long connect(LocalCluster cluster, SupervisorState.Node node) {
        long began = System.nanoTime();
        try (Mobula _ = Mobula.connect(ConnectOptions.to(node.address()).withDirectory(cluster.folder()))) {
            return System.nanoTime() - began;
        }
    }

    private static SupervisorState.Node node(LocalCluster cluster, String name, boolean same) {
        return cluster.nodes().stream()
                .filter(node -> node.name().equals(name) == same)
                .findFirst()
                .orElseThrow();
    }

    /** Waits until every node reports the same leader and that all replicas are up to date. Returns the leader's name. */
    static String awaitHealthyLog(LocalCluster cluster) throws IOException, InterruptedException {
        for (long begunNanos = System.nanoTime(); Timing.secondsSince(begunNanos) < MAX_RECOVERY_SECONDS; ) {
            Set<String> leaders = new HashSet<>();
            for (SupervisorState.Node node : cluster.nodes()) leaders.add(leaderIfHealthy(cluster, node));
            if (cluster.nodes().size() == NODES && leaders.size() == 1 && !leaders.contains("")) {
                return leaders.iterator().next();
            }
            TimeUnit.SECONDS.sleep(1);
        }
        throw new IOException("The control log has not recovered within " + MAX_RECOVERY_SECONDS + " s.");
    }

    /** The leader's name according to this node. Empty if the node does not answer, or if a replica is missing or behind. */
    private static String leaderIfHealthy(LocalCluster cluster, SupervisorState.Node node) {
        try {
            var target = new Target(node.address(), cluster.token(), Optional.empty());
            ControlReport report = new ControlService().report(target);
            return report.isWhole() && report.keepers().size() == NODES ? report.leader() : "";
        } catch (MobulaException notYet) {
            return "";
        }
    }
}

package io.mobula.bench.chaos;

import io.mobula.bench.LocalCluster;
import io.mobula.bench.Signals;
import io.mobula.discovery.SupervisorState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Kills and pauses worker nodes at fixed intervals, but never the control node. A paused node may be declared dead before it continues. */
final class FaultInjector {
    private static final Duration KILL_EVERY = Duration.ofSeconds(20);
    private static final Duration PAUSE_EVERY = Duration.ofSeconds(30);
    private static final int PAUSE_SECONDS_MAX = 8;

    private final LocalCluster cluster;
    private final Random random;
    private final Consumer<String> log;
    /** Name of the node that was killed last; empty before the first kill. */
    private String killed = "";

    private int kills;
    private int pauses;

    FaultInjector(LocalCluster cluster, long seed, Consumer<String> log) {
        this.cluster = cluster;
        this.random = new Random(seed);
        this.log = log;
    }

    int kills() {
        return kills;
    }

    int pauses() {
        return pauses;
    }

    /** Injects faults for this time. No process is paused when it returns. */
    void run(Duration time) throws InterruptedException, IOException {
        long begun = System.nanoTime();
        long end = begun + time.toNanos();
        long nextKill = begun + KILL_EVERY.toNanos() / 2;
        long nextPause = begun + PAUSE_EVERY.toNanos();
        while (true) {
            long next = Math.min(nextKill, nextPause);
            if (next - end >= 0) {
                TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
                return;
            }
            TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
            if (next == nextKill) {
                kill();
                nextKill += KILL_EVERY.toNanos();
            } else {
                pause();
                nextPause += PAUSE_EVERY.toNanos();
            }
        }
    }

    /** Kills a different node than the last time, because the supervisor restarts a node at most three times per minute. */
    private void kill() throws IOException, InterruptedException {
        SupervisorState.Node victim = chooseWorker();
        Signals.send("KILL", victim.pid());
        killed = victim.name();
        kills++;
        log.accept("kill -9 " + victim.name());
    }

    /** Pauses a node, but not the one that was killed last, which may still be starting. */
    private void pause() throws IOException, InterruptedException {
        SupervisorState.Node victim = chooseWorker();
        int seconds = 1 + random.nextInt(PAUSE_SECONDS_MAX);
        Signals.send("STOP", victim.pid());
        log.accept("SIGSTOP " + victim.name() + " for " + seconds + " s");
        TimeUnit.SECONDS.sleep(seconds);
        Signals.send("CONT", victim.pid());
        pauses++;
    }

    /** Chooses a random worker, if possible not the one that was killed last. */
    private SupervisorState.Node chooseWorker() {
        List<SupervisorState.Node> others =
                workers().stream().filter(node -> !node.name().equals(killed)).toList();
        List<SupervisorState.Node> nodes = others.isEmpty() ? workers() : others;
        return nodes.get(random.nextInt(nodes.size()));
    }

    private List<SupervisorState.Node> workers() {
        return cluster.nodes().stream().filter(node -> !node.control()).toList();
    }
}

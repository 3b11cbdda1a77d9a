package io.mobula.cli.cluster;

import io.mobula.api.resource.Resources;
import io.mobula.cli.cluster.RestartBudget.Decision;
import io.mobula.config.MobulaConfig;
import io.mobula.output.ExitCode;
import io.mobula.report.Counts;
import io.mobula.system.CommandFailed;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Starts the nodes of a cluster, restarts a node that dies as long as its {@link RestartBudget} allows it and when {@link RestartPacing} says so, and stops all nodes at the end.
 *
 * <p>Thread safety: confined to the thread that calls {@link #start} and then {@link #pump}; only {@link #requestStop} may be called by others.
 */
final class Supervisor {
    /**
     * How to start one node.
     *
     * @param log receives the output of the node
     * @param endBefore description of how the node's previous process ended; empty if there was none or it ended as intended
     * @param hidesGpus whether the machine's GPUs belong to another node
     */
    record Launch(String name, List<String> command, RollingLog log, String endBefore, boolean hidesGpus) {
        Launch {
            command = List.copyOf(command);
        }

        Launch(String name, List<String> command, RollingLog log) {
            this(name, command, log, "", false);
        }

        /** The same start, with the end of the previous process. */
        Launch after(String end) {
            return new Launch(name, command, log, end, hidesGpus);
        }

        /** Leaves the GPUs to the first node, unless the settings give each node its number. */
        Launch with(MobulaConfig config) {
            boolean hides = !name.equals("node-1") && !config.node().resources().containsKey(Resources.GPU);
            return new Launch(name, command, log, endBefore, hides);
        }
    }

    /** Result of one step of the supervisor's loop. */
    enum Condition {
        /** At least one node runs or waits for its restart. */
        WATCHING,
        /** A stop was requested, and all nodes have ended. */
        STOPPED,
        /** All nodes have ended, and none will be restarted. */
        NOTHING_LEFT
    }

    /** Time for a node to end after it was asked to; then it is killed. */
    static final Duration STOP_GRACE = Duration.ofSeconds(8);

    /** The most nodes that start at the same time. More would only slow each other down. At least five, so that all control nodes start together. */
    static final int STARTS_TOGETHER = Math.max(5, 2 * Runtime.getRuntime().availableProcessors());

    /** Exit code that stands for a process that could not be started, as in a shell. */
    private static final int NOT_STARTED = 126;

    private sealed interface Event {
        record Exited(String node, long pid, int exitCode) implements Event {}

        record StopRequested() implements Event {}
    }

    private final LinkedBlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private final Map<String, Launch> launches = new LinkedHashMap<>();
    private final Map<String, NodeProcess> running = new LinkedHashMap<>();
    private final Map<String, RestartBudget> budgets = new HashMap<>();
    /** Nodes that ended and are not restarted, each with a description of its exit code. */
    private final Map<String, String> ends = new LinkedHashMap<>();

    /** Nodes that wait for their restart, each with its time. */
    private final Map<String, Long> restartsNanos = new LinkedHashMap<>();

    private UnaryOperator<Launch> beforeRestart = UnaryOperator.identity();
    private final RestartPacing pacing = new RestartPacing(STARTS_TOGETHER);
    private RestartBudget budget;
    private final LongSupplier nanoClock;
    private final Consumer<String> notices;

    /** @param notices receives messages for the user, such as that a node was restarted */
    Supervisor(RestartBudget budget, LongSupplier nanoClock, Consumer<String> notices) {
        this.budget = budget;
        this.nanoClock = nanoClock;
        this.notices = notices;
    }

    void start(List<Launch> nodes) {
        for (Launch node : nodes) {
            launches.put(node.name(), node);
            budgets.put(node.name(), budget);
            launch(node);
        }
    }

    /** Replaces the restart budget of every node. */
    void allowRestarts(RestartBudget next) {
        budget = next;
        budgets.replaceAll((_, _) -> next);
    }

    /** Sets the function that makes each restart of a node from its last start. */
    void setBeforeRestart(UnaryOperator<Launch> next) {
        beforeRestart = next;
    }

    /** Handles the next event, such as the end of a node. Waits for one at most this long. */
    Condition pump(Duration atMost) throws InterruptedException {
        long waitNanos = atMost.toNanos();
        for (long dueNanos : restartsNanos.values()) waitNanos = Math.min(waitNanos, dueNanos - nanoClock.getAsLong());
        Event event = events.poll(waitNanos, TimeUnit.NANOSECONDS);
        switch (event) {
            case null -> {}
            case Event.Exited exited -> onExit(exited);
            case Event.StopRequested _ -> {
                stopAll();
                return Condition.STOPPED;
            }
        }
        for (String node : List.copyOf(restartsNanos.keySet()))
            if (nanoClock.getAsLong() - restartsNanos.get(node) >= 0) launchAgain(node);
        return running.isEmpty() && restartsNanos.isEmpty() ? Condition.NOTHING_LEFT : Condition.WATCHING;
    }

    /** Asks the loop to stop every node. */
    void requestStop() {
        events.add(new Event.StopRequested());
    }

    /** Asks all nodes at once to end, and kills those that still run after {@link #STOP_GRACE}. */
    void stopAll() {
        List.copyOf(running.values()).forEach(NodeProcess::askToStop);
        awaitAll();
    }

    /** Like {@link #stopAll}, but signals only nodes that still start. For SIGTERM, srun would kill its node. */
    void stopAllByInput() {
        running.forEach((name, node) -> {
            if (launches.get(name).log().saidUp()) node.closeInput();
            else node.askToStop();
        });
        awaitAll();
    }

    private void awaitAll() {
        long deadline = System.nanoTime() + STOP_GRACE.toNanos();
        for (NodeProcess node : List.copyOf(running.values())) {
            node.awaitStopped(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
        }
        running.clear();
        restartsNanos.clear();
        launches.values().forEach(launch -> launch.log().close());
    }

    /** Nodes that ended and are not restarted, in the order in which they ended, each with a description of its exit code. */
    Map<String, String> ends() {
        return Collections.unmodifiableMap(ends);
    }

    /** Number of lines that all nodes together have printed. */
    long printedLines() {
        return launches.values().stream().mapToLong(node -> node.log().lines()).sum();
    }

    /** Number of nodes that have printed that they are up. */
    int nodesUp() {
        return (int)
                launches.values().stream().filter(node -> node.log().saidUp()).count();
    }

    Map<String, Long> pids() {
        Map<String, Long> pids = new LinkedHashMap<>();
        running.forEach((name, node) -> pids.put(name, node.pid()));
        return pids;
    }

    List<String> lastLines(String node) {
        return launches.get(node).log().lastLines();
    }

    private void launch(Launch node) {
        running.put(
                node.name(),
                NodeProcess.start(node, (pid, code) -> events.add(new Event.Exited(node.name(), pid, code))));
    }

    private void onExit(Event.Exited exited) {
        NodeProcess current = running.get(exited.node());
        if (current == null || current.pid() != exited.pid()) return;
        running.remove(exited.node());
        decide(exited.node(), exited.exitCode());
    }

    private void decide(String node, int exitCode) {
        switch (budgets.get(node).onExit(exitCode, nanoClock.getAsLong())) {
            case Decision.StartAgain _ -> {
                notices.accept(node + " asked for a restart and is being restarted" + planRestart(node));
                launches.computeIfPresent(node, (_, launch) -> launch.after(""));
            }
            case Decision.LeaveStopped _ -> {
                ends.put(node, ExitCode.describe(exitCode));
                notices.accept(node + " was asked to stop and has stopped");
            }
            case Decision.GiveUp(int restarts) -> {
                ends.put(node, ExitCode.describe(exitCode));
                if (restarts > 0)
                    notices.accept("%s ended with %s and stays down after %s in %d s. To see why, read its log: %s"
                            .formatted(
                                    node,
                                    ExitCode.describe(exitCode),
                                    Counts.of(restarts, "restart"),
                                    budget.window().toSeconds(),
                                    launches.get(node).log().file()));
            }
            case Decision.Restart(int attempt, RestartBudget left) -> {
                budgets.put(node, left);
                notices.accept("%s ended with %s; restart %d of %d%s"
                        .formatted(
                                node, ExitCode.describe(exitCode), attempt, budget.maxRestarts(), planRestart(node)));
                launches.computeIfPresent(node, (_, launch) -> launch.after(ExitCode.describe(exitCode)));
            }
        }
    }

    /** Returns the words that tell the user about the pause; empty if it is under a second. */
    private String planRestart(String node) {
        long nowNanos = nanoClock.getAsLong();
        Duration pause = pacing.plan(node, nowNanos);
        restartsNanos.put(node, nowNanos + pause.toNanos());
        return pause.toSeconds() == 0 ? "" : " in " + pause.toSeconds() + " s";
    }

    /** Starts a node again. If its process cannot be started, that counts as another failure of the node. */
    private void launchAgain(String node) {
        restartsNanos.remove(node);
        launches.computeIfPresent(node, (_, last) -> beforeRestart.apply(last));
        try {
            launch(launches.get(node));
        } catch (CommandFailed failed) {
            notices.accept(failed.getMessage());
            decide(node, NOT_STARTED);
        }
    }
}

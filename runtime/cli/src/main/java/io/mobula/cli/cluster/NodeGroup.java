package io.mobula.cli.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs nodes from given commands, with the logs, restarts and time limits of {@code cluster up}. For one thread. */
public final class NodeGroup implements AutoCloseable {
    private static final Duration STEP = Duration.ofMillis(200);

    private final ClusterFolder folder;
    private final Supervisor supervisor;

    /** @param notices receives messages for the user, such as that a node was restarted */
    public NodeGroup(ClusterFolder folder, Consumer<String> notices) {
        this.folder = folder;
        this.supervisor = new Supervisor(RestartBudget.NONE, System::nanoTime, notices);
    }

    /**
     * Starts the nodes, and waits until all are up and the cluster is ready. Returns false if a stop comes first.
     *
     * @param commands by the name of the node
     */
    public boolean start(Map<String, List<String>> commands, BooleanSupplier isReady, StopSignal stop)
            throws InterruptedException {
        commands.forEach((node, command) -> supervisor.start(List.of(new Supervisor.Launch(
                node, command, new RollingLog(folder.nodeLog(node), RollingLog.MAX_FILE_BYTES)))));
        var timeout = new StartTimeout(System.nanoTime());
        while (supervisor.nodesUp() < commands.size() || !isReady.getAsBoolean()) {
            supervise();
            if (stop.hasCome()) return false;
            ClusterRun.refuseEnded(supervisor, folder);
            long now = System.nanoTime();
            int up = supervisor.nodesUp();
            switch (timeout.next(up, supervisor.printedLines(), now)) {
                case WAIT, WAIT_AND_TELL -> {}
                case FAIL_STALLED, FAIL_TOO_LONG ->
                    throw ClusterRun.tooSlow(
                            up, commands.size(), timeout.waited(now).toSeconds(), "are still starting", folder);
            }
        }
        supervisor.allowRestarts(RestartBudget.DEFAULT);
        return true;
    }

    /** Waits a moment, and restarts the nodes that have crashed. */
    public void supervise() throws InterruptedException {
        var _ = supervisor.pump(STEP);
    }

    /** Whether the node has ended, and will not be restarted. */
    public boolean hasEnded(String node) {
        return supervisor.ends().containsKey(node);
    }

    /** Waits until all nodes have ended by themselves, and restarts none after a crash. */
    public void awaitEnd() throws InterruptedException {
        supervisor.allowRestarts(RestartBudget.NONE);
        while (!supervisor.pids().isEmpty()) supervise();
    }

    @Override
    public void close() {
        supervisor.stopAllByInput();
    }
}

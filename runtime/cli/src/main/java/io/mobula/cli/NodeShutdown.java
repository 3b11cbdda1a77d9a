package io.mobula.cli;

import io.mobula.cli.NodeStarter.RunningNode;
import io.mobula.cli.cluster.ParentWatcher;
import io.mobula.cli.text.Console;
import io.mobula.system.Signals;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends the process of a node. SIGTERM drains the node first. A second SIGTERM, Ctrl-C and the end of a supervisor stop
 * it at once.
 *
 * <p>Thread safety: any thread.
 */
final class NodeShutdown implements AutoCloseable {
    /** Signals within this time count as one, because a script may pass on a signal that the node has got itself. */
    private static final Duration SAME_SIGNAL = Duration.ofSeconds(1);
    /** A supervisor stops a node with SIGTERM, and closes its standard input just afterwards. */
    private static final Duration SUPERVISOR_DELAY = Duration.ofMillis(200);

    private final Duration grace;

    /** Null while the node starts, and after it has stopped. */
    private volatile @Nullable RunningNode node;

    private volatile CompletableFuture<Boolean> stoppedBySupervisor = CompletableFuture.completedFuture(false);
    private volatile boolean isDraining;
    private long signalNanos;

    private NodeShutdown(Duration grace) {
        this.grace = grace;
    }

    static NodeShutdown install(Duration grace, Console console) {
        var shutdown = new NodeShutdown(grace);
        try {
            Signals.handle("TERM", shutdown::signalled);
        } catch (ReflectiveOperationException noSignals) {
            console.line("SIGTERM will stop this node without a drain, because this JVM cannot handle signals.");
        }
        return shutdown;
    }

    void started(RunningNode running) {
        Runtime.getRuntime().addShutdownHook(new Thread(running::close, "stop-node"));
        node = running;
    }

    void startedBySupervisor(RunningNode running, InputStream supervisor) {
        stoppedBySupervisor = new CompletableFuture<>();
        started(running);
        ParentWatcher.onEnd(supervisor, () -> {
            stoppedBySupervisor.complete(true);
            running.close();
        });
    }

    /** Whether SIGTERM has started a drain. */
    boolean isDraining() {
        return isDraining;
    }

    private synchronized void signalled() {
        RunningNode running = node;
        long nowNanos = System.nanoTime();
        if (isDraining && nowNanos - signalNanos < SAME_SIGNAL.toNanos()) return;
        if (running == null || isDraining || isFromSupervisor()) {
            System.exit(Main.OK);
            return;
        }
        isDraining = true;
        signalNanos = nowNanos;
        Duration left = grace.minusNanos(System.nanoTime() - nowNanos);
        CompletableFuture.delayedExecutor(left.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(NodeShutdown::halt);
        running.terminate(left);
    }

    private boolean isFromSupervisor() {
        return stoppedBySupervisor
                .completeOnTimeout(false, SUPERVISOR_DELAY.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Keeps the time limit even if a part of the node hangs. The node's folder survives this like any crash. */
    private static void halt() {
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(Main.OK);
    }

    @Override
    public void close() {
        node = null;
    }
}

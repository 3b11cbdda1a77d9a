package io.mobula.node;

import io.mobula.config.ExecutorConfig;
import io.mobula.core.control.ExecutorLabels;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;

/**
 * Starts and ends the executors that wait for jobs, as its {@link SparePool} decides.
 *
 * <p>Thread safety: any thread.
 */
final class SpareExecutors {
    private static final Duration END_GRACE = Duration.ofSeconds(5);

    /** Leaves the CPUs to other nodes that start on this machine. */
    private static final Duration FIRST_AFTER = Duration.ofSeconds(2);

    /** Leaves the CPUs to a job that has just started. A shorter job may give its executor back. */
    private static final Duration NEXT_AFTER = Duration.ofSeconds(10);

    private static final Logger LOG = LazyLogger.of(JobExecutors.class);

    private final ExecutorSetup setup;
    private final BiConsumer<ExecutorProcess, Integer> onExit;
    private final Duration keep;
    private final SparePool<ExecutorProcess> pool;

    /** Spares that were told to end, and have not exited yet. */
    private final Set<ExecutorProcess> ending = new HashSet<>();

    private Future<?> expiry = CompletableFuture.completedFuture(null);
    private boolean stopped;

    SpareExecutors(JobExecutors.Node node, ExecutorSetup setup, BiConsumer<ExecutorProcess, Integer> onExit) {
        ExecutorConfig config = node.config().executor();
        this.setup = setup;
        this.onExit = onExit;
        this.keep = config.keep();
        // A process cannot change its account later.
        boolean possible = ExecutorLabels.areOn(node.description().capacity())
                && config.accounts().isEmpty();
        this.pool = new SparePool<>(possible ? config.spares() : 0, keep);
        var _ = later(FIRST_AFTER, this::adjust);
    }

    synchronized Optional<ExecutorProcess> take(JobOwner owner) {
        return pool.take(owner);
    }

    synchronized boolean hasOneFor(JobOwner owner) {
        return pool.hasOneFor(owner);
    }

    synchronized boolean isEmpty() {
        return pool.isEmpty();
    }

    /** Whether a spare that this owner takes may come back after the job. */
    boolean keepsFor(JobOwner owner) {
        return keep.isPositive() && owner.isKnown();
    }

    /** Takes back an executor in which its job has left nothing. */
    synchronized void keep(ExecutorProcess process, JobOwner owner) {
        if (stopped) {
            end(process);
            return;
        }
        pool.addKept(process, owner, System.nanoTime());
        adjust();
        if (ending.contains(process)) return; // it has no place
        LOG.info("pid {} waits for the next job of its owner", process.pid());
        expiry.cancel(false);
        expiry = later(keep, this::adjust);
    }

    /** Starts the next spare after a while, unless the executor has finished its job by then. */
    void replaceIfLong(ExecutorHandle running) {
        Future<?> start = later(NEXT_AFTER, this::adjust);
        var _ = running.finished().thenRun(() -> start.cancel(false));
    }

    /** Ends the spares that are too many, and starts those that are missing. */
    synchronized void adjust() {
        pool.removeSurplus(System.nanoTime()).forEach(this::end);
        try {
            while (!stopped && pool.lacksFresh())
                pool.addFresh(ExecutorProcess.start(setup.command().forSpares(), setup.nextFolder(), onExit));
        } catch (IOException impossible) {
            LOG.warn("Could not start a spare executor: {}", impossible.toString());
        }
    }

    synchronized void exited(ExecutorProcess process) {
        pool.remove(process);
        ending.remove(process);
    }

    /** Ends all spares, and has none until {@link #resume}. Returns those that have not exited yet. */
    synchronized List<ExecutorProcess> stop() {
        stopped = true;
        expiry.cancel(false);
        pool.removeAll().forEach(this::end);
        return List.copyOf(ending);
    }

    synchronized void resume() {
        stopped = false;
        adjust();
    }

    private void end(ExecutorProcess process) {
        ending.add(process);
        process.end(END_GRACE);
    }

    private static Future<?> later(Duration pause, Runnable work) {
        return ForkJoinPool.commonPool().schedule(work, pause.toNanos(), TimeUnit.NANOSECONDS);
    }
}

package io.mobula.node;

import io.mobula.core.control.ClusterView;
import io.mobula.core.control.Draining;
import io.mobula.core.id.ProcessId;
import io.mobula.core.store.CollectionPacer;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * Stops a draining node or executor when no work or data would be lost, or when the time limit has passed.
 *
 * <p>Thread safety: any thread.
 */
final class NodeDrain implements AutoCloseable {
    private static final Duration NO_LIMIT = Duration.ofDays(10_000);
    /** Time limit for a replaced process. Tasks that still run after it are run again in the new process. */
    private static final Duration REPLACED_LIMIT = Duration.ofSeconds(30);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    /** The pause before a request to cancel the drain is repeated; longer than the timeout of such a request. */
    private static final Duration UNDRAIN_AGAIN_AFTER = Duration.ofSeconds(10);

    private static final Logger LOG = LazyLogger.of(NodeDrain.class);

    /** The operations that a drain needs from its node. */
    interface Node {
        /** Stops or resumes accepting new work. */
        void draining(boolean wanted);

        /** Describes the work and data that would be lost now; empty if there is none. May block briefly. */
        Optional<String> blockers();

        /** Asks the cluster to cancel the drain. Called repeatedly until the drain is cancelled. */
        void undrain();

        /** Runs a garbage collection to release unreachable refs. An idle node may otherwise keep them for minutes. */
        void collectGarbage();

        /** Whether a replaced process should exit in spite of its blockers, because a body in it ignores an interrupt. */
        boolean mayIgnoreBlockers();

        void leave(Draining.Aim aim);
    }

    private final ProcessId self;
    private final Node node;
    private final Duration undrainAgainAfter;
    private final ScheduledExecutorService thread = Threads.scheduler("mobula-drain");

    private volatile Optional<String> waitsFor = Optional.empty();
    private Optional<Draining> wanted = Optional.empty();
    private Optional<ScheduledFuture<?>> checks = Optional.empty();
    /** Limits how often a drain runs a garbage collection. Reset for each drain. */
    private volatile CollectionPacer collections = new CollectionPacer();

    private long endNanos;
    private boolean left;
    private volatile boolean retires;

    NodeDrain(ProcessId self, Node node) {
        this(self, node, UNDRAIN_AGAIN_AFTER);
    }

    NodeDrain(ProcessId self, Node node, Duration undrainAgainAfter) {
        this.self = self;
        this.node = node;
        this.undrainAgainAfter = undrainAgainAfter;
    }

    /** Describes the blockers of the drain; empty if the node is not draining. */
    Optional<String> waitsFor() {
        return waitsFor;
    }

    void viewed(ClusterView view) {
        if (!retires) setDrain(view.draining(self));
    }

    /** Drains this process without a time limit, whatever the control log says. */
    void retire() {
        if (retires) return; // a damaged process keeps its time limit
        retires = true;
        setDrain(Optional.of(new Draining(self, Draining.Aim.LEAVE, NO_LIMIT.toMillis())));
    }

    /** Drains this executor because its node has started a replacement, or because it is damaged. */
    void replaced() {
        retires = true;
        setDrain(Optional.of(new Draining(self, Draining.Aim.LEAVE, REPLACED_LIMIT.toMillis())));
    }

    private synchronized void setDrain(Optional<Draining> now) {
        if (now.equals(wanted) || left) return;
        wanted = now;
        checks.ifPresent(check -> check.cancel(false));
        checks = Optional.empty();
        node.draining(now.isPresent());
        if (now.isEmpty()) {
            LOG.info("This node takes work again.");
            waitsFor = Optional.empty();
            return;
        }
        if (!retires)
            LOG.info(
                    "This node is draining: it accepts no new work and leaves within {} ms.",
                    now.get().limitMillis());
        waitsFor = Optional.of("its remaining work");
        collections = new CollectionPacer();
        endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(now.get().limitMillis());
        Draining draining = now.get();
        checks = Optional.of(thread.scheduleWithFixedDelay(
                () -> check(draining), 0, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
    }

    private void check(Draining draining) {
        try {
            Optional<String> blockers = node.blockers();
            if (blockers.isPresent()) collectGarbage(blockers.equals(waitsFor));
            decide(draining, blockers);
        } catch (RuntimeException e) {
            LOG.warn("Could not list the blockers of the drain; trying again", e);
        }
    }

    private void collectGarbage(boolean stuck) {
        long began = System.nanoTime();
        CollectionPacer pacer = collections;
        if (!pacer.isDue(began)) return;
        node.collectGarbage();
        long ended = System.nanoTime();
        pacer.collected(stuck ? 0 : 1, ended - began, ended);
    }

    private synchronized void decide(Draining draining, Optional<String> blockers) {
        if (left || !wanted.equals(Optional.of(draining))) return;
        waitsFor = Optional.of(blockers.orElse("nothing"));
        boolean late = System.nanoTime() - endNanos >= 0;
        if (blockers.isPresent() && (!late || (retires && !node.mayIgnoreBlockers()))) return;
        if (blockers.isPresent() && draining.aim() == Draining.Aim.RESTART) {
            LOG.warn(
                    "The restart of this node is cancelled: after {} ms it still has {}.",
                    draining.limitMillis(),
                    blockers.get());
            checks.ifPresent(check -> check.cancel(false));
            checks = Optional.of(thread.scheduleWithFixedDelay(
                    node::undrain, 0, undrainAgainAfter.toMillis(), TimeUnit.MILLISECONDS));
            return;
        }
        blockers.ifPresent(what ->
                LOG.warn("The time limit of the drain has passed. This node leaves although it still has {}.", what));
        left = true;
        checks.ifPresent(check -> check.cancel(false));
        node.leave(draining.aim());
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}

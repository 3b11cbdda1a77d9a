package io.mobula.serve.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The waiting requests of one group for one {@link TargetPool}, oldest first. Requests with a key have a queue for each replica. */
final class RequestQueue<T> {
    final BatchGroup group;
    final TargetPool pool;

    /** The replica that the keys of the requests have chosen; null if any replica will do. */
    final @Nullable Target preferred;

    final ArrayDeque<Ticket<T>> tickets = new ArrayDeque<>();
    final BatchPace pace = new BatchPace();

    /** This queue's part of the {@link Target#waitingCalls} of its preferred replica. */
    private int countedCalls;

    RequestQueue(BatchGroup group, TargetPool pool, @Nullable Target preferred) {
        this.group = group;
        this.pool = pool;
        this.preferred = preferred;
    }

    /** Must follow each change of {@link #tickets}. */
    void changed() {
        if (preferred == null) return;
        int calls = Math.ceilDiv(tickets.size(), group.max());
        preferred.waitingCalls += calls - countedCalls;
        countedCalls = calls;
    }

    /** Whether its requests must choose a queue again, because the replicas have changed. */
    boolean isOutdated() {
        if (preferred != null) return !pool.targets().contains(preferred);
        return pool.targets().isEmpty() || tickets.stream().anyMatch(ticket -> ticket.key.isPresent());
    }

    /** The time at which the next call should leave. The queue must not be empty. */
    long dueNanos() {
        Ticket<T> oldest = tickets.getFirst();
        boolean hasWaitedBefore = oldest.calls > 0;
        if (hasWaitedBefore || tickets.size() >= group.max()) return oldest.sinceNanos;
        int replicas = preferred == null ? pool.targets().size() : 1;
        if (group.paced()) return pace.dueNanos(tickets.size(), oldest.sinceNanos, replicas);
        return oldest.sinceNanos + group.waitNanos();
    }

    /** The replica for a request that has not waited; null if it must wait. */
    @Nullable
    Target pick(int maxOngoing, long nowNanos) {
        if (preferred == null) return pool.pick(group, maxOngoing, nowNanos);
        return preferred.takes(maxOngoing, nowNanos) ? preferred : null;
    }

    /** The replica for the next call of this queue; null if it must wait. The queue must not be empty. */
    @Nullable
    Target pickIfDue(int maxOngoing, long nowNanos) {
        long waitedNanos = nowNanos - dueNanos();
        if (waitedNanos < 0) return null;
        Target target = pick(maxOngoing, nowNanos);
        if (target != null || preferred == null) return target;
        RoutingKey key = tickets.getFirst().key.orElseThrow();
        return KeyAffinity.substitute(key, preferred, pool.targets(), maxOngoing, waitedNanos, nowNanos);
    }

    /** The next time at which {@link #pickIfDue} may find a replica without an answer before it; {@code Long.MAX_VALUE} if there is none. */
    long wakeNanos(long nowNanos) {
        long dueNanos = dueNanos();
        if (nowNanos - dueNanos < 0) return dueNanos;
        long next = pool.avoidedUntilNanos(nowNanos);
        boolean isPatient = preferred != null && nowNanos - dueNanos < KeyAffinity.PATIENCE_NANOS;
        return isPatient ? Math.min(next, dueNanos + KeyAffinity.PATIENCE_NANOS) : next;
    }

    /** Removes the requests of the next call. */
    List<Ticket<T>> take() {
        var batch = new ArrayList<Ticket<T>>(Math.min(tickets.size(), group.max()));
        while (batch.size() < group.max() && !tickets.isEmpty()) batch.add(tickets.removeFirst());
        changed();
        return batch;
    }
}

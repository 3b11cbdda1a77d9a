package io.mobula.core.waiting;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides when a wait is long enough to be reported, and how often it is reported again: after 5 seconds, after another minute, then after longer and longer pauses.
 *
 * <p>Confined.
 */
public final class WaitClock {
    public static final long PATIENCE_NANOS = 5_000_000_000L;
    static final long FIRST_PAUSE_NANOS = 60_000_000_000L;
    static final long LONGEST_PAUSE_NANOS = 60 * FIRST_PAUSE_NANOS;
    private static final int PAUSE_GROWTH = 4;

    /** A JVM may take this long to start on a busy machine. */
    private static final long START_PATIENCE_NANOS = 60_000_000_000L;

    /** The time at which each waiting task, actor or group was first seen, by its id. */
    private final Map<Object, Long> since = new HashMap<>();

    private final Map<String, LastReport> told = new HashMap<>();

    private final long patienceNanos;

    public WaitClock() {
        this(PATIENCE_NANOS);
    }

    /** @param patienceNanos how long something may wait before it is overdue */
    public WaitClock(long patienceNanos) {
        this.patienceNanos = patienceNanos;
    }

    private record LastReport(long atNanos, long pauseNanos) {
        boolean isOver(long nowNanos) {
            return nowNanos - atNanos >= pauseNanos;
        }
    }

    /**
     * The ids that have waited too long.
     *
     * @param waiting everything that waits now; if an id is missing once, its time starts again
     * @param starting those of them that wait only for the start of a process
     */
    public Set<Object> overdue(Collection<?> waiting, Collection<?> starting, long nowNanos) {
        since.keySet().retainAll(Set.copyOf(waiting));
        var overdue = new HashSet<>();
        for (Object id : waiting)
            if (nowNanos - since.computeIfAbsent(id, _ -> nowNanos) >= patienceNanos) overdue.add(id);
        for (Object id : starting)
            if (nowNanos - since.getOrDefault(id, nowNanos) < START_PATIENCE_NANOS) overdue.remove(id);
        return overdue;
    }

    /** Whether to report this topic now. A wait that ends and soon starts again, as with each retry of a training run, is not reported as a new one. */
    public boolean isReportDue(String topic, long nowNanos) {
        told.values().removeIf(old -> nowNanos - old.atNanos() >= 2 * LONGEST_PAUSE_NANOS);
        LastReport last = told.get(topic);
        if (last != null && !last.isOver(nowNanos)) return false;
        long pause = last == null ? FIRST_PAUSE_NANOS : Math.min(PAUSE_GROWTH * last.pauseNanos(), LONGEST_PAUSE_NANOS);
        told.put(topic, new LastReport(nowNanos, pause));
        return true;
    }
}

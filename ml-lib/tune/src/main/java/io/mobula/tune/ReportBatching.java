package io.mobula.tune;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Decides how long a {@link ReportInbox} holds messages back, so that a sweep saves many reports with one write. It waits
 * only for quick trials, which have reported again in less time than the sweep takes to answer, and no longer than that
 * time. Not thread-safe.
 */
final class ReportBatching {
    private static final long MAX_WAIT_NANOS = Duration.ofMillis(20).toNanos();

    /** For each trial that has just got a reply, the time until which its next report counts as quick. */
    private final Map<Integer, Long> quickUntilNanos = new HashMap<>();

    private final Set<Integer> quick = new HashSet<>();
    private long handedOverNanos;

    void handedOver(long nowNanos) {
        handedOverNanos = nowNanos;
    }

    /** Notes a reply after which the trial continues. */
    void replied(int trial, long nowNanos) {
        quickUntilNanos.put(trial, nowNanos + Math.clamp(nowNanos - handedOverNanos, 0, MAX_WAIT_NANOS));
    }

    void ended(int trial) {
        quick.remove(trial);
    }

    void reported(int trial, long nowNanos) {
        Long untilNanos = quickUntilNanos.remove(trial);
        if (untilNanos != null && nowNanos - untilNanos < 0) quick.add(trial);
        else quick.remove(trial);
    }

    /** The time for which further reports are worth waiting for; 0 if none is expected. */
    long waitNanos(long nowNanos) {
        long longest = 0;
        for (var trials = quickUntilNanos.entrySet().iterator(); trials.hasNext(); ) {
            Map.Entry<Integer, Long> trial = trials.next();
            long leftNanos = trial.getValue() - nowNanos;
            if (leftNanos <= 0) {
                quick.remove(trial.getKey());
                trials.remove();
            } else if (quick.contains(trial.getKey())) longest = Math.max(longest, leftNanos);
        }
        return longest;
    }
}

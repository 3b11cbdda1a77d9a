package io.mobula.node;

import java.time.Duration;

/**
 * Measures how long an executor has shown no activity while its node was running. Pure.
 *
 * @param sample the sample of the last check
 * @param checkedNanos the time of the last check
 */
record StallTracker(Sample sample, long checkedNanos, long stalledNanos) {
    static final Duration LIMIT = Duration.ofSeconds(25);
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** A process that uses this share of a CPU is active even without heartbeats: it may be collecting or dumping a large heap. */
    private static final double ACTIVE_CPU_SHARE = 0.05;

    /**
     * The activity of a process, measured from outside.
     *
     * @param heartbeats the counter in its {@link HeartbeatFile}
     * @param cpuNanos the CPU time that it has used
     * @param wantsCpu whether one of its threads runs or waits for a CPU
     */
    record Sample(long heartbeats, long cpuNanos, boolean wantsCpu) {}

    static StallTracker first(Sample sample, long nowNanos) {
        return new StallTracker(sample, nowNanos, 0);
    }

    /** Adds a sample. A long gap between checks counts as two intervals at most, because the node was paused too, as when the machine sleeps. */
    StallTracker after(Sample now, long nowNanos) {
        long passed = nowNanos - checkedNanos;
        boolean lives = now.wantsCpu
                || now.heartbeats != sample.heartbeats
                || now.cpuNanos - sample.cpuNanos > ACTIVE_CPU_SHARE * passed;
        long counted = Math.min(passed, 2 * CHECK_INTERVAL.toNanos());
        return new StallTracker(now, nowNanos, lives ? 0 : stalledNanos + counted);
    }

    boolean isTooLong() {
        return stalledNanos >= LIMIT.toNanos();
    }
}

package io.mobula.core.control;

/**
 * The longest recent delay of something that should happen regularly. An old delay counts half as much every {@link #HALF_LIFE_NANOS}.
 *
 * @param peakNanos the delay when it was measured
 * @param atNanos the time when it was measured
 */
record RecentDelay(long peakNanos, long atNanos) {
    static final long HALF_LIFE_NANOS = 20_000_000_000L;
    static final RecentDelay NONE = new RecentDelay(0, 0);

    long nanos(long nowNanos) {
        if (peakNanos == 0) return 0;
        return (long) (peakNanos * StrictMath.pow(0.5, (double) (nowNanos - atNanos) / HALF_LIFE_NANOS));
    }

    RecentDelay with(long delayNanos, long nowNanos) {
        return delayNanos > 0 && delayNanos > nanos(nowNanos) ? new RecentDelay(delayNanos, nowNanos) : this;
    }
}

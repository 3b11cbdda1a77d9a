package io.mobula.api.spi.rule;

import java.time.Duration;

/**
 * Counts the successive failures of a node, an executor or a replica, and computes the pause before its next start.
 * There is no pause after the first failure; then it doubles up to a limit. Pure.
 *
 * @param lastNanos the time of the last failure; has no meaning if there was none
 */
public record RestartBackoff(Limits limits, int failures, long lastNanos) {
    /** For a node or an executor that has not failed yet. */
    public static final RestartBackoff OF_PROCESS =
            new RestartBackoff(new Limits(Duration.ofMillis(250), Duration.ofSeconds(30), Duration.ofMinutes(1)), 0, 0);

    /** @param quiet after this time without a failure, the count starts again */
    public record Limits(Duration firstPause, Duration maxPause, Duration quiet) {}

    /** Counts a failure. */
    public RestartBackoff after(long nowNanos) {
        return new RestartBackoff(limits, hasRecentFailure(nowNanos) ? failures + 1 : 1, nowNanos);
    }

    public boolean hasRecentFailure(long nowNanos) {
        return failures > 0 && nowNanos - lastNanos <= limits.quiet().toNanos();
    }

    public Duration pause() {
        if (failures <= 1) return Duration.ZERO;
        double grown = Math.scalb((double) limits.firstPause().toNanos(), failures - 2);
        return Duration.ofNanos(Math.min((long) grown, limits.maxPause().toNanos()));
    }
}

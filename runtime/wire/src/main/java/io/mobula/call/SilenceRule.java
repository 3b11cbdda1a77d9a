package io.mobula.call;

import java.time.Duration;

/**
 * The times after which a network connection counts as lost although neither end has closed it.
 *
 * @param pingAfter an end that has written nothing for this time sends a sign of life; busy connections need no extra
 * messages
 * @param lostAfter an end that has read nothing for this time closes the connection
 */
public record SilenceRule(Duration pingAfter, Duration lostAfter) {
    public static final SilenceRule DEFAULT = new SilenceRule(Duration.ofSeconds(2), Duration.ofSeconds(6));

    public SilenceRule {
        if (!pingAfter.isPositive() || lostAfter.compareTo(times(2, pingAfter)) < 0)
            throw new IllegalArgumentException("Losing a connection after " + lostAfter
                    + " leaves no room for a late sign of life after " + pingAfter);
    }

    /** The time without a frame after which a connection gives up its thread (SES-7). */
    Duration parkAfter() {
        return pingAfter;
    }

    /** The time between two checks of a connection. */
    public Duration checkInterval() {
        return times(0.5, pingAfter);
    }

    /**
     * The time after which an unreachable peer is reported. By then, a dead peer was declared dead, and a peer that
     * other nodes can reach is connected through them.
     */
    Duration reportAfter() {
        return times(1.5, lostAfter);
    }

    /** The time that a new executor may need before it listens. Only later does it count as unreachable. */
    Duration startWithin() {
        return times(5, lostAfter);
    }

    /** Duration's own arithmetic would load BigDecimal, which adds 13 ms to each program's start. */
    private static Duration times(double factor, Duration time) {
        return Duration.ofNanos(Math.round(factor * time.toNanos()));
    }
}

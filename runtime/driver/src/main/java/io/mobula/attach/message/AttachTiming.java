package io.mobula.attach.message;

import java.time.Duration;

/**
 * The timeouts after which the two ends of a connection give each other up.
 *
 * @param ping the interval between signs of life from each end
 * @param silence the time without any message after which a connection counts as broken
 * @param grace the time that a driver may be without a home; the control log has its own setting, which decides
 */
public record AttachTiming(Duration ping, Duration silence, Duration grace) {
    public static final AttachTiming DEFAULT =
            new AttachTiming(Duration.ofMillis(500), Duration.ofSeconds(3), Duration.ofSeconds(8));

    public AttachTiming {
        if (!ping.isPositive() || silence.compareTo(ping.plus(ping)) < 0)
            throw new IllegalArgumentException(
                    "a silence of " + silence + " leaves no room for a late ping of " + ping);
        if (!grace.isPositive()) throw new IllegalArgumentException("a grace must be positive: " + grace);
    }

    public AttachTiming withGrace(Duration other) {
        return new AttachTiming(ping, silence, other);
    }

    /** For a driver's search for a home. A short search gains nothing, because a slow cluster extends the grace. */
    public AttachTiming withGraceOfAtLeast(Duration other) {
        return other.compareTo(grace) > 0 ? withGrace(other) : this;
    }

    /**
     * The time without a message after which a home stops confirming its driver to the control log. The driver's grace
     * then counts from its last sign of life, even if the connection still holds.
     */
    public Duration quiet() {
        return ping.multipliedBy(3).dividedBy(2);
    }
}

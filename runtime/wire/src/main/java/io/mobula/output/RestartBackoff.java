package io.mobula.output;

import java.time.Duration;

/**
 * Counts successive deaths of a node or of a job's executor, and computes the pause before the next start. Pure.
 *
 * @param count the number of deaths since the process last lived for {@link #FORGOTTEN_AFTER}
 */
public record RestartBackoff(int count, long lastNanos) {
    public static final RestartBackoff NONE = new RestartBackoff(0, 0);

    private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(1);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    private static final int MOST_DOUBLINGS = 10;

    public RestartBackoff after(long nowNanos) {
        boolean inARow = count > 0 && nowNanos - lastNanos < FORGOTTEN_AFTER.toNanos();
        return new RestartBackoff(inARow ? count + 1 : 1, nowNanos);
    }

    /** The pause before the next start: zero after the first death, then doubling up to a limit. */
    public Duration pause() {
        if (count <= 1) return Duration.ZERO;
        Duration grown = FIRST_PAUSE.multipliedBy(1L << Math.min(count - 2, MOST_DOUBLINGS));
        return grown.compareTo(LONGEST_PAUSE) < 0 ? grown : LONGEST_PAUSE;
    }
}

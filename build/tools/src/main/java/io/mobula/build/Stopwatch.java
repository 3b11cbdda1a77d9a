package io.mobula.build;

import java.time.Duration;
import java.util.Locale;

/** Prints the time since its creation, as in {@code 12.3 s}. */
final class Stopwatch {
    private final long startNanos = System.nanoTime();

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f s", elapsed().toMillis() / 1e3);
    }
}

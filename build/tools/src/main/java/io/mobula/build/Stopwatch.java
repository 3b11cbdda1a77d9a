package io.mobula.build;

import java.util.Locale;

/** Prints the time since its creation, as in {@code 12.3 s}. */
final class Stopwatch {
    private final long startNanos = System.nanoTime();

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - startNanos) / 1e9);
    }
}

package io.mobula.cluster;

import java.time.Duration;
import java.util.Locale;

/** Measures for how long a fault holds the work up. {@code bin/verify-network} collects the printed lines. */
final class Stall {
    private final String fault;
    private final long startNanos = System.nanoTime();

    /** Starts the clock. */
    Stall(String fault) {
        this.fault = fault;
    }

    /** Prints the time since the fault. */
    void ended(String outcome) {
        print(fault, outcome, Duration.ofNanos(System.nanoTime() - startNanos));
    }

    static void print(String fault, String outcome, Duration time) {
        System.out.printf(Locale.ROOT, "stall: %5.1f s  %s: %s%n", time.toMillis() / 1e3, fault, outcome);
    }
}

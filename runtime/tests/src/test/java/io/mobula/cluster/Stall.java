package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Locale;

/** Measures for how long a fault holds the work up. The printed lines are in the logs in {@code target/verify}. */
final class Stall {
    /** Until work goes on, or a message names the fault. */
    private static final Duration MAX_STALL = Duration.ofSeconds(15);

    private final String fault;
    private final long startNanos = System.nanoTime();

    /** Starts the clock. */
    Stall(String fault) {
        this.fault = fault;
    }

    /** Prints the time since the fault, and fails if it is too long. */
    void ended(String outcome) {
        print(fault, outcome, Duration.ofNanos(System.nanoTime() - startNanos));
    }

    static void print(String fault, String outcome, Duration time) {
        System.out.printf(Locale.ROOT, "stall: %5.1f s  %s: %s%n", time.toMillis() / 1e3, fault, outcome);
        assertTrue(time.compareTo(MAX_STALL) <= 0, fault + " held the work up for " + time + ". Was the machine busy?");
    }
}

package io.mobula.bench;

import java.util.List;

/**
 * How long each microbenchmark runs; the same for every system.
 *
 * @param warmUpSeconds duration of the warm-up before the first repeat
 * @param repeats number of measurements
 * @param seconds minimum duration of a repeat
 */
record Timing(double warmUpSeconds, int repeats, double seconds) {
    static final Timing FULL = new Timing(3, 5, 1);

    /** Only checks that everything runs. The results are not reliable. */
    static final Timing QUICK = new Timing(0.2, 1, 0.2);

    List<String> arguments() {
        return List.of(Double.toString(warmUpSeconds), Integer.toString(repeats), Double.toString(seconds));
    }

    static Timing parse(String warmUp, String repeats, String seconds) {
        return new Timing(Double.parseDouble(warmUp), Integer.parseInt(repeats), Double.parseDouble(seconds));
    }

    /** Number of repeats for benchmarks that start new processes each time. */
    int starts() {
        return Math.min(3, repeats);
    }

    static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}

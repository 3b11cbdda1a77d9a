package io.mobula.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;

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

    /** Reads the {@link #arguments} at the end of a program's arguments. */
    static Timing parse(String[] arguments) {
        int first = arguments.length - 3;
        return new Timing(
                Double.parseDouble(arguments[first]),
                Integer.parseInt(arguments[first + 1]),
                Double.parseDouble(arguments[first + 2]));
    }

    /** The full size of some work, or a part of it for a quick check. */
    int size(int full, int quickDivisor) {
        return equals(QUICK) ? Math.ceilDiv(full, quickDivisor) : full;
    }

    /** Number of repeats for benchmarks that start new processes each time. */
    int starts() {
        return Math.min(3, repeats);
    }

    /** Repeats a measurement for this time, but at least once, and returns its values. */
    static List<Double> valuesDuring(double seconds, DoubleSupplier measurement) {
        List<Double> values = new ArrayList<>();
        long start = System.nanoTime();
        do values.add(measurement.getAsDouble());
        while (secondsSince(start) < seconds);
        return values;
    }

    static double secondsOf(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return secondsSince(start);
    }

    static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}

package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Measures the cost of a process for each job: compares the values {@code shared} and {@code per-job} of {@code executor.mode} on three nodes. Not part of {@code mobula bench}.
 *
 * <p>{@code java -cp … io.mobula.bench.ExecutorModes [shared] [per-job]} measures the named modes, or both. Each mode has one cluster, and each repeat is a new program on it.
 */
public final class ExecutorModes {
    private static final int NODES = 3;
    private static final int CPUS_OF_NODE = 2;
    private static final int REPEATS = 3;
    private static final int MANY_TASKS = 100_000;
    private static final int SLOW_TASK_MILLIS = 100;
    private static final String SECONDS_PREFIX = "seconds ";

    /** Pause after a program, in which the nodes end its processes and start spare ones. */
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private ExecutorModes() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        for (String mode : arguments.length > 0 ? List.of(arguments) : List.of("shared", "per-job")) {
            System.out.println("executor.mode = " + mode);
            try (var cluster = LocalCluster.start(NODES, CPUS_OF_NODE, Map.of(), "--set", "executor.mode=" + mode)) {
                measure(cluster);
            }
        }
    }

    private static void measure(LocalCluster cluster) throws IOException, InterruptedException {
        print("memory before the first program", Unit.MEBIBYTES, List.of(memory(cluster)));
        List<Double> few = new ArrayList<>();
        for (int repeat = 0; repeat < REPEATS; repeat++) {
            try (ChildProcess driver = startDriver(cluster, NODES * CPUS_OF_NODE, SLOW_TASK_MILLIS)) {
                few.add(seconds(driver));
                if (repeat == 0) print("memory with one program", Unit.MEBIBYTES, List.of(memory(cluster)));
            }
            Thread.sleep(PAUSE);
        }
        print("first six tasks, 100 ms each", Unit.SECONDS, few);
        List<Double> many = new ArrayList<>();
        for (int repeat = 0; repeat < REPEATS; repeat++) {
            if (repeat > 0) Thread.sleep(PAUSE);
            try (ChildProcess driver = startDriver(cluster, MANY_TASKS, 0)) {
                many.add(seconds(driver));
            }
        }
        print("100,000 tasks of a new program", Unit.SECONDS, many);
    }

    private static ChildProcess startDriver(LocalCluster cluster, int tasks, int millis) throws IOException {
        return ChildProcess.plain(
                Driver.class.getName(), cluster.environment(), Integer.toString(tasks), Integer.toString(millis));
    }

    private static double seconds(ChildProcess driver) throws IOException {
        return Double.parseDouble(driver.lineWith(SECONDS_PREFIX).substring(SECONDS_PREFIX.length()));
    }

    private static double memory(LocalCluster cluster) throws IOException, InterruptedException {
        return ProcessMemory.idle(List.of(cluster.process()));
    }

    private static void print(String label, Unit unit, List<Double> values) {
        System.out.printf(
                "  %-34s %s%n",
                label, String.join(", ", values.stream().map(unit::text).toList()));
    }

    /** Submits tasks, prints the time until their last result, and stays connected until its standard input ends. Arguments: the number of tasks, and the milliseconds that each sleeps. */
    static final class Driver {
        private Driver() {}

        public static void main(String[] arguments) throws IOException {
            int tasks = Integer.parseInt(arguments[0]);
            int millis = Integer.parseInt(arguments[1]);
            try (Mobula mobula = Mobula.connect()) {
                long start = System.nanoTime();
                List<ObjectRef<Integer>> refs = IntStream.range(0, tasks)
                        .mapToObj(number -> mobula.submit(() -> {
                            if (millis > 0) Thread.sleep(millis);
                            return number;
                        }))
                        .toList();
                mobula.getAll(refs);
                System.out.println(SECONDS_PREFIX + Timing.secondsSince(start));
                System.in.readAllBytes();
            }
        }
    }
}

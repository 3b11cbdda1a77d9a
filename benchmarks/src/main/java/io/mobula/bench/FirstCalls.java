package io.mobula.bench;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures the rates that a new program gets from a running node, without any warm-up. The time counts from the end of
 * {@code connect()}. Not part of {@code mobula bench}.
 */
public final class FirstCalls {
    private static final int CPUS_OF_NODE = 2;
    private static final int TASKS = 10_000;
    private static final int CALLS = 5_000;
    private static final int PROGRAMS = 3;

    private FirstCalls() {}

    private static final class Counter {
        private int count;

        int next() {
            return ++count;
        }
    }

    /** Measures tasks in one JVM. */
    public static final class Tasks {
        private Tasks() {}

        public static void main(String[] arguments) {
            try (Mobula mobula = Mobula.connect()) {
                long beganNanos = System.nanoTime();
                List<ObjectRef<Integer>> refs = IntStream.range(0, TASKS)
                        .mapToObj(_ -> mobula.submit(() -> 1))
                        .toList();
                print(
                        "tasks, all at once",
                        refs.stream().mapToInt(ObjectRef::get).sum(),
                        beganNanos);
            }
        }
    }

    /** Measures actor calls in one JVM. */
    public static final class Calls {
        private Calls() {}

        public static void main(String[] arguments) {
            try (Mobula mobula = Mobula.connect()) {
                long beganNanos = System.nanoTime();
                ActorHandle<Counter> counter = mobula.start(Counter::new);
                int count = 0;
                while (count < CALLS) count = counter.call(Counter::next).get();
                print("actor calls, one at a time", count, beganNanos);
            }
        }
    }

    public static void main(String[] arguments) throws Exception {
        try (LocalCluster cluster = LocalCluster.start(1, CPUS_OF_NODE)) {
            for (Class<?> program : List.of(Tasks.class, Calls.class))
                for (int i = 0; i < PROGRAMS; i++) cluster.runAndPrint(program);
        }
    }

    private static void print(String what, int count, long beganNanos) {
        System.out.printf("%,d %s: %,.0f /s%n", count, what, count / Timing.secondsSince(beganNanos));
    }
}

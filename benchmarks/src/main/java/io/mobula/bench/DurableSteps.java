package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.bench.Results.Spread;
import io.mobula.workflow.Cache;
import io.mobula.workflow.Run;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Measures the steps of workflows, and then {@link DurableSweeps}. Arguments: the ending of the benchmarks' names, a {@link Selection} and a {@link Timing}. */
final class DurableSteps {
    /** Returns the median milliseconds of its steps. It may read the clock because no step depends on the times. */
    private static final Workflow<Integer, Double> CHAIN = Workflow.durable("chain", Integer.class, (w, steps) -> {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < steps; i++) {
            long start = System.nanoTime();
            w.task("empty", () -> {});
            millis.add((System.nanoTime() - start) / 1e6);
        }
        return Spread.of(millis).median();
    });

    private static final Workflow<Integer, List<Integer>> FAN_OUT = Workflow.durable(
            "fan-out", Integer.class, (w, steps) -> w.map("items", numbers(steps), item -> w.task("echo", () -> item)));

    private static final Workflow<Integer, Instant> FIRST =
            Workflow.durable("first", Integer.class, (w, _) -> w.task("clock", () -> Instant.now()));

    private static final Workflow<Integer, List<Integer>> CACHED = Workflow.durable(
            "cached",
            Integer.class,
            (w, steps) -> w.map(
                    "items",
                    numbers(steps),
                    item -> w.task("echo")
                            .cache(Cache.forTime(Duration.ofDays(1)))
                            .run(() -> item)));

    /** The number of steps in one run of each benchmark, and of trials in a sweep. */
    record Sizes(int chain, int fanOut, int cached, int trials) {
        static Sizes of(Timing timing) {
            return timing.equals(Timing.QUICK) ? new Sizes(20, 500, 100, 10) : new Sizes(200, 10_000, 2_000, 100);
        }
    }

    private DurableSteps() {}

    public static void main(String[] arguments) {
        String place = arguments[0];
        Selection selection = Selection.parse(arguments[1]);
        Timing timing = Timing.parse(arguments);
        Sizes sizes = Sizes.of(timing);
        try (Mobula mobula = Mobula.connect()) {
            Workflows workflows = Workflows.on(mobula);
            Map<String, DoubleSupplier> runs = new LinkedHashMap<>();
            runs.put(
                    DurableRuns.STEP + place,
                    () -> workflows.start(CHAIN, sizes.chain()).result());
            runs.put(DurableRuns.FAN_OUT + place, () -> fanOutRate(workflows, sizes.fanOut()));
            runs.put(DurableRuns.FIRST_STEP + place, () -> firstStepMillis(workflows));
            runs.put(DurableRuns.CACHED_STEPS + place, () -> cachedMillis(workflows, sizes.cached()));
            runs.keySet().removeIf(name -> !selection.has(name));
            if (runs.containsKey(DurableRuns.CACHED_STEPS + place))
                checkItems(workflows.start(CACHED, sizes.cached()).result(), sizes.cached()); // fills the cache

            // The JVMs of a cluster share the cores while they compile, so they need more time.
            double warmUpSeconds = timing.warmUpSeconds() * (place.equals(DurableRuns.REPLICATED) ? 2 : 1);
            runs.values().forEach(run -> medianDuring(warmUpSeconds, run));
            runs.forEach((name, run) -> {
                for (int i = 0; i < timing.repeats(); i++) Results.report(name, medianDuring(timing.seconds(), run));
            });
            if (Stream.of(DurableRuns.UNSAVED_SWEEP, DurableRuns.SAVED_SWEEP, DurableRuns.SWEEP_COST)
                    .anyMatch(name -> selection.has(name + place)))
                DurableSweeps.measure(mobula, place, timing, warmUpSeconds);
        }
    }

    private static double medianDuring(double seconds, DoubleSupplier run) {
        return Spread.of(Timing.valuesDuring(seconds, run)).median();
    }

    /** Runs one map with a step for each item, and returns the steps per second. */
    static double fanOutRate(Workflows workflows, int steps) {
        long start = System.nanoTime();
        List<Integer> items = workflows.start(FAN_OUT, steps).result();
        double seconds = Timing.secondsSince(start);
        checkItems(items, steps);
        return steps / seconds;
    }

    /** Uses the wall clock, because the step may run in another process of this machine. */
    private static double firstStepMillis(Workflows workflows) {
        Instant start = Instant.now();
        return Duration.between(start, workflows.start(FIRST, 0).result()).toNanos() / 1e6;
    }

    private static double cachedMillis(Workflows workflows, int steps) {
        long start = System.nanoTime();
        Run<List<Integer>> run = workflows.start(CACHED, steps);
        List<Integer> items = run.result();
        double millis = (System.nanoTime() - start) / 1e6;
        checkItems(items, steps);
        long cached = run.steps().stream()
                .filter(step -> step.state() == StepStatus.State.CACHED)
                .count();
        if (cached != steps) throw new IllegalStateException(cached + " of " + steps + " steps came from the cache");
        return millis;
    }

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    private static void checkItems(List<Integer> items, int count) {
        if (!items.equals(numbers(count)))
            throw new IllegalStateException("A map of " + count + " items returned wrong results");
    }
}

package io.mobula.bench;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Measures how much refs slow tasks down. Compares plain tasks with two variants: plain tasks while an actor holds 5,000 other refs of the driver,
 * and tasks that read their number from a ref instead of capturing it.
 */
final class RefCosts {
    private static final Benchmark PLAIN = Benchmark.rate("refs: none", "task, 20,000 at once");
    private static final Benchmark BESIDE =
            Benchmark.rate("refs: held elsewhere", "the same while an actor holds 5,000 refs");
    private static final Benchmark CARRIED =
            Benchmark.rate("refs: one for each task", "the same with a ref in place of a number");
    static final List<Benchmark> ROWS = List.of(PLAIN, BESIDE, CARRIED);

    private static final int TASKS = 20_000;
    private static final int HELD = 5_000;
    private static final int WARM_UPS = 4;

    private RefCosts() {}

    /** An actor that keeps refs alive. */
    static final class Holder {
        private List<ObjectRef<Integer>> held = List.of();

        int hold(List<ObjectRef<Integer>> refs) {
            held = List.copyOf(refs);
            return held.size();
        }
    }

    /** @param arguments a {@link Selection} and a {@link Timing} */
    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            ActorHandle<Holder> holder = mobula.start(Holder::new);
            for (int trial = -WARM_UPS; trial < Timing.parse(arguments).repeats(); trial++) {
                double plain = perSecond(number -> mobula.submit(() -> number));
                List<ObjectRef<Integer>> refs =
                        IntStream.range(0, HELD).mapToObj(mobula::put).toList();
                int held = holder.call(it -> it.hold(refs)).get();
                if (held != HELD) throw new IllegalStateException(held + " refs are held");
                double beside = perSecond(number -> mobula.submit(() -> number));
                holder.call(it -> it.hold(List.of())).get();
                List<ObjectRef<Integer>> numbers =
                        IntStream.range(0, TASKS).mapToObj(mobula::put).toList();
                double carried = perSecond(i -> {
                    ObjectRef<Integer> number = numbers.get(i);
                    return mobula.submit(() -> number.get());
                });
                if (trial < 0) continue;
                PLAIN.report(plain);
                BESIDE.report(beside);
                CARRIED.report(carried);
            }
        }
    }

    /** Tasks per second when all are submitted before the first result is asked for. Each must return its number. */
    private static double perSecond(IntFunction<ObjectRef<Integer>> submit) {
        System.gc();
        long start = System.nanoTime();
        List<ObjectRef<Integer>> refs =
                IntStream.range(0, TASKS).mapToObj(submit).toList();
        for (int i = 0; i < TASKS; i++)
            if (refs.get(i).get() != i) throw new IllegalStateException("Task " + i + " has a wrong result");
        return TASKS / Timing.secondsSince(start);
    }
}

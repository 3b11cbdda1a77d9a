package io.mobula.bench;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Measures how much refs slow tasks down. Compares plain tasks with two variants: plain tasks while an actor holds 5,000 other refs of the driver,
 * and tasks that read their number from a ref instead of capturing it.
 */
final class RefCosts {
    private static final int TASKS = 20_000;
    private static final int HELD = 5_000;
    private static final int WARM_UPS = 4;
    private static final int TRIALS = 9;

    private RefCosts() {}

    /** An actor that keeps refs alive. */
    static final class Holder {
        private List<ObjectRef<Integer>> held = List.of();

        int hold(List<ObjectRef<Integer>> refs) {
            held = List.copyOf(refs);
            return held.size();
        }
    }

    static void measure() throws Exception {
        LocalCluster.runAndPrint(1, 2, RefCosts.class);
    }

    /** Runs in the driver's process. */
    public static void main(String[] arguments) {
        System.out.println("Tasks a second, " + TASKS + " at once");
        try (Mobula mobula = Mobula.connect()) {
            ActorHandle<Holder> holder = mobula.start(Holder::new);
            var plain = new double[TRIALS];
            var beside = new double[TRIALS];
            var carrying = new double[TRIALS];
            for (int trial = -WARM_UPS; trial < TRIALS; trial++) {
                int index = Math.max(trial, 0);
                System.gc();
                plain[index] = plainTasks(mobula);
                List<ObjectRef<Integer>> refs = new ArrayList<>();
                for (int i = 0; i < HELD; i++) refs.add(mobula.put(i));
                int held = holder.call(it -> it.hold(refs)).get();
                if (held != HELD) throw new IllegalStateException(held + " refs are held");
                System.gc();
                beside[index] = plainTasks(mobula);
                holder.call(it -> it.hold(List.of())).get();
                System.gc();
                carrying[index] = withRefs(mobula);
                System.out.printf(
                        Locale.ROOT,
                        "  trial %2d: %,9.0f %,9.0f %,9.0f%n",
                        trial,
                        plain[index],
                        beside[index],
                        carrying[index]);
            }
            print("plain", plain, plain);
            print("plain, " + HELD + " refs held elsewhere", beside, plain);
            print("each with a ref in place of its number", carrying, plain);
        }
    }

    /** Tasks per second when all are submitted before the first result is asked for. */
    private static double plainTasks(Mobula mobula) {
        List<ObjectRef<Integer>> refs = new ArrayList<>(TASKS);
        long start = System.nanoTime();
        for (int i = 0; i < TASKS; i++) {
            int number = i;
            refs.add(mobula.submit(() -> number));
        }
        long sum = 0;
        for (ObjectRef<Integer> ref : refs) sum += ref.get();
        double perSecond = TASKS * 1e9 / (System.nanoTime() - start);
        checkSum(sum);
        return perSecond;
    }

    private static void checkSum(long sum) {
        long expected = (long) TASKS * (TASKS - 1) / 2;
        if (sum != expected) throw new IllegalStateException("The results add up to " + sum + ", not " + expected);
    }

    private static double withRefs(Mobula mobula) {
        List<ObjectRef<Integer>> numbers = new ArrayList<>(TASKS);
        for (int i = 0; i < TASKS; i++) numbers.add(mobula.put(i));
        List<ObjectRef<Integer>> refs = new ArrayList<>(TASKS);
        long start = System.nanoTime();
        for (ObjectRef<Integer> number : numbers) refs.add(mobula.submit(() -> number.get()));
        long sum = 0;
        for (ObjectRef<Integer> ref : refs) sum += ref.get();
        double perSecond = TASKS * 1e9 / (System.nanoTime() - start);
        checkSum(sum);
        return perSecond;
    }

    /** Prints the rates and the median of their ratios to the baseline. A disturbance affects both rates of a trial, so ratios vary less than rates. */
    private static void print(String what, double[] rates, double[] baseline) {
        double[] ratios = new double[TRIALS];
        Arrays.setAll(ratios, i -> rates[i] / baseline[i]);
        Arrays.sort(ratios);
        double[] sorted = rates.clone();
        Arrays.sort(sorted);
        System.out.printf(
                Locale.ROOT,
                "  %-42s %,9.0f / %,9.0f / %,9.0f /s   %.2f of plain ones%n",
                what,
                sorted[0],
                sorted[TRIALS / 2],
                sorted[TRIALS - 1],
                ratios[TRIALS / 2]);
    }
}

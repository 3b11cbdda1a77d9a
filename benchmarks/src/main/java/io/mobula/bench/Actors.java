package io.mobula.bench;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Measures how many actors per second start and answer their first call: many at once, and one after the other. Not part of {@code mobula bench}.
 *
 * <p>{@code java -cp … io.mobula.bench.Actors [NODES]} starts this number of nodes (default 3); {@code --embedded} uses a single JVM.
 */
public final class Actors {
    private static final int NODES = 3;
    private static final int CPUS_OF_NODE = 1;
    private static final int MANY = 1_000;
    private static final int ONE_BY_ONE = 100;
    private static final int ROUNDS = 5;

    private Actors() {}

    /** An actor whose only state is its number. */
    record Numbered(int number) {}

    public static void main(String[] arguments) throws Exception {
        boolean embedded = arguments.length > 0 && arguments[0].equals("--embedded");
        if (embedded || System.getenv("MOBULA_ADDRESS") != null) {
            measure();
            return;
        }
        int nodes = arguments.length > 0 ? Integer.parseInt(arguments[0]) : NODES;
        LocalCluster.runAndPrint(nodes, CPUS_OF_NODE, Actors.class);
    }

    private static void measure() {
        try (Mobula mobula = Mobula.connect()) {
            var many = new double[ROUNDS];
            var single = new double[ROUNDS];
            for (int round = -1; round < ROUNDS; round++) { // the first warms up
                double atOnce = perSecond(mobula, MANY, MANY);
                double oneByOne = perSecond(mobula, ONE_BY_ONE, 1);
                if (round < 0) continue;
                many[round] = atOnce;
                single[round] = oneByOne;
            }
            print(MANY + " at once", many);
            print("one after the other", single);
        }
    }

    /** Starts and calls the actors, and returns the rate. The time to stop them is not counted. */
    private static double perSecond(Mobula mobula, int count, int atATime) {
        List<ActorHandle<Numbered>> actors = new ArrayList<>(count);
        long began = System.nanoTime();
        for (int first = 0; first < count; first += atATime) {
            List<ObjectRef<Integer>> answers = new ArrayList<>(atATime);
            for (int i = first; i < first + atATime; i++) {
                int number = i;
                ActorHandle<Numbered> actor = mobula.start(() -> new Numbered(number));
                actors.add(actor);
                answers.add(actor.call(Numbered::number));
            }
            for (int i = 0; i < atATime; i++) {
                int answer = answers.get(i).get();
                if (answer != first + i)
                    throw new IllegalStateException("Actor " + (first + i) + " answered " + answer);
            }
        }
        double perSecond = count / Timing.secondsSince(began);
        List<ObjectRef<Void>> ends = actors.stream().map(ActorHandle::stop).toList();
        ends.forEach(ObjectRef::get);
        return perSecond;
    }

    private static void print(String what, double[] rates) {
        Arrays.sort(rates);
        System.out.printf(
                "%-22s %,7.0f / %,7.0f / %,7.0f actors/s%n", what, rates[0], rates[ROUNDS / 2], rates[ROUNDS - 1]);
    }
}

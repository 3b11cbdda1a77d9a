package io.mobula.examples.basics;

import io.mobula.api.GroupBuilder;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import java.time.Duration;
import java.util.Arrays;

/** The code of {@code docs/guides/objects.md}. */
final class ObjectCases {
    private ObjectCases() {}

    static void run(Mobula mobula) {
        copies(mobula);
        release(mobula);
        copiesOnNodes(mobula);
        group(mobula);
    }

    private static void copies(Mobula mobula) {
        int[] numbers = {1, 2, 3};
        ObjectRef<int[]> stored = mobula.put(numbers);
        numbers[0] = 100; // put has copied the array
        stored.get()[1] = 200; // get has returned another copy
        IO.println("stored: " + Arrays.toString(stored.get()));
    }

    private static void release(Mobula mobula) {
        for (int day = 1; day <= 3; day++) {
            ObjectRef<byte[]> rows = mobula.put(new byte[day * 1_000_000]);
            ObjectRef<Integer> size = mobula.submit(() -> rows.get().length);
            IO.println("day " + day + ": " + size.get() + " bytes");
            rows.release(); // the task has ended, so nothing needs the rows
        }
    }

    private static void copiesOnNodes(Mobula mobula) {
        ObjectRef<double[]> data = mobula.object().name("data").replicas(2).put(new double[100_000]);

        ObjectRef<double[]> model = mobula.submit(() -> Arrays.copyOf(data.get(), 50_000));
        mobula.persist(model).join(); // returns when two nodes have a copy
    }

    private static void group(Mobula mobula) {
        GroupBuilder pair = mobula.group().strategy(Strategy.STRICT_PACK).bundles(2, Resources.cpus(0.5));
        try (PlacementGroup group = pair.reserve(Duration.ofMinutes(5))) {
            ObjectRef<String> left = mobula.task().cpus(0.5).in(group.bundle(0)).submit(() -> "left");
            ObjectRef<String> right =
                    mobula.task().cpus(0.5).in(group.bundle(1)).submit(() -> "right");
            IO.println(left.get() + " and " + right.get() + " ran on one node");
        }
    }
}

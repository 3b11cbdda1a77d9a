package io.mobula.mixed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** The ways in which the user's code fails. */
enum Fault {
    THROWS,
    HANGS,
    EXITS,
    LEAKS,
    FAILS_IN_CONSTRUCTOR,
    BAD_VERSION;

    private static final Random RANDOM = seeded(Long.getLong("tests.seed", System.nanoTime()));

    private static Random seeded(long seed) {
        System.out.println("Faults are drawn with -Dtests.seed=" + seed);
        return new Random(seed);
    }

    static List<Fault> shuffled(List<Fault> faults) {
        var order = new ArrayList<>(faults);
        Collections.shuffle(order, RANDOM);
        return order;
    }
}

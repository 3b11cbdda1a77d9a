package io.mobula.warmup;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.ArrayList;
import java.util.List;

/** The tasks and calls of a warm-up. They use only the API, so that a job's class loader can load them. */
final class PracticeWork {
    private static final int AT_ONCE = 300;
    private static final int IN_TURN = 30;

    private static final int KINDS = 3;

    private static final class Counter {
        private long count;

        long add() {
            return ++count;
        }
    }

    private record Pair(String name, double value) {}

    private final Mobula mobula;
    private final ActorHandle<Counter> counter;

    PracticeWork(Mobula mobula) {
        this.mobula = mobula;
        counter = mobula.actor().start(Counter::new);
    }

    /** Runs tasks and calls, many at once and one at a time. */
    void runRound() {
        var results = new ArrayList<ObjectRef<?>>();
        for (int i = 0; i < AT_ONCE; i++) results.add(submit(i * KINDS / AT_ONCE, i));
        for (int i = 0; i < IN_TURN; i++) results.add(counter.call(Counter::add));
        for (ObjectRef<?> result : results) result.get();
        for (int i = 0; i < IN_TURN; i++) {
            submit(0, i).get();
            counter.call(Counter::add).get();
        }
    }

    /** Submits several kinds of bodies and values, because the compilers specialise code that has seen only one or two. */
    private ObjectRef<?> submit(int kind, int number) {
        var pair = new Pair("practice", number);
        return switch (kind) {
            case 0 -> mobula.submit(() -> number);
            case 1 -> mobula.submit(() -> (long) number);
            default -> mobula.submit(() -> List.of(pair));
        };
    }
}

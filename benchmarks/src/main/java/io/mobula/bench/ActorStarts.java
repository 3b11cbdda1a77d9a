package io.mobula.bench;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast actors start on a new node: many at once, and one after the other by name. */
final class ActorStarts {
    private static final Benchmark FIRST =
            Benchmark.rate("actor starts, cold", "actor started and called, 10,000 at once in a new program (Ray: 20)");
    private static final Benchmark WARM =
            Benchmark.rate("actor starts, warm", "the same in the program's fourth round");
    private static final Benchmark NAMED =
            Benchmark.millis("actor starts by name", "`getOrStart` of a new name and a call, one at a time");
    static final List<Benchmark> ROWS = List.of(FIRST, WARM, NAMED);

    private static final int AT_ONCE = 10_000;
    private static final int ROUNDS = 4;
    private static final int NAMES = 1_000;

    private ActorStarts() {}

    record Numbered(int number) {}

    public static void main(String[] arguments) throws InterruptedException {
        ProcessHandle parent = ProcessHandle.current().parent().orElseThrow(); // it has also started the node
        try (Mobula mobula = Mobula.connect()) {
            for (int round = 1; round <= ROUNDS; round++) {
                IdleWait.await(parent);
                double perSecond = atOnce(mobula);
                if (round == 1) FIRST.report(perSecond);
                if (round == ROUNDS) WARM.report(perSecond);
            }
            IdleWait.await(parent);
            NAMED.report(millisPerName(mobula));
        }
    }

    /** Starts and calls the actors, and returns the rate. The time to stop them is not counted. */
    private static double atOnce(Mobula mobula) {
        List<ActorHandle<Numbered>> actors = new ArrayList<>();
        List<ObjectRef<Integer>> answers = new ArrayList<>();
        long began = System.nanoTime();
        for (int i = 0; i < AT_ONCE; i++) {
            int number = i;
            ActorHandle<Numbered> actor = mobula.start(() -> new Numbered(number));
            actors.add(actor);
            answers.add(actor.call(Numbered::number));
        }
        for (int i = 0; i < AT_ONCE; i++) check(i, answers.get(i));
        double perSecond = AT_ONCE / Timing.secondsSince(began);
        actors.stream().map(ActorHandle::stop).toList().forEach(ObjectRef::get);
        return perSecond;
    }

    private static double millisPerName(Mobula mobula) {
        List<ActorHandle<Numbered>> actors = new ArrayList<>();
        long began = System.nanoTime();
        for (int i = 0; i < NAMES; i++) {
            int number = i;
            actors.add(mobula.actor().name("actor-" + i).getOrStart(Numbered.class, () -> new Numbered(number)));
            check(i, actors.getLast().call(Numbered::number));
        }
        return Timing.secondsSince(began) * 1_000 / actors.size();
    }

    private static void check(int number, ObjectRef<Integer> answer) {
        if (answer.get() != number) throw new IllegalStateException("Actor " + number + " answered " + answer.get());
    }
}

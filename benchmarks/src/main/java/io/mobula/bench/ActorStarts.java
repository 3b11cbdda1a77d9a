package io.mobula.bench;

import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.util.ArrayList;
import java.util.List;

/** Measures how fast actors start on a new node: many at once, and one after the other by name. */
final class ActorStarts {
    static final String FIRST = "actor starts, cold";
    static final String WARM = "actor starts, warm";
    static final String NAMED = "actor starts by name";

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
                if (round == 1) Results.report(FIRST, perSecond);
                if (round == ROUNDS) Results.report(WARM, perSecond);
            }
            IdleWait.await(parent);
            Results.report(NAMED, millisPerName(mobula));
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

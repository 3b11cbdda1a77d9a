package io.mobula.compatibility;

import io.mobula.api.Mobula;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;

/** Waits for the end of a run that needs a signal. While it waits, the run's decider has this program's libraries. */
public final class EarlierWaiter {
    static final Workflow<Integer, Integer> DOUBLING =
            Workflow.durable("doubling", Integer.class, (w, number) -> w.task("twice", () -> 2 * number));

    private EarlierWaiter() {}

    public static void main(String[] arguments) {
        Workflow<Integer, Integer> waiting = Workflow.durable("waiting", Integer.class, (w, factor) -> {
            int number = w.signal(EarlierRun.NUMBER);
            return w.task("times", () -> factor * number);
        });
        try (Mobula mobula = Mobula.connect()) {
            System.out.println(
                    "answer " + Workflows.on(mobula).start(waiting, 2).result());
        }
    }
}

package io.mobula.tune.core;

import io.mobula.api.spi.rule.Step;

/** Makes all decisions of a sweep: which trials start, continue, pause and stop. */
public final class SweepCore {
    private SweepCore() {}

    /**
     * Returns the new state and the orders that follow from an event. A pure function: the same arguments give the same result.
     *
     * <p>Each {@link Event.TrialReported} gets exactly one reply: continue, pause or stop. It comes at once, or when the rung of the trial has decided. A report that is repeated because its reply was lost gets a new reply.
     *
     * <p>Cost: a few hundred nanoseconds for most events. Starting a trial, the decision of a rung, and checking time limits take time in proportion to the number of trials.
     */
    public static Step<SweepState, Effect> next(SweepState state, Event event) {
        SweepTransition transition = new SweepTransition(state, event.nowNanos());
        transition.handle(event);
        return transition.step();
    }
}

package io.mobula.train.core;

import io.mobula.api.spi.rule.Step;
import io.mobula.train.core.TrainState.History;
import java.util.Set;
import java.util.SortedSet;

/**
 * Decides while the ranks of an attempt end for a change of the group's size. Their checkpoint is committed, so nothing
 * that happens to them now is a failure of the run.
 */
record ResizingRules(Plan plan) {
    Step<TrainState, TrainEffect> next(TrainState.Resizing state, TrainEvent event, long nowNanos) {
        return switch (event) {
            case TrainEvent.WorkerEnded(int _, int rank) -> gone(state, rank);
            case TrainEvent.WorkerFailed(int _, int rank, Failure _) -> gone(state, rank);
            case TrainEvent.Tick _ ->
                nowNanos - state.sinceNanos() < plan.limits().stopNanos() ? Step.of(state) : place(state.history());
            case TrainEvent.OfAttempt _ -> Step.of(state);
        };
    }

    private static Step<TrainState, TrainEffect> gone(TrainState.Resizing state, int rank) {
        SortedSet<Integer> live = Ranks.without(state.live(), Set.of(rank));
        if (live.isEmpty()) return place(state.history());
        return Step.of(new TrainState.Resizing(state.history(), live, state.sinceNanos()));
    }

    private static Step<TrainState, TrainEffect> place(History history) {
        History next = history.resized().nextAttempt();
        return Step.of(
                new TrainState.Placing(next),
                new TrainEffect.Dispose(history.attempt()),
                new TrainEffect.ReserveGroup(next.attempt()));
    }
}

package io.mobula.train.core;

import io.mobula.api.spi.rule.Step;
import io.mobula.train.core.TrainState.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;

/** Decides after a failure: waits for the ranks to end, then starts another attempt or ends the run. */
record StoppingRules(Plan plan) {
    /**
     * Stops the attempt after a failure.
     *
     * @param live the ranks whose loops still run
     */
    Step<TrainState, TrainEffect> stop(History history, Failure failure, SortedSet<Integer> live, long nowNanos) {
        var abort = new TrainEffect.Abort(history.attempt(), failure);
        if (!live.isEmpty()) return Step.of(new TrainState.Stopping(history, failure, live, nowNanos), abort);
        Step<TrainState, TrainEffect> end = conclude(history, failure, nowNanos);
        List<TrainEffect> effects = new ArrayList<>(List.of(abort));
        effects.addAll(end.effects());
        return new Step<>(end.state(), effects);
    }

    Step<TrainState, TrainEffect> next(TrainState.Stopping state, TrainEvent event, long nowNanos) {
        return switch (event) {
            case TrainEvent.WorkerEnded(int _, int rank) -> gone(state, rank, state.failure(), nowNanos);
            case TrainEvent.WorkerFailed(int _, int rank, Failure failure) ->
                gone(state, rank, state.failure().or(failure), nowNanos);
            case TrainEvent.Tick _ -> {
                if (nowNanos - state.sinceNanos() < plan.limits().stopNanos()) yield Step.of(state);
                yield conclude(state.history(), state.failure(), nowNanos);
            }
            // The checkpoint is valid although the attempt has failed since: every rank had reported the step.
            case TrainEvent.Committed(int _, long step) ->
                Step.of(new TrainState.Stopping(
                        state.history().committed(step), state.failure(), state.live(), state.sinceNanos()));
            case TrainEvent.OfAttempt _ -> Step.of(state);
        };
    }

    private Step<TrainState, TrainEffect> gone(TrainState.Stopping state, int rank, Failure cause, long nowNanos) {
        SortedSet<Integer> live = Ranks.without(state.live(), Set.of(rank));
        if (live.isEmpty()) return conclude(state.history(), cause, nowNanos);
        return Step.of(new TrainState.Stopping(state.history(), cause, live, state.sinceNanos()));
    }

    /** Ends the attempt. All of its ranks have ended, or have had enough time to end. */
    Step<TrainState, TrainEffect> conclude(History history, Failure cause, long nowNanos) {
        var tell = new TrainEffect.TellFailure(history.attempt(), cause);
        var dispose = new TrainEffect.Dispose(history.attempt());
        if (cause.remedy() == Failure.Remedy.MOVE && mayRunAgain(history))
            return Step.of(new TrainState.Pausing(history, nowNanos), tell, dispose);
        boolean free = plan.group() == Plan.Group.ELASTIC
                && cause.remedy() == Failure.Remedy.REGROUP
                && history.ends().losses() < Plan.FREE_LOSSES;
        if (free) return Step.of(new TrainState.Pausing(history.regrouped(), nowNanos), tell, dispose);
        int failures = history.ends().retries() + 1;
        long pause = plan.restarts().pauseNanos(failures, new SplittableRandom(nowNanos).nextDouble());
        boolean again = cause.remedy() != Failure.Remedy.NONE
                && plan.restarts().allows(failures, nowNanos - history.sinceNanos(), pause);
        if (!again) {
            List<TrainEffect> end = List.of(tell, dispose, new TrainEffect.GiveUp(cause));
            return new Step<>(new TrainState.Failed(history, cause), end);
        }
        return Step.of(new TrainState.Pausing(history.retried(), nowNanos + pause), tell, dispose);
    }

    /** False if nothing shows that the loop expects a second attempt. */
    private boolean mayRunAgain(History history) {
        return history.committed() > 0
                || plan.group() == Plan.Group.ELASTIC
                || plan.restarts().times() > 0;
    }
}

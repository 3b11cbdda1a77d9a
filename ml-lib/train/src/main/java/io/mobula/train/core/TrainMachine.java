package io.mobula.train.core;

import io.mobula.api.spi.rule.Step;
import io.mobula.api.spi.rule.Transitions;
import io.mobula.train.core.TrainState.History;
import java.util.Collections;
import java.util.Map;
import java.util.Set;

/**
 * The state machine of a training run: it turns a state and an event into the next state and the effects to carry out.
 *
 * @param plan the limits of the run
 */
public record TrainMachine(Plan plan) {
    static final Transitions<Class<? extends TrainState>> MOVES = new Transitions<>(
            "A training run",
            TrainState.Placing.class,
            Map.of(
                    TrainState.Placing.class,
                            Set.of(TrainState.Starting.class, TrainState.Pausing.class, TrainState.Failed.class),
                    TrainState.Starting.class,
                            Set.of(TrainState.Running.class, TrainState.Pausing.class, TrainState.Failed.class),
                    TrainState.Running.class,
                            Set.of(
                                    TrainState.Stopping.class,
                                    TrainState.Resizing.class,
                                    TrainState.Pausing.class,
                                    TrainState.Done.class,
                                    TrainState.Failed.class),
                    TrainState.Stopping.class, Set.of(TrainState.Pausing.class, TrainState.Failed.class),
                    TrainState.Resizing.class, Set.of(TrainState.Placing.class),
                    TrainState.Pausing.class, Set.of(TrainState.Placing.class)));

    /**
     * The first state of a run.
     *
     * @param committed the last step that an earlier run with this name has committed; 0 for none
     */
    public Step<TrainState, TrainEffect> begin(long committed, long nowNanos) {
        var history = new History(1, committed, nowNanos, new TrainState.Ends(0, 0, 0));
        return Step.of(new TrainState.Placing(history), new TrainEffect.ReserveGroup(1));
    }

    public Step<TrainState, TrainEffect> next(TrainState state, TrainEvent event, long nowNanos) {
        Step<TrainState, TrainEffect> step = decided(state, event, nowNanos);
        var _ = Transitions.follow(MOVES, state, step.state(), plan);
        return step;
    }

    private Step<TrainState, TrainEffect> decided(TrainState state, TrainEvent event, long nowNanos) {
        if (event instanceof TrainEvent.OfAttempt of
                && of.attempt() != state.history().attempt()) return Step.of(state);
        return switch (state) {
            case TrainState.Placing placing -> placing(placing, event, nowNanos);
            case TrainState.Starting starting -> new StartingRules(plan).next(starting, event, nowNanos);
            case TrainState.Running running -> new RunningRules(plan).next(running, event, nowNanos);
            case TrainState.Stopping stopping -> new StoppingRules(plan).next(stopping, event, nowNanos);
            case TrainState.Resizing resizing -> new ResizingRules(plan).next(resizing, event, nowNanos);
            case TrainState.Pausing pausing -> pausing(pausing, event, nowNanos);
            case TrainState.Done done -> Step.of(done);
            case TrainState.Failed failed -> Step.of(failed);
        };
    }

    private Step<TrainState, TrainEffect> placing(TrainState.Placing placing, TrainEvent event, long nowNanos) {
        return switch (event) {
            case TrainEvent.GroupReserved(int attempt, int ranks) ->
                Step.of(
                        new TrainState.Starting(placing.history(), ranks, Collections.emptySortedMap(), nowNanos),
                        new TrainEffect.StartWorkers(attempt));
            case TrainEvent.GroupRefused(int _, Failure failure) ->
                new StoppingRules(plan).conclude(placing.history(), failure, nowNanos);
            case TrainEvent.Tick _, TrainEvent.OfAttempt _ -> Step.of(placing);
        };
    }

    private static Step<TrainState, TrainEffect> pausing(TrainState.Pausing pausing, TrainEvent event, long nowNanos) {
        if (event instanceof TrainEvent.Committed(int _, long step)) {
            return Step.of(new TrainState.Pausing(pausing.history().committed(step), pausing.untilNanos()));
        }
        boolean over = event instanceof TrainEvent.Tick && nowNanos - pausing.untilNanos() >= 0;
        if (!over) return Step.of(pausing);
        History next = pausing.history().nextAttempt();
        return Step.of(new TrainState.Placing(next), new TrainEffect.ReserveGroup(next.attempt()));
    }
}

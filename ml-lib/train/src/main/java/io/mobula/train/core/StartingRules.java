package io.mobula.train.core;

import io.mobula.api.spi.rule.Step;
import io.mobula.train.core.TrainState.History;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides while the workers of an attempt start. */
record StartingRules(Plan plan) {
    Step<TrainState, TrainEffect> next(TrainState.Starting state, TrainEvent event, long nowNanos) {
        return switch (event) {
            case TrainEvent.WorkerReady(int _, int rank, String node) -> ready(state, rank, node);
            case TrainEvent.WorkerFailed(int _, int _, Failure failure) -> fail(state, failure, nowNanos);
            case TrainEvent.Tick _ -> isLate(state, nowNanos) ? fail(state, late(state), nowNanos) : Step.of(state);
            case TrainEvent.OfAttempt _ -> Step.of(state);
        };
    }

    private Step<TrainState, TrainEffect> ready(TrainState.Starting state, int rank, String node) {
        SortedMap<Integer, String> nodes = new TreeMap<>(state.nodes());
        nodes.put(rank, node);
        if (nodes.size() < state.ranks())
            return Step.of(new TrainState.Starting(state.history(), state.ranks(), nodes, state.sinceNanos()));
        History history = state.history();
        List<String> names = new ArrayList<>();
        nodes.forEach((each, where) -> names.add(Ranks.name(each, where)));
        return Step.of(
                new TrainState.Running(
                        history,
                        List.copyOf(names),
                        history.committed(),
                        RunningRules.NOBODY,
                        Collections.emptySortedSet(),
                        Optional.empty()),
                new TrainEffect.RunLoops(history.attempt(), history.committed()));
    }

    /** Stops an attempt that failed while it was starting. No training loop runs yet, so it waits for no rank. */
    private Step<TrainState, TrainEffect> fail(TrainState.Starting state, Failure failure, long nowNanos) {
        return new StoppingRules(plan).stop(state.history(), failure, Collections.emptySortedSet(), nowNanos);
    }

    private boolean isLate(TrainState.Starting state, long nowNanos) {
        return nowNanos - state.sinceNanos() >= plan.limits().startNanos();
    }

    private Failure late(TrainState.Starting state) {
        var missing = Ranks.all(state.ranks());
        missing.removeAll(state.nodes().keySet());
        return Failure.late(Ranks.list(missing) + " did not start within "
                + Ranks.seconds(plan.limits().startNanos()));
    }
}

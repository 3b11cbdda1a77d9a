package io.mobula.train.core;

import io.mobula.api.spi.rule.Step;
import io.mobula.train.core.TrainEvent.Content;
import io.mobula.train.core.TrainState.History;
import io.mobula.train.core.TrainState.Phase;
import io.mobula.train.core.TrainState.ReportBarrier;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;

/**
 * Decides while the loops of an attempt run. Each report is a barrier: no rank continues before all have reported the
 * step.
 */
record RunningRules(Plan plan) {
    static final ReportBarrier NOBODY =
            new ReportBarrier(Collections.emptySortedSet(), Collections.emptySortedSet(), 0, Phase.RANKS);

    Step<TrainState, TrainEffect> next(TrainState.Running state, TrainEvent event, long nowNanos) {
        return switch (event) {
            case TrainEvent.Reported reported -> reported(state, reported, nowNanos);
            case TrainEvent.Committed(int _, long step) -> committed(state, step, nowNanos);
            case TrainEvent.CommitFailed(int _, long step, Failure failure) ->
                isCommitting(state, step) ? fail(state, failure, nowNanos) : Step.of(state);
            case TrainEvent.WorkerEnded(int _, int rank) -> ended(state, rank, nowNanos);
            case TrainEvent.WorkerFailed(int _, int rank, Failure failure) -> {
                SortedSet<Integer> live = Ranks.without(live(state), Set.of(rank));
                yield new StoppingRules(plan).stop(state.history(), failure, live, nowNanos);
            }
            case TrainEvent.CallsUneven(int _, String text) -> fail(state, Failure.programError(text), nowNanos);
            case TrainEvent.ResizeWanted(int _, String reason) -> Step.of(state.withResize(reason));
            case TrainEvent.Tick _ -> isLate(state, nowNanos) ? fail(state, late(state), nowNanos) : Step.of(state);
            case TrainEvent.GroupReserved _, TrainEvent.GroupRefused _, TrainEvent.WorkerReady _ -> Step.of(state);
        };
    }

    private Step<TrainState, TrainEffect> reported(
            TrainState.Running state, TrainEvent.Reported report, long nowNanos) {
        long due = state.released() + 1;
        if (report.step() != due) {
            return fail(
                    state,
                    Failure.programError(state.names().get(report.rank()) + " reached report " + report.step()
                            + " while report " + due + " was expected"),
                    nowNanos);
        }
        if (!state.ended().isEmpty()) return fail(state, uneven(state, report.rank()), nowNanos);
        ReportBarrier before = state.barrier();
        if (before.arrived().contains(report.rank())) return Step.of(state);
        SortedSet<Integer> arrived = Ranks.with(before.arrived(), report.rank());
        SortedSet<Integer> withCheckpoint = report.content() == Content.CHECKPOINT
                ? Ranks.with(before.withCheckpoint(), report.rank())
                : before.withCheckpoint();
        long since = before.arrived().isEmpty() ? nowNanos : before.sinceNanos();
        if (arrived.size() < state.names().size())
            return Step.of(state.withBarrier(new ReportBarrier(arrived, withCheckpoint, since, Phase.RANKS)));
        return complete(state, new ReportBarrier(arrived, withCheckpoint, since, Phase.COMMIT), nowNanos);
    }

    private Step<TrainState, TrainEffect> complete(TrainState.Running state, ReportBarrier barrier, long nowNanos) {
        long step = state.released() + 1;
        int attempt = state.history().attempt();
        if (barrier.withCheckpoint().isEmpty()) return released(state, state.history(), step);
        SortedSet<Integer> silent = Ranks.without(barrier.arrived(), barrier.withCheckpoint());
        if (plan.checkpointRanks() == Plan.CheckpointRanks.EVERY_RANK && !silent.isEmpty()) {
            return fail(
                    state,
                    Failure.programError("report " + step + " has a checkpoint of "
                            + Ranks.list(barrier.withCheckpoint(), state.names()) + " but none of "
                            + Ranks.list(silent, state.names()) + ": with perRank() every rank must give one"),
                    nowNanos);
        }
        return Step.of(state.withBarrier(barrier), new TrainEffect.CommitCheckpoint(attempt, step));
    }

    private Step<TrainState, TrainEffect> committed(TrainState.Running state, long step, long nowNanos) {
        if (!isCommitting(state, step)) return Step.of(state);
        History history = state.history().committed(step);
        if (state.resize().isEmpty()) return released(state, history, step);
        return Step.of(
                new TrainState.Resizing(history, live(state), nowNanos),
                new TrainEffect.DismissRanks(
                        history.attempt(), step, state.resize().get()));
    }

    private static Step<TrainState, TrainEffect> released(TrainState.Running state, History history, long step) {
        return Step.of(
                new TrainState.Running(history, state.names(), step, NOBODY, state.ended(), state.resize()),
                new TrainEffect.ReleaseRanks(history.attempt(), step));
    }

    private static boolean isCommitting(TrainState.Running state, long step) {
        return state.barrier().phase() == Phase.COMMIT && step == state.released() + 1;
    }

    private Step<TrainState, TrainEffect> ended(TrainState.Running state, int rank, long nowNanos) {
        TrainState.Running next = state.withEnded(rank);
        if (!state.barrier().arrived().isEmpty()) {
            return fail(next, uneven(next, state.barrier().arrived().first()), nowNanos);
        }
        if (next.ended().size() < state.names().size()) return Step.of(next);
        return Step.of(
                new TrainState.Done(state.history()),
                new TrainEffect.Finish(),
                new TrainEffect.Dispose(state.history().attempt()));
    }

    private Failure uneven(TrainState.Running state, int waiting) {
        return Failure.programError(
                Ranks.list(state.ended(), state.names()) + " ended after report " + state.released() + ", but "
                        + state.names().get(waiting) + " reached report " + (state.released() + 1)
                        + ". All ranks must report the same number of times: make sure that each runs the same number of"
                        + " rounds, even if its share of the data is smaller");
    }

    private boolean isLate(TrainState.Running state, long nowNanos) {
        ReportBarrier barrier = state.barrier();
        return barrier.phase() == Phase.RANKS
                && !barrier.arrived().isEmpty()
                && nowNanos - barrier.sinceNanos() >= plan.limits().reportNanos();
    }

    private Failure late(TrainState.Running state) {
        SortedSet<Integer> arrived = state.barrier().arrived();
        SortedSet<Integer> missing = Ranks.without(Ranks.all(state.names().size()), arrived);
        return Failure.late(Ranks.list(missing, state.names()) + " did not arrive at report " + (state.released() + 1)
                + " within " + Ranks.seconds(plan.limits().reportNanos()) + "; " + Ranks.list(arrived, state.names())
                + " did");
    }

    private SortedSet<Integer> live(TrainState.Running state) {
        return Ranks.without(Ranks.all(state.names().size()), state.ended());
    }

    private Step<TrainState, TrainEffect> fail(TrainState.Running state, Failure failure, long nowNanos) {
        return new StoppingRules(plan).stop(state.history(), failure, live(state), nowNanos);
    }
}

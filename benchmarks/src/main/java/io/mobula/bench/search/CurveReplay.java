package io.mobula.bench.search;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.bench.search.CurveTable.Network;
import io.mobula.tune.Observation;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.tune.SearchContext;
import io.mobula.tune.Searcher;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.core.Effect;
import io.mobula.tune.core.Ending;
import io.mobula.tune.core.Event;
import io.mobula.tune.core.Limits;
import io.mobula.tune.core.Phase;
import io.mobula.tune.core.SweepCore;
import io.mobula.tune.core.SweepRules;
import io.mobula.tune.core.SweepState;
import io.mobula.tune.core.TrialState;
import io.mobula.tune.core.Trials;
import io.mobula.tune.schedule.SchedulerPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;

/** Runs the decisions of one sweep on a {@link CurveTable}, with two workers and a simulated clock. An epoch takes a second, give or take 10 %. */
final class CurveReplay {
    private static final int WORKERS = 2;

    /** @param untilGoal the epochs until a finished trial was good; empty if none was */
    record Outcome(OptionalInt untilGoal, int epochs) {}

    private record Epoch(long endNanos, int trial) {}

    private final CurveTable table;
    private final Random random;
    private final Optional<Searcher<Network>> searcher;
    private final List<Network> configs = new ArrayList<>();
    /** The row of the table for each trial. */
    private final List<Integer> rows = new ArrayList<>();

    private final PriorityQueue<Epoch> running = new PriorityQueue<>(Comparator.comparingLong(Epoch::endNanos));
    private SweepState state;
    private Trials told = Trials.NONE;
    private long nowNanos;

    /** @param search empty for the rows of the table in the order of this seed */
    CurveReplay(CurveTable table, Scheduler scheduler, Optional<Search> search, long seed) {
        this.table = table;
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.searcher = search.map(it -> it.begin(new SearchContext<>(CurveTable.SPACE, seed, _ -> true)));
        if (search.isEmpty()) rows.addAll(table.order((int) seed));
        var policy = new SchedulerPolicy<>(scheduler, CurveTable.SPACE, seed, configs::get, _ -> true);
        var limits = new Limits(OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty(), 0, 0);
        this.state =
                SweepState.initial(new SweepRules(table.size(), WORKERS, policy, RetryRule.NONE, limits), rows.size());
    }

    Outcome run() {
        double goal = table.goal();
        OptionalInt untilGoal = OptionalInt.empty();
        int epochs = 0;
        apply(new Event.Opened(0));
        while (state.finished().isEmpty()) {
            while (state.needsTrial()) addTrial(searcher.orElseThrow());
            Epoch next = running.remove();
            nowNanos = next.endNanos();
            TrialState trial = state.trials().get(next.trial());
            int epoch = trial.scores().size() + 1;
            double accuracy = table.accuracy(rows.get(next.trial()), epoch);
            epochs++;
            apply(new Event.TrialReported(next.trial(), trial.run(), epoch, accuracy, true, nowNanos));
            if (epoch < CurveTable.EPOCHS) continue;
            if (accuracy >= goal && untilGoal.isEmpty()) untilGoal = OptionalInt.of(epochs);
            running.removeIf(extra -> extra.trial() == next.trial());
            apply(new Event.TrialEnded(next.trial(), trial.run(), nowNanos));
        }
        return new Outcome(untilGoal, epochs);
    }

    private void addTrial(Searcher<Network> search) {
        for (int trial : state.trials().changedSince(told)) search.tell(observe(trial));
        told = state.trials();
        Network config = search.ask(rows.size()).orElseThrow();
        configs.add(config);
        rows.add(table.nearest(config));
        search.tell(observe(rows.size() - 1));
        apply(new Event.TrialsAdded(1, nowNanos));
    }

    private Observation<Network> observe(int number) {
        TrialState trial = state.trials().getOrFresh(number);
        TrialStatus status = switch (trial.phase()) {
            case Phase.Ended ended -> ended.ending() == Ending.COMPLETED ? TrialStatus.COMPLETED : TrialStatus.STOPPED;
            case Phase.AtRung _, Phase.Ready _ -> TrialStatus.PAUSED;
            default -> TrialStatus.RUNNING;
        };
        List<Double> curve = trial.scores().toList();
        List<Double> last = curve.subList(Math.max(0, curve.size() - 1), curve.size());
        return new Observation<>(number, configs.get(number), status, last, curve);
    }

    private void apply(Event event) {
        var step = SweepCore.next(state, event);
        state = step.state();
        for (Effect effect : step.effects()) {
            if (effect instanceof Effect.StartTrial start) beginEpoch(start.trial());
            else if (effect instanceof Effect.ContinueTrial next) beginEpoch(next.trial());
        }
    }

    private void beginEpoch(int trial) {
        running.add(new Epoch(nowNanos + random.nextLong(900_000_000, 1_100_000_000), trial));
    }
}

package io.mobula.tune.exec;

import io.mobula.run.progress.PlainValues;
import io.mobula.run.progress.ProgressModel;
import io.mobula.run.progress.ProgressSource;
import io.mobula.run.progress.Series;
import io.mobula.run.view.Words;
import io.mobula.tune.Result;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.core.Phase;
import io.mobula.tune.core.SweepState;
import io.mobula.tune.core.Tally;
import io.mobula.tune.core.TrialState;
import io.mobula.tune.core.Trials;
import io.mobula.tune.export.PlainResults;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.progress.SweepUpdate;
import io.mobula.tune.rank.Contender;
import io.mobula.tune.rank.TrialOrder;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.SweepDefinition;
import io.mobula.tune.state.TrialRecords;
import io.mobula.workflow.StepContext;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes a running sweep for its progress log. It compares the immutable states of the sweep, so the sweep's thread
 * does no work for it.
 */
public final class SweepRecording<C, M> implements ProgressSource<SweepUpdate> {
    /** Of the trials with higher numbers, only those are recorded that end better than all before them. */
    public static final int MOST_TRIALS = 20_000;

    /** If more reports are new in one call, the curves get an even selection of them. */
    private static final int MOST_REPORTS_AT_ONCE = 100_000;

    private static final int MOST_REPORTS_OF_TRIAL_AT_ONCE = 1_000;

    private final SweepSetup<C, M> setup;
    private final TrialRecords<C, M> records;
    private final String parent = StepContext.find().map(StepContext::run).orElse("");
    private final Map<TrialStatus, Long> counts = new EnumMap<>(TrialStatus.class);
    private String objective = "";

    /** Null before the first call. */
    private @Nullable Trials recorded;

    private SweepUpdate.@Nullable Totals totals;
    private Optional<Contender> best = Optional.empty();
    private int planned;
    private int starting;
    private boolean failureRecorded;

    public SweepRecording(SweepSetup<C, M> setup, TrialRecords<C, M> records) {
        this.setup = setup;
        this.records = records;
    }

    @Override
    public String name() {
        return setup.name();
    }

    @Override
    public ProgressModel<SweepUpdate> newModel() {
        return new SweepProgress();
    }

    @Override
    public List<SweepUpdate> changes() {
        SweepState state = records.state();
        List<SweepUpdate> updates = new ArrayList<>();
        if (recorded == null) {
            objective = setup.options().objective.name();
            updates.add(describe(state));
            recorded = Trials.NONE;
        }
        counts.merge(TrialStatus.WAITING, (long) state.planned() - planned, Long::sum);
        planned = state.planned();
        List<Integer> changed = state.trials().changedSince(recorded);
        int mostReports =
                Math.clamp(MOST_REPORTS_AT_ONCE / Math.max(1, changed.size()), 4, MOST_REPORTS_OF_TRIAL_AT_ONCE);
        for (int trial : changed) {
            TrialState before = recorded.getOrFresh(trial);
            TrialState now = state.trials().get(trial);
            count(before.phase(), -1);
            count(now.phase(), 1);
            boolean isBest = endsBest(records.contender(trial, now));
            if (trial < MOST_TRIALS) updates.add(change(trial, before.scores().size(), now, mostReports));
            else if (isBest) updates.add(change(trial, 0, now, mostReports));
        }
        recorded = state.trials();
        firstFailure().ifPresent(updates::add);
        SweepUpdate.Totals next = totals(state);
        if (!next.equals(totals)) updates.add(next);
        totals = next;
        return updates;
    }

    private void count(Phase phase, int change) {
        counts.merge(TrialRecords.status(phase), (long) change, Long::sum);
        if (phase instanceof Phase.Starting) starting += change;
    }

    private boolean endsBest(Contender trial) {
        if (!trial.status().hasEnded() || !trial.counts()) return false;
        if (best.isPresent()
                && TrialOrder.numbers(List.of(best.get(), trial), 1).getFirst() != trial.number()) return false;
        best = Optional.of(trial);
        return true;
    }

    /** @param known the number of the trial's reports that are already recorded */
    private SweepUpdate change(int trial, int known, TrialState state, int mostReports) {
        Result<C, M> result = records.result(trial, state);
        int made = state.scores().size();
        Map<String, Series> points = new LinkedHashMap<>();
        int stride = Math.max(1, Math.ceilDiv(made - known, mostReports));
        for (int iteration = known + 1 + Math.floorMod(made - known - 1, stride);
                iteration <= made;
                iteration += stride) {
            double value = setup.options().objective.signed(state.scores().at(iteration));
            PlainResults.addPoints(
                    points,
                    iteration,
                    objective,
                    value,
                    PlainValues.metrics(result.reports().get(iteration - 1)));
        }
        return new SweepUpdate.TrialChanged(PlainResults.row(trial, result, made), points);
    }

    private Optional<SweepUpdate> firstFailure() {
        if (failureRecorded) return Optional.empty();
        return records.firstFailure().map(failure -> {
            failureRecorded = true;
            Result<C, M> result = records.result(failure.trial());
            return new SweepUpdate.FirstFailure(
                    result.id(),
                    PlainValues.message(
                            result.cause().isEmpty() ? result.status().word() : result.cause()),
                    failure.error().map(PlainValues::stack).orElse(""));
        });
    }

    private SweepUpdate.Totals totals(SweepState state) {
        Map<String, Long> byStatus = new LinkedHashMap<>();
        counts.forEach((status, count) -> {
            if (count > 0) byStatus.put(status.name(), count);
        });
        Tally tally = state.tally();
        long queued = Objects.requireNonNull(counts.get(TrialStatus.WAITING)) - starting + tally.ready();
        List<String> waits = new ArrayList<>();
        if (starting > 0) waits.add(waiting(starting) + " for a node with " + resources());
        if (queued > 0 && state.isPaused()) waits.add(waiting(queued) + " for the end of the pause");
        else if (queued > 0 && setup.options().isAsked) waits.add(waiting(queued) + " for a program that asks");
        else if (queued > 0)
            waits.add(waiting(queued) + " for a turn; the limit is " + state.concurrency() + " at a time");
        if (tally.atRung() > 0) waits.add(waiting(tally.atRung()) + " for the scheduler's next comparison");
        if (tally.retrying() > 0) waits.add(waiting(tally.retrying()) + " for a retry");
        return new SweepUpdate.Totals(byStatus, tally.ended(), state.reports(), waits);
    }

    private static String waiting(long trials) {
        return Words.count(trials, "trial waits", "trials wait");
    }

    private String resources() {
        return PlainValues.resources(setup.options().resources);
    }

    private SweepUpdate.Setup describe(SweepState state) {
        Options<C, M> options = setup.options();
        Map<String, Object> texts = new LinkedHashMap<>();
        SweepDefinition.of(options).forEach((name, text) -> texts.put(name, PlainValues.message(text)));
        texts.remove("objective");
        texts.put("resources", resources());
        return new SweepUpdate.Setup(
                PlainValues.message(setup.name()),
                objective,
                options.objective.maximizes(),
                state.rules().trials(),
                options.access.logScaled(options.space),
                texts,
                options.detached ? "" : parent);
    }
}

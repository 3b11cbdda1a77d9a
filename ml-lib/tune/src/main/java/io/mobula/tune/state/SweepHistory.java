package io.mobula.tune.state;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.RunData;
import io.mobula.run.log.Values;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.SweepException;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.rank.Scorer;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Proposals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log of a saved sweep, and throws {@code SWEEP_CHANGED} if it does not fit this program's options.
 *
 * <p>Thread safety: one thread at a time.
 */
public final class SweepHistory<C, M> {
    /** Precedes the number of a trial in the name of its checkpoint's slot. */
    static final String CHECKPOINT = "checkpoint/";

    /** The slot with the {@linkplain SweepDefinition#limits limits} of the last start, if one of them has ended it. */
    static final String REACHED_LIMITS = "reached-limits";

    /** The relative difference that two JVMs may have when they compute the same metric. */
    private static final double TOLERANCE = 1e-9;

    public final String name;
    public final RunData data;
    public final Values values;
    final Map<String, String> definition;
    private final Options<C, M> options;
    private final Scorer<M> objective;
    private final List<SavedTrial<M>> started = new ArrayList<>();
    private int trials;
    private Duration elapsed = Duration.ZERO;
    private long entriesRead;

    /** The space of the last start, which may have fewer choices than that of this program. */
    private SearchSpace<C> space;

    private final Map<Integer, C> configs = new HashMap<>();
    /** The result of {@link Search#configs} for the last start; empty until it is needed. */
    private List<C> computed = List.of();
    /** Whether each trial has the configuration that {@link Search#configs} gives it in this program's space. */
    private boolean allComputed = true;

    public SweepHistory(String name, RunData data, Options<C, M> options) {
        this.name = name;
        this.data = data;
        this.values = new Values(data.storage(), options.access.classes(options.space));
        this.definition = SweepDefinition.of(options);
        this.options = options;
        this.space = options.space;
        this.objective = options.objective;
    }

    /** Reads the entries that are new. */
    public void refresh() {
        var _ = data.read(entriesRead, SweepEntry.class, entry -> {
            switch (entry) {
                case SweepEntry.Begun begun -> add(begun);
                case SweepEntry.Progressed progressed -> add(progressed);
                case SweepEntry.Configured configured -> add(configured);
                case SweepEntry.Retried(List<Integer> again) ->
                    again.forEach(trial -> started.get(trial).startOver());
            }
            entriesRead++;
        });
    }

    /** The number of trials that the sweep was last given; 0 before its first entry. */
    public int trials() {
        return trials;
    }

    /** The trials that were ever started, by number. */
    public List<SavedTrial<M>> started() {
        return started;
    }

    /** The configuration of a trial that has started. */
    public C config(int trial) {
        return Objects.requireNonNull(configs.get(trial));
    }

    public Proposals.Saved<C> savedConfigs() {
        return new Proposals.Saved<>(
                IntStream.range(0, started.size()).mapToObj(this::config).toList(), allComputed);
    }

    /** Chooses the configurations with which this program would continue. */
    public Proposals<C, M> proposals() {
        var proposals = new Proposals<>(options, allFailed() ? Proposals.Saved.none() : savedConfigs());
        if (proposals.wanted() < started.size() && !allFailed())
            throw changed(
                    "has already started " + started.size() + " trials, but this program asks for " + proposals.wanted()
                            + " in all",
                    null);
        return proposals;
    }

    Duration elapsed() {
        return elapsed;
    }

    boolean allFailed() {
        return !started.isEmpty()
                && (started.size() == trials || options.choosesOnDemand())
                && started.stream().allMatch(trial -> trial.last.status().isFailure());
    }

    /** Whether all trials have finished, or a limit has ended the sweep and this program sets the same limits. */
    public boolean isComplete() {
        return allFinished()
                || data.get(REACHED_LIMITS, RunData.OneValue.class)
                        .filter(slot -> SweepDefinition.limits(options).equals(values.load(slot.value())))
                        .isPresent();
    }

    private boolean allFinished() {
        return started.size() == trials
                && !allFailed()
                && started.stream()
                        .map(trial -> trial.last.status())
                        .allMatch(status -> status.hasEnded() && status != TrialStatus.CANCELLED);
    }

    /** The numbers of the trials that have failed. */
    public List<Integer> failed() {
        return IntStream.range(0, started.size())
                .filter(trial -> started.get(trial).last.status().isFailure())
                .boxed()
                .toList();
    }

    /** The failed trials that this program runs again. */
    public List<Integer> toRetry() {
        return options.retryFailed ? failed() : List.of();
    }

    /** The numbers of the trials that have a saved checkpoint. */
    public List<Integer> checkpointed() {
        return data.slots(CHECKPOINT).stream().map(Integer::valueOf).toList();
    }

    public Map<Integer, Checkpoint> loadCheckpoints() {
        Map<Integer, Checkpoint> all = new HashMap<>();
        for (int trial : checkpointed())
            data.get(CHECKPOINT + trial, RunData.Checkpoint.class)
                    .ifPresent(slot -> all.put(
                            trial,
                            new Checkpoint((int) slot.iteration(), Objects.requireNonNull(values.load(slot.value())))));
        return all;
    }

    private void add(SweepEntry.Begun begun) {
        Map<String, String> saved = new LinkedHashMap<>(begun.definition());
        saved.putIfAbsent(SweepDefinition.REPEATS, "1");
        Optional<SearchSpace<C>> earlier =
                options.access.earlier(options.space, Objects.requireNonNull(saved.get(SweepDefinition.SPACE)));
        if (earlier.isPresent()) saved.remove(SweepDefinition.SPACE);
        saved.forEach((option, text) -> {
            String present = definition.getOrDefault(option, "1");
            if (!text.equals(present))
                throw changed("was saved with the " + option + " " + text + ", but this program has " + present, null);
        });
        space = earlier.orElseThrow();
        computed = List.of();
        trials = begun.trials();
        started.forEach(SavedTrial::reopen);
        if (!begun.afresh()) return;
        started.clear();
        configs.clear();
        allComputed = true;
        elapsed = Duration.ZERO;
    }

    private void add(SweepEntry.Configured entry) {
        allComputed = false;
        entry.configs()
                .forEach((trial, config) -> configs.put(trial, options.access.fromValues(space, config.values())));
    }

    private C compute(int trial) {
        if (computed.isEmpty()) computed = options.search.configs(space, OptionalInt.of(trials), options.seed);
        allComputed &= space.equals(options.space);
        return computed.get(trial);
    }

    private void add(SweepEntry.Progressed entry) {
        // Loading may fail. It comes first, so that the entry can then be read again.
        List<List<M>> metrics = entry.changes().stream()
                .map(change -> change.reports().stream().map(this::metrics).toList())
                .toList();
        elapsed = entry.elapsed();
        for (int i = 0; i < metrics.size(); i++) {
            SweepEntry.Change change = entry.changes().get(i);
            if (change.trial() == started.size()) started.add(new SavedTrial<>(change));
            configs.computeIfAbsent(change.trial(), this::compute);
            SavedTrial<M> trial = started.get(change.trial());
            trial.last = change;
            trial.savedStatus = change.status();
            trial.reports.addAll(metrics.get(i));
            change.reports().forEach(report -> trial.scores.add(report.score()));
        }
    }

    @SuppressWarnings("unchecked") // the objective fails for metrics of another type
    private M metrics(SweepEntry.Report report) {
        M metrics = (M) Objects.requireNonNull(values.load(report.metrics()));
        double score;
        try {
            score = objective.score(metrics);
        } catch (Exception e) {
            throw changed("was saved with another metric: this program's metric fails for the report " + metrics, e);
        }
        if (Math.abs(score - report.score()) <= TOLERANCE * Math.abs(report.score())) return metrics;
        throw changed(
                "was saved with another metric: the report %s had the value %s, and has %s in this program"
                        .formatted(metrics, objective.signed(report.score()), objective.signed(score)),
                null);
    }

    private SweepException changed(String difference, @Nullable Throwable cause) {
        return options.access.exception(
                SweepException.Code.SWEEP_CHANGED,
                name,
                PrintableText.of(difference)
                        + ". Undo the change, use another name, or start over after `mobula runs delete " + data.id()
                        + "`",
                cause);
    }
}

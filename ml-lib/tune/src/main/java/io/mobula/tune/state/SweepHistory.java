package io.mobula.tune.state;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.RunData;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Values;
import io.mobula.run.reads.SavedWork;
import io.mobula.run.reads.WorkFiles;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.SweepException;
import io.mobula.tune.rank.Scorer;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Parameter;
import io.mobula.tune.setup.Proposals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Reads the log of a saved sweep, and throws {@code SWEEP_CHANGED} if it does not fit this program's options.
 *
 * <p>Thread safety: one thread at a time.
 */
public final class SweepHistory<C, M> {
    /** Precedes the number of a trial in the name of its checkpoint's slot. */
    static final String CHECKPOINT = "checkpoint/";

    /** Precedes the number of a {@linkplain #work work} in the name of the slot with its {@link WorkFiles}. */
    static final String FILES = "reads/";
    /** The slot with the {@linkplain SweepDefinition#limits limits} of the last start, if one of them has ended it. */
    static final String REACHED_LIMITS = "reached-limits";

    /** The slot that says why the last start has given up, if it has. */
    static final String GIVEN_UP = "given-up";

    /** The relative difference that two JVMs may have when they compute the same metric. */
    private static final double TOLERANCE = 1e-9;

    public final String name;
    public final RunData data;
    public final Values values;
    final Map<String, String> definition;
    final Options<C, M> options;
    private final Scorer<M> objective;
    private final List<SavedTrial<M>> started = new ArrayList<>();
    private int trials;
    private Duration elapsed = Duration.ZERO;
    private long entriesRead;

    /** The space of the last start, which may have fewer choices than that of this program. */
    private SearchSpace<C> space;

    private final Map<Integer, C> configs = new HashMap<>();
    private final NavigableMap<Integer, C> added = new TreeMap<>();
    private final Map<Integer, List<Parameter>> parameters = new HashMap<>();
    /** The result of {@link Search#configs} for the last start; empty until it is needed. */
    private List<C> computed = List.of();
    /** Whether each trial has the configuration that {@link Search#configs} gives it in this program's space. */
    private boolean allComputed = true;

    /** The stored values of the configurations, which may belong to a space that this program does not have. */
    final Map<Integer, SweepEntry.Config> storedConfigs = new HashMap<>();
    /** The saved text of each option that differs from this program's. If there are any, no configuration is known. */
    final Map<String, String> otherOptions = new LinkedHashMap<>();

    /** The number of starts. */
    int starts;

    /** The repeats of the last start. */
    int repeats = 1;
    /** Whether a trial has continued from the checkpoint of another. */
    boolean hasCopies;

    /** The fingerprint of each start that a program has made. A detached sweep continues the last one. */
    final List<StoredFingerprint> works = new ArrayList<>();

    private final Set<SavedTrial<M>> withUnloaded = new LinkedHashSet<>();
    /** The trials before the last start afresh, until a trial changes. */
    private List<SavedTrial<M>> discarded = List.of();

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
        read();
        Optional<String> difference = otherSettings().or(this::otherMetric);
        if (difference.isPresent())
            throw changed(
                    difference.get(),
                    "Undo the change, use another name, or start over after `mobula runs delete " + data.id() + "`");
    }

    /** Like {@link #refresh}, but accepts other options, and loads no report. */
    public void read() {
        var _ = data.read(entriesRead, SweepEntry.class, entry -> {
            switch (entry) {
                case SweepEntry.Begun begun -> add(begun);
                case SweepEntry.Progressed progressed -> add(progressed);
                case SweepEntry.Configured configured -> add(configured);
                case SweepEntry.Reused reused -> add(reused);
                case SweepEntry.Retried(List<Integer> again) -> again.forEach(this::startOver);
                case SweepEntry.Added config -> add(config);
                case SweepEntry.Suggested suggested -> add(suggested);
            }
            entriesRead++;
        });
    }

    public List<Parameter> parameters(int trial) {
        return parameters.getOrDefault(trial, List.of());
    }

    /** The fingerprint of the last start's trainable; empty if no start has recorded one. */
    public Optional<SavedWork> lastWork() {
        return works.isEmpty() ? Optional.empty() : Optional.of(work(works.size() - 1));
    }

    /** @param number counts the starts that a program has made, from 0 */
    SavedWork work(int number) {
        return new SavedWork(
                works.get(number), data.get(FILES + number, WorkFiles.class).orElse(WorkFiles.NONE));
    }

    /** Names an option that differs, as the rest of a sentence about the sweep. */
    Optional<String> otherSettings() {
        return otherOptions.entrySet().stream()
                .findFirst()
                .map(saved -> "was saved with the " + saved.getKey() + " " + saved.getValue()
                        + ", but this program has " + definition.getOrDefault(saved.getKey(), "1"));
    }

    /** Loads the new reports, and describes the first one to which this program's metric gives another value. */
    @SuppressWarnings("unchecked") // the objective fails for metrics of another type
    Optional<String> otherMetric() {
        for (SavedTrial<M> trial : withUnloaded)
            while (!trial.unloaded.isEmpty()) {
                SweepEntry.Report report = trial.unloaded.getFirst();
                M metrics = (M) Objects.requireNonNull(values.load(report.metrics()));
                Optional<String> difference = otherScore(metrics, report.score());
                if (difference.isPresent()) return difference.map("was saved with another metric: "::concat);
                trial.reports.add(metrics);
                trial.unloaded.removeFirst();
            }
        withUnloaded.clear();
        return Optional.empty();
    }

    /** The number of trials that the sweep was last given; 0 before its first entry. */
    public int trials() {
        return trials;
    }

    /** The number of trials with those that the user has added. */
    public int total() {
        return trials + added.size() * repeats;
    }

    /** The trials that were ever started, by number. */
    public List<SavedTrial<M>> started() {
        return started;
    }

    /** The configuration of a trial that has started. */
    public C config(int trial) {
        if (space.isOpen()) return Parameter.config(space, parameters(trial));
        return Objects.requireNonNull(configs.get(trial));
    }

    public Proposals.Saved<C> savedConfigs() {
        return new Proposals.Saved<>(
                IntStream.range(0, started.size()).mapToObj(this::config).toList(), allComputed, added, parameters);
    }

    /** How this program continues if it repeats nothing for a change. A sweep that has given up, or whose trials have all failed, starts over. */
    public Continuation<C, M> continuation() {
        refresh();
        if (allFailed()) return Continuation.fromNothing(options);
        return new Continuation<>(proposals(savedConfigs()), false, toRetry(), new TreeMap<>());
    }

    Proposals<C, M> proposals(Proposals.Saved<C> saved) {
        var proposals = new Proposals<>(options, saved);
        int begun = Math.max(saved.configs().size(), proposals.endOfAdded()) - proposals.addedTrials();
        if (proposals.wanted() >= begun || options.samplerSetsTrials()) return proposals;
        throw changed(
                "has already started " + begun + " trials, but this program asks for " + proposals.wanted() + " in all",
                "Ask for more, use another name, or start over after `mobula runs delete " + data.id() + "`");
    }

    Duration elapsed() {
        return elapsed;
    }

    /** Says why the last start has given up, as the rest of a sentence about the sweep. */
    public Optional<String> whyGivenUp() {
        // A trial that has succeeded outweighs the slot.
        if (started.stream()
                .anyMatch(trial -> trial.isFinished() && !trial.last.status().isFailure())) return Optional.empty();
        return data.get(GIVEN_UP, RunData.OneValue.class).map(slot -> (String) values.load(slot.value()));
    }

    boolean allFailed() {
        if (whyGivenUp().isPresent()) return true;
        return !started.isEmpty()
                && (started.size() == total()
                        || (options.choosesOnDemand() && added.ceilingKey(started.size()) == null))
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
        return started.size() == total() && !allFailed() && started.stream().allMatch(SavedTrial::isFinished);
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
        starts++;
        started.forEach(SavedTrial::reopen);
        begun.fingerprint().ifPresent(this::addWork);
        if (begun.afresh()) discardAll();
        Map<String, String> saved = new LinkedHashMap<>(begun.definition());
        repeats = Integer.parseInt(saved.computeIfAbsent(SweepDefinition.REPEATS, _ -> "1"));
        Optional<SearchSpace<C>> earlier =
                options.access.earlier(options.space, Objects.requireNonNull(saved.get(SweepDefinition.SPACE)));
        if (earlier.isPresent()) saved.remove(SweepDefinition.SPACE);
        saved.forEach((option, text) -> {
            if (!text.equals(definition.getOrDefault(option, "1"))) otherOptions.put(option, text);
        });
        space = earlier.orElse(options.space);
        computed = List.of();
        trials = begun.trials();
    }

    private void addWork(StoredFingerprint fingerprint) {
        // Trials without a recorded trainable count as made by the first trainable that continues them.
        if (works.isEmpty()) for (SavedTrial<M> trial : started) if (trial.hasResults()) trial.ranWith.add(0);
        // Other code may ask for other parameters.
        if (works.isEmpty() || !works.getLast().equals(fingerprint))
            parameters.keySet().removeIf(trial -> !started.get(trial).hasResults());
        works.add(fingerprint);
    }

    private void discardAll() {
        discarded = List.copyOf(started);
        started.clear();
        withUnloaded.clear();
        configs.clear();
        storedConfigs.clear();
        added.clear();
        parameters.clear();
        otherOptions.clear();
        hasCopies = false;
        allComputed = true;
        elapsed = Duration.ZERO;
    }

    private void startOver(int trial) {
        started.get(trial).startOver();
        parameters.remove(trial);
    }

    private void add(SweepEntry.Added entry) {
        if (!otherOptions.isEmpty()) return;
        added.put(
                entry.trial(),
                entry.fixed()
                        .map(values::load)
                        .map(space.type()::cast)
                        .orElseGet(() ->
                                options.access.fromValues(space, entry.config().values())));
    }

    private void add(SweepEntry.Suggested entry) {
        if (!otherOptions.isEmpty()) return;
        var parameter = (Parameter) Objects.requireNonNull(values.load(entry.parameter()));
        parameters.merge(entry.trial(), List.of(parameter), Options::concat);
    }

    private void add(SweepEntry.Reused entry) {
        for (int trial = 0, last = Collections.max(entry.earlier().keySet()); trial <= last; trial++) {
            Integer earlier = entry.earlier().get(trial);
            started.add(earlier == null ? SavedTrial.notStarted(trial) : discarded.get(earlier));
            if (earlier == null) started.getLast().startOver();
            withUnloaded.add(started.getLast());
            if (otherOptions.isEmpty()) configs.computeIfAbsent(trial, this::compute);
        }
    }

    private void add(SweepEntry.Configured entry) {
        allComputed = false;
        storedConfigs.putAll(entry.configs());
        entry.configs().forEach((trial, config) -> {
            hasCopies |= trial < started.size() && started.get(trial).hasResults();
            if (otherOptions.isEmpty()) configs.put(trial, options.access.fromValues(space, config.values()));
        });
    }

    private C compute(int trial) {
        if (computed.isEmpty()) computed = options.search.configs(space, OptionalInt.of(trials), options.seed);
        allComputed &= space.equals(options.space);
        return computed.get(trial);
    }

    private void add(SweepEntry.Progressed entry) {
        elapsed = entry.elapsed();
        discarded = List.of();
        for (SweepEntry.Change change : entry.changes()) {
            if (change.trial() == started.size()) started.add(new SavedTrial<>(change));
            if (otherOptions.isEmpty()) configs.computeIfAbsent(change.trial(), this::compute);
            SavedTrial<M> trial = started.get(change.trial());
            trial.last = change;
            trial.savedStatus = change.status();
            change.reports().forEach(report -> trial.scores.add(report.score()));
            if (trial.unloaded.addAll(change.reports())) withUnloaded.add(trial);
            boolean isNewResult = !change.reports().isEmpty()
                    || (trial.isFinished() && trial.scores.isEmpty())
                    || change.status().isFailure();
            int work = works.size() - 1;
            if (isNewResult && work >= 0 && !trial.ranWith.contains(work)) trial.ranWith.add(work);
        }
        entry.configs().forEach((trial, config) -> started.get(trial).config = Optional.of(config));
    }

    private Optional<String> otherScore(M metrics, double saved) {
        double score;
        try {
            score = objective.score(metrics);
        } catch (Exception e) {
            return Optional.of("this program's metric fails for the report " + metrics + " with " + e);
        }
        if (Math.abs(score - saved) <= TOLERANCE * Math.abs(saved)) return Optional.empty();
        return Optional.of("the report %s had the value %s, and has %s in this program"
                .formatted(metrics, objective.signed(saved), objective.signed(score)));
    }

    /** @param difference the rest of a sentence about the sweep */
    public SweepException changed(String difference, String remedy) {
        return options.access.exception(
                SweepException.Code.SWEEP_CHANGED, name, PrintableText.of(difference) + ". " + remedy, null);
    }
}

package io.mobula.tune.state;

import io.mobula.api.Mobula;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Proposals;
import io.mobula.workflow.library.WorkFacts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the saved trials that differ from those which this program would run, and plans how to repeat them. */
public final class SweepChanges<C, M> {
    /** These options decide only which configurations are tried, and not the result of any. */
    private static final Set<String> OF_THE_SEARCH =
            Set.of(SweepDefinition.SPACE, "seed", "search", SweepDefinition.REPEATS);

    private record Work(StoredFingerprint config, int repeat) {}

    private final SweepHistory<C, M> history;
    private final Options<C, M> options;
    private final List<SavedTrial<M>> trials;
    private final ConfigFacts<C> configs;

    /** The reason for each trial that must run again. */
    private final NavigableMap<Integer, String> affected = new TreeMap<>();

    private Optional<String> otherSettings;
    /** With other settings: the configurations of this program's first trials, and the saved trial that serves each. */
    private List<C> wanted = List.of();

    private final NavigableMap<Integer, Integer> reused = new TreeMap<>();

    /** @param trainable empty to compare only the settings and the configurations */
    public SweepChanges(Mobula mobula, SweepHistory<C, M> history, Optional<WorkFacts> trainable) {
        this.history = history;
        this.options = history.options;
        this.trials = history.started();
        this.configs = new ConfigFacts<>(mobula, options);
        this.otherSettings = history.otherSettings();
        if (!history.allFailed()) trainable.ifPresent(this::compareTrainable);
        if (otherSettings.isEmpty()) compareConfigs();
        else if (!options.space.isOpen() && OF_THE_SEARCH.containsAll(history.otherOptions.keySet())) matchConfigs();
        else affectAll("the settings have changed");
        if (kept().findAny().isPresent()) compareMetric();
        if (!affected.isEmpty()) addDependents();
        reused.values().removeIf(affected::containsKey);
    }

    public boolean isEmpty() {
        return affected.isEmpty() && otherSettings.isEmpty();
    }

    /** The difference that makes it impossible to keep all trials, as the rest of a sentence about the sweep. */
    public Optional<String> otherSettings() {
        return otherSettings;
    }

    /** One line for each reason, with its trials. */
    public List<String> lines() {
        var byReason = new LinkedHashMap<String, List<String>>();
        affected.forEach((trial, reason) ->
                byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(TrialRecords.id(trial, history.trials())));
        var lines = new ArrayList<String>();
        otherSettings.ifPresent(difference -> lines.add("the sweep " + difference));
        byReason.forEach((reason, ids) -> lines.add(WorkFacts.sentence(ids) + ": " + reason));
        return lines;
    }

    /** For example {@code 2 of 8 saved trials}. */
    public String extent() {
        return affected.size() + " of " + trials.size() + " saved trials";
    }

    /** The start that runs the affected trials again. */
    public Continuation<C, M> repetition() {
        if (kept().findAny().isEmpty()) return Continuation.fromNothing(options);
        if (otherSettings.isPresent()) {
            var saved = new Proposals.Saved<>(wanted.subList(0, reused.lastKey() + 1), true);
            return new Continuation<>(history.proposals(saved), true, List.of(), reused);
        }
        List<Integer> again = Stream.concat(affected.keySet().stream(), history.toRetry().stream())
                .toList();
        return new Continuation<>(history.proposals(history.savedConfigs()), false, again, reused);
    }

    /** The trials whose results stay, as far as is known yet. */
    private IntStream kept() {
        return IntStream.range(0, trials.size())
                .filter(trial -> trials.get(trial).hasResults() && !affected.containsKey(trial))
                .filter(trial ->
                        !options.retryFailed || !trials.get(trial).last.status().isFailure());
    }

    private void affectAll(String reason) {
        for (int trial : kept().toArray()) affected.put(trial, reason);
    }

    private void affect(int trial, List<String> differences) {
        if (!differences.isEmpty()) affected.putIfAbsent(trial, WorkFacts.sentence(differences));
    }

    private void compareTrainable(WorkFacts trainable) {
        var differences = new HashMap<Integer, List<String>>();
        for (int trial : kept().toArray())
            for (int work : trials.get(trial).ranWith)
                affect(trial, differences.computeIfAbsent(work, _ -> trainable.differencesFrom(history.work(work))));
    }

    /** The text of the space is the same, but it does not show all that is within a choice. */
    private void compareConfigs() {
        if (history.allFailed()) return;
        for (int trial : kept().toArray())
            trials.get(trial)
                    .config
                    .ifPresent(saved ->
                            affect(trial, configs.of(history.config(trial)).differencesFrom(saved)));
    }

    private void compareMetric() {
        history.otherMetric().ifPresent(difference -> {
            otherSettings = otherSettings.or(() -> Optional.of(difference));
            affectAll("the metric has changed");
        });
    }

    /** Gives each trial of this program a saved one with an equal configuration, if there is one. */
    private void matchConfigs() {
        var saved = new HashMap<Work, Deque<Integer>>();
        kept().forEach(trial -> trials.get(trial)
                .config
                .ifPresent(config -> saved.computeIfAbsent(
                                new Work(config, trial % history.repeats), _ -> new ArrayDeque<>())
                        .add(trial)));
        if (!saved.isEmpty()) wanted = options.search.isAdaptive() ? stillInSpace() : fromSeed();
        for (int trial = 0; trial < wanted.size(); trial++) {
            Deque<Integer> equal = saved.get(new Work(configs.of(wanted.get(trial)), trial % options.repeats));
            if (equal != null && !equal.isEmpty()) reused.put(trial, equal.remove());
        }
        Set<Integer> matched = Set.copyOf(reused.values());
        for (int trial : kept().filter(trial -> !matched.contains(trial)).toArray()) {
            Optional<StoredFingerprint> config = trials.get(trial).config;
            boolean isReplaced = !options.search.isAdaptive() && trial < wanted.size() && !reused.containsKey(trial);
            if (isReplaced && config.isPresent())
                affect(trial, configs.of(wanted.get(trial)).differencesFrom(config.get()));
            affected.putIfAbsent(trial, "its configuration is no longer tried");
        }
        // The checkpoints that get other numbers are moved in one transaction.
        Set<Integer> checkpointed = Set.copyOf(history.checkpointed());
        reused.entrySet().stream()
                .filter(move -> !move.getKey().equals(move.getValue()) && checkpointed.contains(move.getValue()))
                .skip(SweepJournal.CHECKPOINTS_PER_WRITE)
                .forEach(move ->
                        affected.put(move.getValue(), "its number changes, and too many checkpoints would move"));
    }

    /** The configurations of a new sweep with this program's settings. */
    private List<C> fromSeed() {
        var proposals = new Proposals<>(options, Proposals.Saved.none());
        while (proposals.size() < proposals.wanted() && proposals.chooseNext()) {}
        return IntStream.range(0, proposals.size()).mapToObj(proposals::config).toList();
    }

    /** An adaptive search can learn from any configuration of its space. */
    private List<C> stillInSpace() {
        var found = new ArrayList<C>();
        for (int trial : kept().filter(trial -> trial % history.repeats == 0).toArray())
            restored(trial)
                    .filter(config -> trials.get(trial).config.equals(Optional.of(configs.of(config))))
                    .ifPresent(config -> found.addAll(Collections.nCopies(options.repeats, config)));
        return found;
    }

    private Optional<C> restored(int trial) {
        SweepEntry.Config stored = history.storedConfigs.get(trial);
        if (stored == null) return Optional.empty();
        try {
            C config = options.access.fromValues(options.space, stored.values());
            options.access.checkRestorable(options.space, config);
            return Optional.of(config);
        } catch (IllegalArgumentException | IndexOutOfBoundsException ofAnotherSpace) {
            return Optional.empty();
        }
    }

    /** Adds the trials that are the same by themselves, but whose saved state follows from affected ones. */
    private void addDependents() {
        if (history.hasCopies) affectAll("trials have copied each other, so each depends on the changed ones");
        for (int trial : kept().toArray())
            if (trials.get(trial).last.status() == TrialStatus.STOPPED)
                affected.put(trial, "the scheduler has stopped it in comparison with changed trials");
        Set<Integer> checkpointed = Set.copyOf(history.checkpointed());
        if (checkpointed.isEmpty()) return;
        kept()
                .filter(trial -> trials.get(trial).last.status() == TrialStatus.COMPLETED)
                .boxed()
                .collect(Collectors.groupingBy(trial -> trial / history.repeats, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingDouble(this::meanScore).reversed())
                .limit(options.keepCheckpoints)
                .filter(repeats -> repeats.stream().noneMatch(checkpointed::contains))
                .flatMap(List::stream)
                .forEach(trial -> affected.put(trial, "it may now be the best, but its checkpoint was not kept"));
    }

    private double meanScore(List<Integer> repeats) {
        return repeats.stream()
                .mapToDouble(trial -> trials.get(trial).scores.getLast())
                .average()
                .orElseThrow();
    }
}

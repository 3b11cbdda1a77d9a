package io.mobula.tune.exec;

import io.mobula.tune.Domain;
import io.mobula.tune.Result;
import io.mobula.tune.Search;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.core.Event;
import io.mobula.tune.core.Scores;
import io.mobula.tune.core.SweepState;
import io.mobula.tune.core.Trials;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.Parameter;
import io.mobula.tune.setup.Proposals;
import io.mobula.tune.setup.Sampler;
import io.mobula.tune.setup.SearchSampler;
import io.mobula.tune.setup.SweepSetup;
import io.mobula.tune.state.SweepDefinition;
import io.mobula.tune.state.TrialRecords;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds trials to a running sweep when there is room for them, until the search, the goal or the patience ends it. Only for the thread of the sweep. */
public final class SearchDriver<C, M> {
    private static final Logger LOG = LoggerFactory.getLogger(SearchDriver.class);

    private final Options<C, M> options;
    private final Proposals<C, M> proposals;
    private final TrialRecords<C, M> records;
    private final String sweep;

    /** Null unless the space is open. */
    private final @Nullable Sampler sampler;

    /** The states that the search knows. */
    private Trials told = Trials.NONE;

    private int toldEnded;
    private final Patience patience = new Patience();
    private double bestScore = Double.NEGATIVE_INFINITY;
    private boolean patient = true;

    /** The number of trials that the sampler asks for; null until it is needed. */
    private @Nullable OptionalInt points;

    /** The number of ended trials when the sampler was last exhausted although trials were running. */
    private int exhaustedAtEnded = -1;

    SearchDriver(SweepSetup<C, M> setup, Proposals<C, M> proposals, TrialRecords<C, M> records) {
        this.options = setup.options();
        this.proposals = proposals;
        this.records = records;
        this.sweep = setup.name();
        this.sampler = options.space.isOpen() ? sampler(setup) : null;
        warnAtStart(records.state().concurrency());
    }

    private static Sampler sampler(SweepSetup<?, ?> setup) {
        Search search = setup.options().search;
        return search instanceof Sampler.Source own ? own.open(setup) : new SearchSampler(search, setup.options().seed);
    }

    Proposals<C, M> proposals() {
        return proposals;
    }

    /** Whether the sweep would start a trial by itself, if that had a configuration. */
    boolean needsTrial() {
        SweepState state = records.state();
        boolean waits = state.tally().running() > 0 && state.tally().ended() == exhaustedAtEnded;
        return !options.isAsked && state.needsTrial() && !waits;
    }

    /** Returns the event that follows from the present state; empty if there is none. */
    Optional<Event> next() {
        SweepState state = records.state();
        if (state.finished().isPresent()) return Optional.empty();
        if (hasMetGoal()) return Optional.of(new Event.GoalMet(System.nanoTime()));
        if (options.isAsked
                && options.samplerSetsTrials()
                && state.planned() > proposals.size()
                && proposals.size() >= proposals.wanted()
                && proposals.size() >= samplerLimit())
            return Optional.of(new Event.SearchEnded(System.nanoTime())); // no program asks after the last trial
        return needsTrial() ? Optional.of(nextTrial()) : Optional.empty();
    }

    /**
     * Returns the event that adds the next trial, or else the one that ends the search. For a sampler that sets the
     * number of trials, it may only extend the plan.
     */
    Event nextTrial() {
        SweepState state = records.state();
        if (proposals.size() > state.trials().size()) return new Event.TrialsAdded(options.repeats, System.nanoTime());
        tellChanges(state);
        patient = options.patience.isEmpty() || patience.judgedAfterBest() < options.patience.getAsInt();
        if (!patient) return new Event.SearchEnded(System.nanoTime());
        if (options.samplerSetsTrials()) return nextOfSampler(state, Objects.requireNonNull(sampler));
        if ((sampler == null || !sampler.isExhausted()) && proposals.chooseNext())
            return new Event.TrialsAdded(options.repeats, System.nanoTime());
        warnOfFewerTrials();
        return new Event.SearchEnded(System.nanoTime());
    }

    /** Keeps the plan ahead of the trials, because a sweep ends as soon as its planned trials have. */
    private Event nextOfSampler(SweepState state, Sampler sampler) {
        int limit = samplerLimit();
        int wanted = limit < Options.MAX_TRIALS ? limit : Math.min(limit, proposals.size() + 2);
        if (wanted > state.planned()) return new Event.PlanExtended(wanted - state.planned(), System.nanoTime());
        if (proposals.size() < limit && !sampler.isExhausted() && proposals.chooseNext())
            return new Event.TrialsAdded(1, System.nanoTime());
        if (proposals.size() >= limit || options.isAsked || state.tally().running() == 0)
            return new Event.SearchEnded(System.nanoTime());
        // A running trial may still ask for a parameter that opens further combinations.
        exhaustedAtEnded = state.tally().ended();
        return new Event.Ticked(System.nanoTime());
    }

    /** Whether the sweep has a sampler that tries each combination once. */
    boolean triesAllPoints() {
        return sampler != null && points().isPresent();
    }

    private int samplerLimit() {
        return points().orElse(proposals.wanted()) + proposals.addedTrials();
    }

    private OptionalInt points() {
        if (points == null) points = Objects.requireNonNull(sampler).points();
        return points;
    }

    /** Gives a trial a value for a parameter. Empty if it has one. Throws {@code IllegalArgumentException} to refuse. */
    Optional<Parameter> suggest(int trial, String name, Domain<?> domain) {
        if (sampler == null)
            throw new IllegalArgumentException(
                    "Sweep " + sweep + " has a space of its own, so its trials cannot suggest " + name
                            + ". Read the configuration, or start the sweep without that space");
        for (Parameter known : proposals.parameters(trial)) {
            if (!known.name().equals(name)) continue;
            if (SweepDefinition.domain(known.domain()).equals(SweepDefinition.domain(domain))) return Optional.empty();
            throw new IllegalArgumentException(
                    "%s has got %s from %s, and now asks for %s. Give each domain its own name"
                            .formatted(
                                    records.id(trial),
                                    name,
                                    SweepDefinition.domain(known.domain()),
                                    SweepDefinition.domain(domain)));
        }
        Optional<Object> fixed =
                Optional.ofNullable(proposals.fixed(trial).get(name)).map(value -> within(name, domain, value));
        tellChanges(records.state());
        // The sampler also hears of a fixed parameter, so that it can refuse the domain.
        Object chosen = sampler.choose(trial, name, domain);
        var parameter = new Parameter(name, domain, fixed.orElseGet(() -> within(name, domain, chosen)));
        proposals.addParameter(trial, parameter);
        tell(trial, trialsOf(trial));
        return Optional.of(parameter);
    }

    private static Object within(String name, Domain<?> domain, Object value) {
        return Parameter.find(domain, value)
                .orElseThrow(() -> new IllegalArgumentException(
                        name + " is " + value + ", which is outside its domain " + SweepDefinition.domain(domain)));
    }

    /** Warns if an added trial of an open space has not asked for all its values. A name may be misspelled. */
    void warnOfUnusedValues(int trial) {
        if (sampler == null) return;
        var unused = new LinkedHashSet<Object>(proposals.fixed(trial).keySet());
        proposals.parameters(trial).forEach(parameter -> unused.remove(parameter.name()));
        if (!unused.isEmpty())
            LOG.warn(
                    "{} of sweep {} was added with values for {}, but has never asked for them",
                    records.id(trial),
                    sweep,
                    unused);
    }

    void close() {
        if (sampler != null) sampler.close();
    }

    /** Whether the goal, the patience, a budget or a sampler's last point has ended the sweep. Call it only after the end. */
    boolean hasReachedLimit() {
        return switch (records.state().finished().orElseThrow()) {
            case GOAL_MET, TIME_SPENT, REPORTS_SPENT -> true;
            case ALL_ENDED -> !patient || (options.samplerSetsTrials() && points != null && points.isPresent());
            case STOP_REQUESTED, GAVE_UP -> false;
        };
    }

    boolean hasMetGoal() {
        if (options.goal.isEmpty()) return false;
        SweepState state = records.state();
        if (state.tally().ended() > toldEnded) tellChanges(state);
        return bestScore >= options.objective.signed(options.goal.getAsDouble());
    }

    private void tellChanges(SweepState state) {
        int repeats = options.repeats;
        state.trials().changedSince(told).stream()
                .map(trial -> trial / repeats)
                .distinct()
                .forEach(configuration -> {
                    List<Result<C, M>> trials = trialsOf(configuration);
                    tell(configuration, trials);
                    note(configuration, trials);
                });
        told = state.trials();
        toldEnded = state.tally().ended();
    }

    private void tell(int number, List<Result<C, M>> trials) {
        if (sampler == null) proposals.tell(number, trials);
        else
            sampler.tell(new Sampler.TrialFacts(
                    options.ranking().observe(number, trials), proposals.parameters(number), proposals.fixed(number)));
    }

    private List<Result<C, M>> trialsOf(int configuration) {
        return IntStream.range(configuration * options.repeats, (configuration + 1) * options.repeats)
                .mapToObj(records::result)
                .toList();
    }

    /** The outcome does not depend on the order of the calls, so a resumed sweep comes to the same one. */
    private void note(int number, List<Result<C, M>> trials) {
        OptionalInt comparison = Patience.firstComparison(options.scheduler);
        Scores scores = records.state().trials().get(number * options.repeats).scores();
        boolean wasCompared = comparison.isPresent() && scores.size() >= comparison.getAsInt();
        if (wasCompared) patience.note(number, OptionalDouble.of(scores.at(comparison.getAsInt())));
        if (!trials.stream().allMatch(trial -> trial.status().hasEnded())) return;
        OptionalDouble reached = options.ranking().firstScore(trials);
        if (!wasCompared) patience.note(number, reached);
        if (trials.stream().allMatch(trial -> trial.status() == TrialStatus.COMPLETED))
            reached.ifPresent(score -> bestScore = Math.max(bestScore, score));
    }

    private void warnAtStart(int concurrency) {
        if (proposals.planned() < proposals.wanted()) warnOfFewerTrials();
        boolean needsResults = options.search.isAdaptive() && options.earlier.isEmpty() && !options.isAsked;
        if (needsResults && proposals.size() < proposals.planned() && concurrency >= proposals.planned())
            LOG.warn(
                    "The search of sweep {} cannot learn from results, because all {} trials start at once. Set concurrency(…) well below trials(…)",
                    sweep,
                    proposals.planned());
    }

    /** Without {@code trials(…)}, fewer trials are no surprise: a grid leaves out what breaks a constraint. */
    private void warnOfFewerTrials() {
        if (options.trials.isPresent())
            LOG.warn(
                    "Sweep {} has only {} of {} trials: its search has found no further configuration that is new and meets the constraints",
                    sweep,
                    proposals.size(),
                    proposals.wanted());
    }
}

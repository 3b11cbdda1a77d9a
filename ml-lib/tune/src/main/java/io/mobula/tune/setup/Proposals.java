package io.mobula.tune.setup;

import io.mobula.tune.Observation;
import io.mobula.tune.Result;
import io.mobula.tune.SearchContext;
import io.mobula.tune.Searcher;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses the configurations of a sweep: first those of {@link Tuner#startWith}, then those of the search. The user may add others in between.
 *
 * <p>Thread safety: {@link #config} and {@link #size} from any thread, everything else from one thread at a time.
 */
public final class Proposals<C, M> {
    /**
     * The configurations of a saved sweep.
     *
     * @param configs those of the trials that have started
     * @param computed whether the search computes the same ones again from the seed, so that none is stored
     * @param added the configurations that the user has added, by the number of their first trial
     * @param parameters those that the trials of an open space have asked for
     */
    public record Saved<C>(
            List<C> configs,
            boolean computed,
            NavigableMap<Integer, C> added,
            Map<Integer, List<Parameter>> parameters) {
        public Saved(List<C> configs, boolean computed) {
            this(configs, computed, new TreeMap<>(), Map.of());
        }

        public static <C> Saved<C> none() {
            return new Saved<>(List.of(), true);
        }
    }

    private final Options<C, M> options;
    private final Searcher<C> searcher;
    private final boolean computed;
    private final boolean distinct;
    private final int wanted;
    private final int planned;
    private final Deque<C> known = new ArrayDeque<>();
    private final NavigableMap<Integer, C> added;
    private final Map<Integer, List<Parameter>> parameters;
    /** The values of the configurations that the search may not choose again. */
    private final Set<List<Double>> tried = new HashSet<>();
    /** The configuration of each trial that has one. */
    private final List<C> configs = Collections.synchronizedList(new ArrayList<>());

    /** The number of configurations that the searcher was told. */
    private int told;
    /** The searcher's number for the first configuration of this sweep. */
    private final int first;

    /** Chooses all configurations, or only the first if the others depend on results. */
    public Proposals(Options<C, M> options, Saved<C> saved) {
        this.options = options;
        this.added = new TreeMap<>(saved.added());
        this.parameters = new HashMap<>(saved.parameters());
        this.computed = saved.computed() && added.isEmpty() && options.configsFollowFromSeed();
        this.distinct = options.distinct || (options.search.isAdaptive() && !options.space.isOpen());
        this.wanted = wantedTrials(options);
        this.searcher = options.space.isOpen()
                ? _ -> Optional.of(Parameter.config(options.space, List.of()))
                : options.search.begin(new SearchContext<>(options.space, options.seed, this::accepts));
        for (Observation<C> earlier : options.earlier) {
            tried.add(key(earlier.config()));
            searcher.tell(
                    new Observation<>(told++, earlier.config(), earlier.status(), earlier.scores(), earlier.curve()));
        }
        this.first = told;
        if (!computed) restore(saved.configs());
        int all = options.samplerSetsTrials() ? Options.MAX_TRIALS : wanted + addedTrials();
        int needed = options.choosesOnDemand()
                ? Math.clamp(Math.max(saved.configs().size(), endOfAdded()), options.isAsked ? 0 : 1, all)
                : all;
        boolean more = true;
        while (more && size() < needed) more = chooseNext();
        if (configs.isEmpty() && needed > 0)
            throw new IllegalArgumentException("The search has found no configuration of "
                    + options.space.type().getSimpleName()
                    + " that meets the constraints and is new. Check where(…), or widen the search space");
        this.planned = options.choosesOnDemand() ? wanted : size() - addedTrials();
    }

    private static int wantedTrials(Options<?, ?> options) {
        int known = options.known.size();
        OptionalInt searched = options.trials;
        if (searched.isPresent()) {
            known = Math.min(known, searched.getAsInt());
            searched = OptionalInt.of(searched.getAsInt() - known);
        }
        long trials = ((long) known + options.search.trials(options.space, searched)) * options.repeats;
        if (trials <= Options.MAX_TRIALS) return (int) trials;
        throw new IllegalArgumentException(
                "The sweep has %d trials with its repeats, but at most %d are possible. Use fewer trials or repeats"
                        .formatted(trials, Options.MAX_TRIALS));
    }

    private void restore(List<C> saved) {
        for (int trial = 0; trial < saved.size(); trial += options.repeats) add(saved.get(trial));
        Set<List<Double>> started = new HashSet<>();
        if (!options.known.isEmpty()) saved.forEach(config -> started.add(key(config)));
        options.known.stream().filter(config -> started.add(key(config))).forEach(known::add);
    }

    /** The number of trials that the options ask for. */
    public int wanted() {
        return wanted;
    }

    /** The number of trials with those that the user has added. It leaves room to ask a sampler that may have more. */
    public int total() {
        return Math.max(planned + addedTrials(), options.samplerSetsTrials() ? size() + 1 : 0);
    }

    public int addedTrials() {
        return added.size() * options.repeats;
    }

    /** The number after the last trial that the user has added; 0 if there is none. */
    public int endOfAdded() {
        return added.isEmpty() ? 0 : added.lastKey() + options.repeats;
    }

    /** The number of trials without those that the user has added, unless the search ends earlier. */
    public int planned() {
        return planned;
    }

    /** The number of trials that have a configuration. */
    public int size() {
        return configs.size();
    }

    public C config(int trial) {
        return configs.get(trial);
    }

    /** Whether a saved sweep must store the configuration of each trial that starts. */
    public boolean mustBeStored() {
        return !computed || !added.isEmpty();
    }

    /** Adds the trials of the next configuration. Returns false if there is none. */
    public boolean chooseNext() {
        C ofUser = added.get(size());
        if (ofUser != null) {
            add(atStart(ofUser));
            return true;
        }
        Optional<C> next = known.isEmpty() ? searcher.ask(told).map(this::checked) : Optional.of(known.remove());
        next.ifPresent(this::add);
        return next.isPresent();
    }

    /**
     * Puts a configuration of the user ahead of those that wait, and returns the number of its first trial.
     *
     * @param started the number of trials that have started
     */
    public int insert(C config, int started) {
        // An adaptive search knows the configurations by their numbers, so none may move.
        int trial = options.search.isAdaptive()
                ? size()
                : Math.max(endOfAdded(), Math.ceilDiv(started, options.repeats) * options.repeats);
        added.put(trial, config);
        add(trial, atStart(config));
        return trial;
    }

    /** The configuration with which a trial starts. It is empty in an open space, where the trial asks for each value. */
    public C atStart(C config) {
        return options.space.isOpen() ? Parameter.config(options.space, List.of()) : config;
    }

    /** The values with which the user has added a trial of an open space. */
    public Map<?, ?> fixed(int trial) {
        return added.get(trial) instanceof Map<?, ?> values ? values : Map.of();
    }

    public List<Parameter> parameters(int trial) {
        return parameters.getOrDefault(trial, List.of());
    }

    public void addParameter(int trial, Parameter parameter) {
        parameters.merge(trial, List.of(parameter), Options::concat);
        configs.set(trial, Parameter.config(options.space, parameters(trial)));
    }

    /** Gives a trial the configuration at a point. */
    public void replace(int trial, List<Double> point) {
        configs.set(trial, options.space.at(point.stream().mapToDouble(x -> x).toArray()));
    }

    /** Tells an adaptive search the state of a configuration of this sweep. */
    public void tell(int configuration, List<Result<C, M>> trials) {
        if (options.search.isAdaptive()) searcher.tell(options.ranking().observe(first + configuration, trials));
    }

    private void add(C config) {
        add(size(), config);
    }

    private void add(int trial, C config) {
        configs.addAll(trial, Collections.nCopies(options.repeats, config));
        // The other configurations of a search that does not learn must stay the same after a resume.
        if (added.containsKey(trial) && !options.search.isAdaptive()) return;
        if (distinct) tried.add(key(config));
        searcher.tell(new Observation<>(told++, config, TrialStatus.WAITING, List.of(), List.of()));
    }

    private boolean accepts(C config) {
        return options.allows(config) && (tried.isEmpty() || !tried.contains(key(config)));
    }

    private C checked(C config) {
        if (computed) return config;
        if (!accepts(config))
            throw new IllegalStateException(
                    "The search " + options.search + " has chosen " + config
                            + ", which breaks a constraint or was already tried. Test each configuration with SearchContext.accepts");
        options.access.checkRestorable(options.space, config);
        return config;
    }

    private List<Double> key(C config) {
        return options.access.valuesOf(options.space, config);
    }
}

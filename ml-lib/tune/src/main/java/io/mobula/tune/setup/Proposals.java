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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Chooses the configurations of a sweep: first those of {@link Tuner#startWith}, then those of the search.
 *
 * <p>Thread safety: {@link #config} and {@link #size} from any thread, everything else from one thread at a time.
 */
public final class Proposals<C, M> {
    /**
     * The configurations of a saved sweep.
     *
     * @param configs those of the trials that have started
     * @param computed whether the search computes the same ones again from the seed, so that none is stored
     */
    public record Saved<C>(List<C> configs, boolean computed) {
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
        this.computed = saved.computed() && options.configsFollowFromSeed();
        this.distinct = options.distinct || options.search.isAdaptive();
        this.wanted = wantedTrials(options);
        this.searcher = options.search.begin(new SearchContext<>(options.space, options.seed, this::accepts));
        for (Observation<C> earlier : options.earlier) {
            tried.add(key(earlier.config()));
            searcher.tell(
                    new Observation<>(told++, earlier.config(), earlier.status(), earlier.scores(), earlier.curve()));
        }
        this.first = told;
        if (!computed) restore(saved.configs());
        int needed = options.choosesOnDemand() ? Math.clamp(saved.configs().size(), 1, wanted) : wanted;
        boolean more = true;
        while (more && size() < needed) more = chooseNext();
        if (configs.isEmpty())
            throw new IllegalArgumentException("The search has found no configuration of "
                    + options.space.type().getSimpleName()
                    + " that meets the constraints and is new. Check where(…), or widen the search space");
        this.planned = options.choosesOnDemand() ? wanted : size();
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

    /** The number of trials, unless the search ends earlier. */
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
        return !computed;
    }

    /** Adds the trials of the next configuration. Returns false if there is none. */
    public boolean chooseNext() {
        Optional<C> next = known.isEmpty() ? searcher.ask(told).map(this::checked) : Optional.of(known.remove());
        next.ifPresent(this::add);
        return next.isPresent();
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
        if (distinct) tried.add(key(config));
        configs.addAll(Collections.nCopies(options.repeats, config));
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

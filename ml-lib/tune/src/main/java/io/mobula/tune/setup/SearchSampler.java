package io.mobula.tune.setup;

import io.mobula.tune.Domain;
import io.mobula.tune.Observation;
import io.mobula.tune.Search;
import io.mobula.tune.SearchContext;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Searcher;
import io.mobula.tune.point.StableRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Applies {@link Search#random} or {@link Search#tpe} to each parameter alone, with the trials that have that parameter. */
public final class SearchSampler implements Sampler {

    /** The first values are random, because the search's own start would put all parameters on one line. */
    private static final int MIN_ENDED_TRIALS = 10;

    private static final int MAX_KNOWN_TRIALS = 500;

    private final Search search;
    private final long seed;
    private final NavigableMap<Integer, TrialFacts> trials = new TreeMap<>();

    public SearchSampler(Search search, long seed) {
        this.search = search;
        this.seed = seed;
    }

    @Override
    public void tell(TrialFacts trial) {
        if (search.isAdaptive()) trials.put(trial.state().number(), trial);
        if (trials.size() > MAX_KNOWN_TRIALS) trials.pollFirstEntry();
    }

    @Override
    public Object choose(int trial, String name, Domain<?> domain) {
        Domain<?> values = domain instanceof Domain.Real real && real.points().isPresent()
                ? new Domain.Values<>(real.grid())
                : domain;
        List<Observation<Map<String, Object>>> known = observations(name, values);
        boolean learns = known.stream().filter(seen -> seen.status().hasEnded()).count() >= MIN_ENDED_TRIALS;
        var context = new SearchContext<>(SearchSpace.named(Map.of(name, values)), seedOf(name), _ -> true);
        Searcher<Map<String, Object>> searcher = (learns ? search : Search.random()).begin(context);
        known.forEach(searcher::tell);
        return Objects.requireNonNull(searcher.ask(trial).orElseThrow().get(name));
    }

    private long seedOf(String name) {
        return name.chars()
                .asLongStream()
                .reduce(seed, (mixed, letter) -> StableRandom.of(mixed, letter).nextLong());
    }

    private List<Observation<Map<String, Object>>> observations(String name, Domain<?> domain) {
        var known = new ArrayList<Observation<Map<String, Object>>>();
        for (TrialFacts trial : trials.values()) {
            Observation<?> state = trial.state();
            Optional.<Object>ofNullable(((Map<?, ?>) state.config()).get(name))
                    .flatMap(value -> Parameter.find(domain, value))
                    .ifPresent(value -> known.add(new Observation<>(
                            known.size(), Map.of(name, value), state.status(), state.scores(), state.curve())));
        }
        return known;
    }
}

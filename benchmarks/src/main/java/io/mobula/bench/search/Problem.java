package io.mobula.bench.search;

import io.mobula.tune.Observation;
import io.mobula.tune.Search;
import io.mobula.tune.SearchContext;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Searcher;
import io.mobula.tune.TrialStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/** A function that a search minimizes. */
record Problem<C>(String name, SearchSpace<C> space, ToDoubleFunction<C> function) {
    /** One search that evaluates its configurations one after another, like a sweep with {@code concurrency(1)}. */
    final class Run {
        private final Set<C> tried = new HashSet<>();
        private final Searcher<C> searcher;
        private int evaluations;
        private double best = Double.POSITIVE_INFINITY;

        private Run(Search search, long seed) {
            searcher = search.begin(
                    new SearchContext<>(space, seed, config -> !search.isAdaptive() || !tried.contains(config)));
        }

        /** Continues to this number of evaluations, and returns the lowest value so far. */
        double bestAfter(int total) {
            for (; evaluations < total; evaluations++) {
                C config = searcher.ask(evaluations).orElseThrow();
                tried.add(config);
                searcher.tell(new Observation<>(evaluations, config, TrialStatus.WAITING, List.of(), List.of()));
                double value = function.applyAsDouble(config);
                best = Math.min(best, value);
                searcher.tell(new Observation<>(
                        evaluations, config, TrialStatus.COMPLETED, List.of(-value), List.of(-value)));
            }
            return best;
        }
    }

    Run start(Search search, long seed) {
        return new Run(search, seed);
    }
}

package io.mobula.tune;

import io.mobula.tune.point.Halton;
import io.mobula.tune.search.Bohb;
import io.mobula.tune.search.CmaEs;
import io.mobula.tune.search.GaussianProcess;
import io.mobula.tune.search.GridSearcher;
import io.mobula.tune.search.HaltonSearcher;
import io.mobula.tune.search.Tpe;
import io.mobula.tune.setup.Options;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Chooses the configurations that a sweep tries.
 *
 * <p>With {@link #random}, {@link #grid} and {@link #quasiRandom}, the configuration of a trial depends only on the seed of the sweep and the number of the trial. The other searches are {@linkplain #isAdaptive adaptive}.
 *
 * <p>Write a search of your own as a record with its settings, and keep its state in the {@link Searcher}. A saved sweep compares the record's name and components when it resumes.
 */
public interface Search {
    /** Returns a new searcher. Called each time that a sweep starts or resumes. */
    <C> Searcher<C> begin(SearchContext<C> context);

    /**
     * Whether the search learns from results. An adaptive search is asked for a configuration when a trial can start, and may not return one twice. The same seed then gives the same sweep only with {@code concurrency(1)}, because otherwise the results
     * arrive in varying order. Other searches are asked for all configurations at the start.
     */
    default boolean isAdaptive() {
        return true;
    }

    /**
     * Returns the largest number of configurations that the sweep asks for.
     *
     * @param asked the number that the user has set
     */
    default int trials(SearchSpace<?> space, OptionalInt asked) {
        return asked.orElse(Tuner.DEFAULT_TRIALS);
    }

    /** Returns the configurations that this search chooses while no trial has a result. */
    default <C> List<C> configs(SearchSpace<C> space, OptionalInt trials, long seed) {
        int count = trials(space, trials);
        Searcher<C> searcher = begin(new SearchContext<>(space, seed, _ -> true));
        List<C> configs = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            Optional<C> next = searcher.ask(number);
            if (next.isEmpty()) break;
            configs.add(next.get());
            searcher.tell(new Observation<>(number, next.get(), TrialStatus.WAITING, List.of(), List.of()));
        }
        return List.copyOf(configs);
    }

    /** Chooses each configuration at random, independent of the others. */
    static Search random() {
        return new Random();
    }

    /** Tries all combinations of the components' values. The sweep has one trial for each combination; {@link Tuner#trials} limits it to the first ones. Ranges of real numbers need a number of {@code points}. */
    static Search grid() {
        return new Grid();
    }

    /** Chooses configurations that cover the space more evenly than random ones. */
    static Search quasiRandom() {
        return new QuasiRandom();
    }

    /** The tree-structured Parzen estimator: chooses configurations near the best ones and away from the others. It suits quick trials without much noise, and sealed types. Source: see {@link Tpe}. */
    static Search tpe() {
        return new Tpe();
    }

    /** The covariance matrix adaptation evolution strategy: moves and shapes a normal distribution towards better results. It suits 200 trials or more, also with noise, integers and choices. Source: see {@link CmaEs}. */
    static Search cmaEs() {
        return new CmaEs();
    }

    /** Bayesian optimization: fits a Gaussian process to the results, and chooses the configuration with the highest expected improvement. It suits few and expensive trials. Source: see {@link GaussianProcess}. */
    static Search gaussianProcess() {
        return new GaussianProcess();
    }

    /** The search of BOHB, for use with {@link Scheduler#hyperBand}: like {@link #tpe}, but it compares trials at the highest iteration that enough of them have reached. Source: see {@link Bohb}. */
    static Search bohb() {
        return new Bohb();
    }

    /** Chooses each configuration at random, independent of the others. */
    record Random() implements Search {
        @Override
        public <C> Searcher<C> begin(SearchContext<C> context) {
            return number -> context.draw(context.random(number));
        }

        @Override
        public boolean isAdaptive() {
            return false;
        }
    }

    /** Tries all combinations of the components' values. */
    record Grid() implements Search {
        @Override
        public <C> Searcher<C> begin(SearchContext<C> context) {
            return new GridSearcher<>(context);
        }

        @Override
        public boolean isAdaptive() {
            return false;
        }

        @Override
        public int trials(SearchSpace<?> space, OptionalInt asked) {
            long size = size(space);
            if (asked.isPresent() && asked.getAsInt() > size) {
                throw new IllegalArgumentException(
                        "The sweep has %d trials, but its grid has only %d points. Leave out trials(…) to try each point once"
                                .formatted(asked.getAsInt(), size));
            }
            if (asked.isEmpty() && size > Options.MAX_TRIALS) {
                throw new IllegalArgumentException(
                        "The grid has %d points, but a sweep can have at most %d trials. Give the components fewer points, or use trials(n) to try the first n"
                                .formatted(size, Options.MAX_TRIALS));
            }
            return asked.orElse((int) size);
        }

        private static long size(SearchSpace<?> space) {
            try {
                return space.gridSize();
            } catch (ArithmeticException e) {
                throw new IllegalArgumentException(
                        "The grid of " + space.type().getSimpleName()
                                + " has more than 2⁶³ points: give its components fewer values, or use"
                                + " Search.quasiRandom()",
                        e);
            }
        }
    }

    /** Chooses configurations that cover the space more evenly than random ones. Source: see {@link Halton}. */
    record QuasiRandom() implements Search {
        @Override
        public <C> Searcher<C> begin(SearchContext<C> context) {
            return new HaltonSearcher<>(context);
        }

        @Override
        public boolean isAdaptive() {
            return false;
        }
    }
}

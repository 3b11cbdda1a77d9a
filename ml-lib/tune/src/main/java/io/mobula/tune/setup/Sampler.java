package io.mobula.tune.setup;

import io.mobula.tune.Domain;
import io.mobula.tune.Observation;
import io.mobula.tune.Search;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Chooses the values of an {@linkplain SearchSpace#open open space}, one parameter at a time. It saves no state: a resumed
 * sweep tells all its trials to a new sampler. Only for the thread of the sweep.
 */
public interface Sampler {

    /** A search that works only in an open space, with a sampler of its own. */
    interface Source extends Search {
        Sampler open(SweepSetup<?, ?> sweep);

        /** The text that a saved sweep stores and compares. */
        String description();
    }

    /** @param fixed the values with which the user has added the trial */
    record TrialFacts(Observation<?> state, List<Parameter> parameters, Map<?, ?> fixed) {}

    /** Tells the present state of a trial. The first calls for the trials come in the order of their numbers. */
    void tell(TrialFacts trial);

    /** Returns a value of the domain. An {@code IllegalArgumentException} fails only the trial; any other ends the sweep. */
    Object choose(int trial, String name, Domain<?> domain);

    /**
     * The number of combinations, for a sampler that tries each once. It is {@link Options#MAX_TRIALS} if only
     * {@link #isExhausted} can tell the end. Empty for a sampler without an end.
     */
    default OptionalInt points() {
        return OptionalInt.empty();
    }

    /** Whether all combinations have been tried. While trials run, a later answer may differ. */
    default boolean isExhausted() {
        return false;
    }

    default void close() {}
}

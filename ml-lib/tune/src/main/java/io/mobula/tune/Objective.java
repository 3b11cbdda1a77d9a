package io.mobula.tune;

import io.mobula.api.Fn;
import io.mobula.tune.rank.Scorer;

/**
 * The metric that a sweep maximizes or minimizes. Runs store this record, so its name and components stay.
 *
 * @param metric reads the metric from a report
 */
record Objective<M>(Fn<M, ? extends Number> metric, Direction direction) implements Scorer<M> {
    enum Direction {
        MAXIMIZE,
        MINIMIZE
    }

    @Override
    public boolean maximizes() {
        return direction == Direction.MAXIMIZE;
    }

    /** This record is the only implementation of {@link Scorer}, which exists because subpackages cannot name it. */
    static <M> Objective<M> of(Scorer<M> scorer) {
        return (Objective<M>) scorer;
    }
}

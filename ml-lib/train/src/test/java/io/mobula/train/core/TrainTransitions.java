package io.mobula.train.core;

import io.mobula.api.spi.rule.Transitions;
import java.util.List;

/** Gives the transitions of this package to the test that checks those of all packages. */
public final class TrainTransitions {
    public static final List<Transitions<?>> ALL = List.of(TrainMachine.MOVES);

    private TrainTransitions() {}
}

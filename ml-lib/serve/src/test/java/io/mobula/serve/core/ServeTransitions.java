package io.mobula.serve.core;

import io.mobula.api.spi.rule.Transitions;
import java.util.List;

/** The state transition tables of this package, for the test that checks the tables of all packages. */
public final class ServeTransitions {
    public static final List<Transitions<?>> ALL = List.of(ReplicaState.MOVES);

    private ServeTransitions() {}
}

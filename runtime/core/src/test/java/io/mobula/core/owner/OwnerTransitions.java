package io.mobula.core.owner;

import io.mobula.api.spi.rule.Transitions;
import java.util.List;

/** Makes the tables of state transitions in this package visible to the tests that look at every table. */
public final class OwnerTransitions {
    public static final List<Transitions<?>> ALL = List.of(OwnedTask.MOVES);

    private OwnerTransitions() {}
}

package io.mobula.core.host;

import io.mobula.api.spi.rule.Transitions;
import java.util.List;

/** Makes the tables of state transitions in this package visible to the tests that look at every table. */
public final class HostTransitions {
    public static final List<Transitions<?>> ALL = List.of(HostedTask.MOVES, HostedActor.MOVES);

    private HostTransitions() {}
}

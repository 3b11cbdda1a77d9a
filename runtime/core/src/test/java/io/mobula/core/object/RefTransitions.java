package io.mobula.core.object;

import io.mobula.api.spi.rule.Transitions;
import java.util.List;

/** Makes this package's tables of state transitions visible to the tests that check every table. */
public final class RefTransitions {
    public static final List<Transitions<?>> ALL = List.of(IncomingMessage.MOVES);

    private RefTransitions() {}
}

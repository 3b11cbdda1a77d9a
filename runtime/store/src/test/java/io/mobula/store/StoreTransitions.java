package io.mobula.store;

import io.mobula.api.spi.rule.Transitions;
import java.util.List;

/** The state tables of this package, for the tests that check all tables. */
public final class StoreTransitions {
    public static final List<Transitions<?>> ALL = List.of(StoredObject.MOVES);

    private StoreTransitions() {}
}

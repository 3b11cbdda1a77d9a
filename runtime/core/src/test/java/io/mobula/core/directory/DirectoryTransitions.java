package io.mobula.core.directory;

import io.mobula.api.spi.rule.Transitions;
import java.util.List;

/** Makes this package's tables of state transitions visible to the tests that check every table. */
public final class DirectoryTransitions {
    public static final List<Transitions<?>> ALL = List.of(ActorRecord.MOVES, GroupRecord.MOVES);

    private DirectoryTransitions() {}
}

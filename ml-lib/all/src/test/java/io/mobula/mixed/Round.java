package io.mobula.mixed;

import java.util.List;
import java.util.Optional;

/**
 * The rounds of the test, named after the processes that they kill. Each node has one turn. So work that stays on its
 * node is hit wherever it has started, such as an actor, a decider or a listener.
 */
enum Round {
    PYTHON_WORKERS,
    EXECUTORS,
    FOLLOWER,
    LEADER,
    NOTHING;

    static final List<Round> ALL = List.of(values());

    int number() {
        return ALL.indexOf(this);
    }

    /** The node that loses all its executors in this round. */
    Optional<String> victim() {
        return switch (this) {
            case EXECUTORS -> Optional.of("node-3");
            case FOLLOWER -> Optional.of("node-2");
            case LEADER -> Optional.of("node-1");
            case PYTHON_WORKERS, NOTHING -> Optional.empty();
        };
    }
}

package io.mobula.serve.core;

import io.mobula.api.spi.rule.Transitions;
import java.util.Map;
import java.util.Set;

/**
 * The state of one replica as the controller knows it. Replicas that have ended are removed from the state.
 *
 * @param id the name of the deployment and a number that is never used again, such as {@code mood#1}
 * @param version the version of the deployment that the replica runs
 * @param sinceNanos when the phase began; while the replica drains, when a client last waited for it
 */
public record ReplicaState(String id, long version, Phase phase, long sinceNanos) {
    public enum Phase {
        /** The user's factory is creating the object. */
        STARTING,
        /** The replica takes requests. */
        READY,
        /** The replica is worn, or its process is about to end. The replica takes requests until its replacement is ready. */
        LEAVING,
        /** The replica refuses new requests, and ends when the open ones are answered. */
        DRAINING
    }

    static final Transitions<Phase> MOVES = new Transitions<>(
            "A replica of a served model",
            Phase.STARTING,
            Map.of(
                    Phase.STARTING,
                    Set.of(Phase.READY),
                    Phase.READY,
                    Set.of(Phase.LEAVING, Phase.DRAINING),
                    Phase.LEAVING,
                    Set.of(Phase.READY, Phase.DRAINING)));

    ReplicaState in(Phase next, long nowNanos) {
        return new ReplicaState(id, version, MOVES.step(phase, next, id), nowNanos);
    }

    /** Returns the same state with another start of the phase. */
    ReplicaState since(long nowNanos) {
        return new ReplicaState(id, version, phase, nowNanos);
    }

    public boolean takesRequests() {
        return phase == Phase.READY || phase == Phase.LEAVING;
    }

    boolean is(Phase asked) {
        return phase == asked;
    }
}

package io.mobula.serve.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the replica of a request that has a key. The key ranks all replicas, and the first one whose load is within a bound gets the request. The load of a replica is the number of its open calls and of the calls that wait for it.
 *
 * <p>A request waits for a full replica that is within the bound. If it took the next free replica instead, a busy deployment would ignore all keys.
 *
 * <p>Source: Mirrokni, Thorup and Zadimoghaddam, "Consistent Hashing with Bounded Loads". Here the bound follows the least busy replica instead of the mean, so that a busy key cannot leave other replicas idle for long.
 */
final class KeyAffinity {
    /** The largest load that a replica may have beside an idle one. */
    static final int MAX_LEAD_CALLS = 16;

    /** After this wait for its replica, a request also accepts a replica for which no request waits. */
    static final long PATIENCE_NANOS = 250_000_000L;

    /** If a full replica has taken no call for this long, the requests that wait for it take turns with those of other replicas. */
    static final long STALLED_NANOS = 5_000_000_000L;

    private KeyAffinity() {}

    /** Returns the replica for a new request; null if there is no replica. */
    static @Nullable Target choose(RoutingKey key, List<Target> replicas, long nowNanos) {
        int least = Integer.MAX_VALUE;
        for (Target replica : replicas) if (!replica.isAvoided(nowNanos)) least = Math.min(least, replica.load());
        boolean allAvoided = least == Integer.MAX_VALUE;
        double bound = MAX_LEAD_CALLS + 1.5 * least;
        Target best = null;
        for (Target replica : replicas) {
            if (allAvoided || (!replica.isAvoided(nowNanos) && replica.load() < bound))
                best = higher(key, best, replica);
        }
        return best;
    }

    /**
     * Returns another replica for a request whose own replica cannot take it now; null if the request must wait.
     *
     * @param waitedNanos how long the request has been ready to leave
     */
    static @Nullable Target substitute(
            RoutingKey key, Target own, List<Target> replicas, int maxOngoing, long waitedNanos, long nowNanos) {
        boolean avoided = own.isAvoided(nowNanos);
        if (!avoided && waitedNanos < PATIENCE_NANOS) return null;
        boolean takesTurns = avoided || nowNanos - own.calledNanos >= STALLED_NANOS;
        Target best = null;
        for (Target replica : replicas) {
            if (replica.takes(maxOngoing, nowNanos) && (takesTurns || replica.waitingCalls == 0))
                best = higher(key, best, replica);
        }
        return best;
    }

    private static Target higher(RoutingKey key, @Nullable Target one, Target other) {
        return one != null && key.rank(one) >= key.rank(other) ? one : other;
    }
}

package io.mobula.control.log;

import java.util.HashMap;
import java.util.Map;

/**
 * Tells which followers of one leader have made its majority. The others are <em>spare</em>: their latest
 * acknowledgement came when a majority had those entries already.
 *
 * <p>Acknowledgements are ranked one at a time, so the followers that are furthest ahead are never spare. The ranking
 * affects only when entries are sent, never when they count as committed.
 *
 * <p>Thread safety: any thread.
 */
final class FollowerRanking<F> {
    private record Standing(long acknowledgedIndex, boolean isSpare) {}

    private final Map<F, Standing> standings = new HashMap<>();

    synchronized void add(F follower) {
        standings.put(follower, new Standing(-1, false));
    }

    /** Notes the follower's progress, and returns whether it is spare. Without progress it keeps its standing. */
    synchronized boolean rank(F follower, long acknowledgedIndex) {
        Standing known = standings.get(follower);
        if (known == null) return false; // a late answer of a removed follower
        if (acknowledgedIndex <= known.acknowledgedIndex) return known.isSpare;
        int replicas = standings.size() + 1;
        int earlierCopies = 1; // the leader's
        for (Standing other : standings.values()) if (other.acknowledgedIndex >= acknowledgedIndex) earlierCopies++;
        boolean isSpare = earlierCopies > replicas / 2;
        standings.put(follower, new Standing(acknowledgedIndex, isSpare));
        return isSpare;
    }

    synchronized void remove(F follower) {
        standings.remove(follower);
    }
}

package io.mobula.run.core;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The steps of one program that hold a slot of a pool, each with the number of slots that its code gives to the pool.
 *
 * <p>Cost: O(log n) for each method.
 */
public final class PoolHolders {
    public static final int NO_LIMIT = Integer.MAX_VALUE;

    private final Map<AttemptId, Integer> limits = new HashMap<>();

    /** The number of holders with each limit. */
    private final NavigableMap<Integer, Integer> counts = new TreeMap<>();

    /** Adds a holder, or changes its limit. */
    public void put(AttemptId step, int limit) {
        remove(step);
        limits.put(step, limit);
        counts.merge(limit, 1, Integer::sum);
    }

    public void remove(AttemptId step) {
        Integer limit = limits.remove(step);
        if (limit != null) counts.computeIfPresent(limit, (_, count) -> count == 1 ? null : count - 1);
    }

    public boolean contains(AttemptId step) {
        return limits.containsKey(step);
    }

    public int size() {
        return limits.size();
    }

    public int lowestLimit() {
        return counts.isEmpty() ? NO_LIMIT : counts.firstKey();
    }
}

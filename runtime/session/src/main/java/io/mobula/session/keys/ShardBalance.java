package io.mobula.session.keys;

import io.mobula.core.id.ProcessId;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;

/**
 * Decides when a node gives up a shard, so that keys spread over new nodes (KEY-4). The directory places the shard on the
 * node that has the fewest. Not thread-safe.
 */
final class ShardBalance {
    private static final int FIRST_PAUSE_LOOKS = 15;
    private static final int MAX_PAUSE_LOOKS = 3_600;

    /** The counts at the last move. If they come back, the directory could not use the emptier nodes, perhaps only because an executor was slow to start. */
    private Map<ProcessId, Integer> lastMoved = Map.of();

    private int pauseLooks;
    private int looksLeft;

    /** @param counts the number of shards on each node that could have some */
    boolean shouldMove(ProcessId self, SortedMap<ProcessId, Integer> counts) {
        if (!counts.containsKey(self) || (counts.equals(lastMoved) && looksLeft-- > 0)) return false;
        var fullest = Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
        return fullest.getKey().equals(self) && fullest.getValue() - Collections.min(counts.values()) > 1;
    }

    void moved(Map<ProcessId, Integer> counts) {
        pauseLooks = counts.equals(lastMoved) ? Math.min(2 * pauseLooks, MAX_PAUSE_LOOKS) : FIRST_PAUSE_LOOKS;
        looksLeft = pauseLooks;
        lastMoved = counts;
    }
}

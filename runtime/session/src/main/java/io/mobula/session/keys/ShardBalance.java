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
    /** The counts at the last move. If they come back, the directory cannot use the emptier nodes. */
    private Map<ProcessId, Integer> lastMoved = Map.of();

    /** @param counts the number of shards on each node that could have some */
    boolean shouldMove(ProcessId self, SortedMap<ProcessId, Integer> counts) {
        if (!counts.containsKey(self) || counts.equals(lastMoved)) return false;
        var fullest = Collections.max(counts.entrySet(), Map.Entry.comparingByValue());
        return fullest.getKey().equals(self) && fullest.getValue() - Collections.min(counts.values()) > 1;
    }

    void moved(Map<ProcessId, Integer> counts) {
        lastMoved = counts;
    }
}

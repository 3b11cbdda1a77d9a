package io.mobula.control.client;

import io.mobula.core.control.DeathList;
import io.mobula.core.control.PublishedState;
import io.mobula.core.id.ProcessId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;

/**
 * The drivers and executors that a process has lately asked to follow, so that it asks for each only once (CTL-20, CTL-22).
 *
 * <p>Thread safety: any thread.
 */
public final class FollowRequests {
    private static final int REMEMBERED = 4_096;

    /** Oldest first, each with {@link DeathList#timesForgotten} at that time: a later forgetting may have dropped the answer. Guarded by this. */
    private final LinkedHashMap<ProcessId, Integer> asked = new LinkedHashMap<>();

    /** Notes that this process and its job are needed. Returns whether the node or the leader has to be asked. */
    public boolean add(ProcessId process, PublishedState known) {
        if (known.follows(process)) return false;
        boolean hasRecords = process.isExecutor() || known.jobs().knows(process);
        if (hasRecords && known.deaths().contains(process)) return false;
        synchronized (this) {
            int timesForgotten = known.deaths().timesForgotten();
            Integer before = asked.put(process, timesForgotten);
            if (asked.size() > REMEMBERED) asked.pollFirstEntry();
            return before == null || before != timesForgotten;
        }
    }

    /** All that a driver's new home must follow: the requests, and the jobs that the driver has heard of and that may still change. */
    public synchronized List<ProcessId> all(PublishedState known) {
        Set<ProcessId> all = known.jobs().unfinished(known.deaths());
        all.addAll(asked.keySet());
        return List.copyOf(all);
    }
}

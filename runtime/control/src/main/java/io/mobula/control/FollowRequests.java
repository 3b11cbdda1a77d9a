package io.mobula.control;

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

    /** Oldest first, each with the forgettings of deaths until then: an answer may have been forgotten with them. Guarded by this. */
    private final LinkedHashMap<ProcessId, Integer> asked = new LinkedHashMap<>();

    /** Notes that this process and its job are needed. Returns whether the node or the leader has to be asked. */
    public boolean add(ProcessId process, PublishedState known) {
        if (known.follows(process)) return false;
        boolean hasRecords = process.isExecutor() || known.jobs().knows(process);
        if (hasRecords && known.deaths().contains(process)) return false;
        synchronized (this) {
            int forgettings = known.deaths().forgettings();
            Integer before = asked.put(process, forgettings);
            if (asked.size() > REMEMBERED) asked.pollFirstEntry();
            return before == null || before != forgettings;
        }
    }

    /** All that a driver's new home must follow: the requests, and the jobs that the driver has heard of and that may still change. */
    public synchronized List<ProcessId> all(PublishedState known) {
        Set<ProcessId> all = known.jobs().unfinished(known.deaths());
        all.addAll(asked.keySet());
        return List.copyOf(all);
    }
}

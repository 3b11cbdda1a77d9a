package io.mobula.control;

import io.mobula.core.control.PublishedState;
import io.mobula.core.id.ProcessId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The jobs that a process has lately asked to follow, so that it asks for each only once (CTL-20).
 *
 * <p>Thread safety: any thread.
 */
public final class FollowRequests {
    private static final int REMEMBERED = 1_024;

    /** Drivers and executors, oldest first. Guarded by this. */
    private final LinkedHashSet<ProcessId> asked = new LinkedHashSet<>();

    /** Notes that the job of this driver or executor is needed. Returns whether the process has to ask for it. */
    public boolean add(ProcessId process, PublishedState known) {
        if (known.jobs().knows(process)) return false;
        synchronized (this) {
            if (!asked.add(process)) return false;
            if (asked.size() > REMEMBERED) asked.removeFirst();
            return true;
        }
    }

    /** All that a driver's new home must follow: the requests, and the jobs that the driver has heard of and that may still change. */
    public synchronized List<ProcessId> all(PublishedState known) {
        Set<ProcessId> all = known.jobs().unfinished(known.deaths());
        all.addAll(asked);
        return List.copyOf(all);
    }
}

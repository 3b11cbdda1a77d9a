package io.mobula.core.id;

import java.util.ArrayList;
import java.util.List;

/**
 * The processes that a part of this process knows to be dead. The memory does not grow with their number: their ids form ranges ({@link ProcessSet}), or are forgotten (CTL-17).
 *
 * <p>Cost: an addition to a {@link ProcessSet} copies it, and it is large in a large cluster. So new deaths are collected in a small set first.
 *
 * <p>Thread safety: one thread at a time adds; any thread may read.
 */
public final class DeadProcesses {
    private static final int MOST_RECENT = 128;

    private record Sets(ProcessSet earlier, ProcessSet recent) {}

    private volatile Sets sets = new Sets(ProcessSet.EMPTY, ProcessSet.EMPTY);

    /** The members of the recent set. */
    private final List<ProcessId> added = new ArrayList<>();

    /** Replaces all processes by these. */
    public void startWith(ProcessSet earlier) {
        added.clear();
        sets = new Sets(earlier, ProcessSet.EMPTY);
    }

    public void add(ProcessId process) {
        added.add(process);
        Sets now = sets;
        if (added.size() < MOST_RECENT) sets = new Sets(now.earlier, now.recent.with(process));
        else startWith(now.earlier.withAll(added));
    }

    public boolean contains(ProcessId process) {
        Sets now = sets;
        return now.recent.contains(process) || now.earlier.contains(process);
    }

    public boolean isEmpty() {
        Sets now = sets;
        return now.recent.isEmpty() && now.earlier.isEmpty();
    }
}

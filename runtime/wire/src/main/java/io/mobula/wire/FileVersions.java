package io.mobula.wire;

import io.mobula.core.id.ProcessId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The newest version of each program's files of which this process has heard. Every session passes them on with its next
 * message, so a result never arrives before the news of its files (FILE-2). Thread safety: any thread.
 */
public final class FileVersions {
    private volatile Map<ProcessId, Long> byJob = Map.of();

    /** Versions of other jobs are ignored. */
    public synchronized void follow(ProcessId job) {
        if (!byJob.containsKey(job)) edit(all -> all.put(job, 0L));
    }

    public synchronized void forget(ProcessId job) {
        edit(all -> all.remove(job));
    }

    public synchronized void heard(ProcessId job, long version) {
        if (byJob.getOrDefault(job, version) < version) edit(all -> all.put(job, version));
    }

    private void edit(Consumer<Map<ProcessId, Long>> change) {
        var all = new HashMap<>(byJob);
        change.accept(all);
        byJob = Map.copyOf(all);
    }

    public long of(ProcessId job) {
        return byJob.getOrDefault(job, 0L);
    }

    Map<ProcessId, Long> all() {
        return byJob;
    }
}

package io.mobula.core.control;

import io.mobula.core.control.ClusterView.Executor;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * Living executors, each with the version of the table that added it. In the control log, that version is the executor's number; other processes count the executors as they hear of them.
 *
 * <p>Cost: O(log n) for a change, O(changes) to collect what a process lacks.
 *
 * @param versions the version of each executor
 * @param byJob the part of {@code byVersion} for each job that has executors
 */
public record ExecutorTable(
        TreePMap<ProcessId, Long> versions,
        TreePMap<Long, Executor> byVersion,
        TreePMap<ProcessId, TreePMap<Long, Executor>> byJob,
        long version) {
    public static final ExecutorTable EMPTY =
            new ExecutorTable(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), 0);

    /** The table of a control log whose newest executor has this number. */
    public static ExecutorTable of(List<Executor> living, int last) {
        var table = new ExecutorTable(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), last);
        for (Executor executor : living)
            table = table.with(executor, executor.process().executor());
        return table;
    }

    public Optional<Executor> find(ProcessId process) {
        return Optional.ofNullable(versions.get(process)).map(byVersion::get);
    }

    /** The executors of a job, oldest first. */
    public Collection<Executor> of(ProcessId job) {
        return versionsOf(job).values();
    }

    /** All executors, sorted by id. */
    public List<Executor> all() {
        var all = new ArrayList<>(byVersion.values());
        all.sort(Comparator.comparing(Executor::process));
        return all;
    }

    ExecutorTable with(Executor executor, long added) {
        if (versions.containsKey(executor.process())) return this;
        return new ExecutorTable(
                versions.plus(executor.process(), added),
                byVersion.plus(added, executor),
                byJob.plus(executor.job(), versionsOf(executor.job()).plus(added, executor)),
                Math.max(version, added));
    }

    ExecutorTable without(ProcessId process) {
        Long added = versions.get(process);
        if (added == null) return this;
        ProcessId job = byVersion.get(added).job();
        TreePMap<Long, Executor> rest = versionsOf(job).minus(added);
        return new ExecutorTable(
                versions.minus(process),
                byVersion.minus(added),
                rest.isEmpty() ? byJob.minus(job) : byJob.plus(job, rest),
                version);
    }

    /** The executors after version {@code known}, oldest first, up to about {@code limitBytes}. */
    ExecutorChange since(long known, long limitBytes) {
        return collect(byVersion, known, version, limitBytes);
    }

    /** The same for the executors of one job. */
    ExecutorChange since(ProcessId job, long known, long limitBytes) {
        return collect(versionsOf(job), known, lastOf(job), limitBytes);
    }

    /** The version of the job's newest executor; 0 if it has none. */
    long lastOf(ProcessId job) {
        TreePMap<Long, Executor> living = versionsOf(job);
        return living.isEmpty() ? 0 : living.lastKey();
    }

    private TreePMap<Long, Executor> versionsOf(ProcessId job) {
        return byJob.getOrDefault(job, TreePMap.empty());
    }

    private static ExecutorChange collect(TreePMap<Long, Executor> living, long known, long last, long limitBytes) {
        if (known >= last) return ExecutorChange.none(known);
        var added = new ArrayList<Executor>();
        long bytes = 0;
        for (var each : living.tailMap(known, false).entrySet()) {
            bytes += each.getValue().host().bytes();
            if (bytes > limitBytes && !added.isEmpty()) return new ExecutorChange(known, each.getKey() - 1, added);
            added.add(each.getValue());
        }
        return new ExecutorChange(known, last, added);
    }
}

package io.mobula.core.control;

import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.directory.DirectoryView;
import io.mobula.core.id.ProcessId;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The executors, actors and groups of jobs: of all jobs in the control log, and of the followed ones in other processes (CTL-20). */
public record JobRecords(ExecutorTable executors, DirectoryView directory) {
    public static final JobRecords EMPTY = new JobRecords(ExecutorTable.EMPTY, DirectoryView.EMPTY);

    public JobProgress progress() {
        return new JobProgress(executors.version(), directory.version());
    }

    /** The least progress that lacks nothing of this job. */
    JobProgress progress(ProcessId job) {
        var changes = directory.byJob().get(job);
        return new JobProgress(executors.lastOf(job), changes == null ? 0 : changes.lastKey());
    }

    /** Whether this is a known executor, or the driver of a job of which anything is known. */
    public boolean knows(ProcessId process) {
        if (process.isExecutor()) return executors.versions().containsKey(process);
        return executors.byJob().containsKey(process) || directory.byJob().containsKey(process);
    }

    /** The known jobs of which more may be heard: those with a living driver, executor, actor or group. */
    public Set<ProcessId> unfinished(DeathList deaths) {
        var jobs = new TreeSet<>(executors.byJob().keySet());
        for (ProcessId job : directory.byJob().keySet())
            if (!deaths.contains(job) || directory.hasLiving(job)) jobs.add(job);
        return jobs;
    }

    /** The next change of all jobs for a process with this progress. Actors and groups come only with the last executors, because they may name them. */
    public JobChange since(JobProgress known, long limitBytes) {
        ExecutorChange added = executors.since(known.executors(), limitBytes);
        Optional<DirectoryChange> changed = added.version() < executors.version()
                ? Optional.empty()
                : directory.since(known.directory(), limitBytes);
        return new JobChange(Optional.empty(), added, changed.orElse(DirectoryChange.none(known.directory())), false);
    }

    /** The same for one job. */
    JobChange since(ProcessId job, JobProgress known, long limitBytes) {
        ExecutorChange added = executors.since(job, known.executors(), limitBytes);
        Optional<DirectoryChange> changed = added.version() < executors.lastOf(job)
                ? Optional.empty()
                : directory.since(job, known.directory(), limitBytes);
        return new JobChange(Optional.of(job), added, changed.orElse(DirectoryChange.none(known.directory())), false);
    }

    /** Adds what is new in a change. A late change may list executors that have died since. */
    public JobRecords merge(JobChange change, DeathList deaths) {
        ExecutorTable more = executors;
        for (ClusterView.Executor executor : change.executors().added())
            if (!deaths.contains(executor.process())) more = more.with(executor, more.version() + 1);
        return new JobRecords(more, directory.merge(change.directory()));
    }

    /** Removes a dead process, if it is a known executor. */
    public JobRecords without(ProcessId dead) {
        return dead.isExecutor() && knows(dead) ? new JobRecords(executors.without(dead), directory) : this;
    }
}

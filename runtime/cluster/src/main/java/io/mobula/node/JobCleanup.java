package io.mobula.node;

import io.mobula.core.id.ProcessId;
import java.util.Optional;

/** Frees what a node keeps for a job when the job is over. */
record JobCleanup(TaskHosting tasks, NodeRecords records, Optional<JobExecutors> executors)
        implements JobEndTracker.Listener {
    @Override
    public void endJob(ProcessId job) {
        tasks.sessions().endJob(job);
        records.outputs().ended(job.toString());
        records.jobs().ended(job);
        records.endJob(job);
        executors.ifPresent(jobs -> jobs.endJob(job));
    }

    @Override
    public void resumeJob(ProcessId job) {
        records.outputs().reopen(job.toString()); // first: the next line lets waiting tasks begin
        tasks.sessions().resumeJob(job);
        executors.ifPresent(jobs -> jobs.resumeJob(job));
    }
}

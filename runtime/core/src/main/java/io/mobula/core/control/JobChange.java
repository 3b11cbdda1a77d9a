package io.mobula.core.control;

import io.mobula.core.directory.DirectoryChange;
import io.mobula.core.id.ProcessId;
import java.util.Optional;

/**
 * New executors, and changed actors and groups (CTL-20).
 *
 * @param job the job that they belong to; empty if they are those of all jobs that the sender has
 * @param over whether the job has ended and this is its last change
 */
public record JobChange(Optional<ProcessId> job, ExecutorChange executors, DirectoryChange directory, boolean over) {
    /** The progress that the receiver must have. */
    public JobProgress since() {
        return new JobProgress(executors.since(), directory.since());
    }

    public JobProgress until() {
        return new JobProgress(executors.version(), directory.version());
    }

    /** Whether a receiver with the progress {@link #since} learns nothing. */
    public boolean isEmpty() {
        return !over && until().equals(since());
    }

    long bytes() {
        return 32 + executors.bytes() + directory.bytes();
    }

    JobChange asLast() {
        return new JobChange(job, executors, directory, true);
    }
}

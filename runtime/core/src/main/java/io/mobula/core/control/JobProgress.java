package io.mobula.core.control;

/** The latest versions of executors, and of actors and groups, that a process has got from its source: of one job for a node, of all its node's jobs for a driver or an executor. */
public record JobProgress(long executors, long directory) {
    public static final JobProgress NONE = new JobProgress(0, 0);

    /** Whether this progress is further in any respect. */
    public boolean isAheadOf(JobProgress other) {
        return executors > other.executors || directory > other.directory;
    }

    /** The progress after a change that leaves no gap. */
    public JobProgress after(JobChange change) {
        JobProgress until = change.until();
        return new JobProgress(Math.max(executors, until.executors), Math.max(directory, until.directory));
    }
}

package io.mobula.core.message;

import io.mobula.core.id.ProcessId;

/** The job that a task belongs to, with that job's weight and quota. */
public record Share(ProcessId job, JobShare jobShare) {
    /** The default weight of a job. */
    public static final int EQUAL = 1_000;

    public static final int LEAST = 1;
    public static final int MOST = 1_000_000;

    public static Share of(ProcessId job) {
        return new Share(job, JobShare.USUAL);
    }

    public int weight() {
        return jobShare.weight();
    }
}

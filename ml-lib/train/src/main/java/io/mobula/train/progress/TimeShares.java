package io.mobula.train.progress;

import io.mobula.run.record.Field;

/**
 * How a rank has spent its time since its loop began.
 *
 * @param computeNanos in the user's own code, which includes loading data
 * @param collectiveNanos in collective calls, which includes waiting for slower ranks there
 * @param checkpointNanos reading, encoding and committing checkpoints
 * @param reportNanos the rest of the time in reports, mostly waiting for slower ranks
 */
public record TimeShares(
        @Field(1) long computeNanos,
        @Field(2) long collectiveNanos,
        @Field(3) long checkpointNanos,
        @Field(4) long reportNanos) {
    /** Counts the time in which the ranks have waited in their reports for commits as time for checkpoints. */
    public TimeShares withCommits(long commitNanos) {
        long moved = Math.min(commitNanos, reportNanos);
        return new TimeShares(computeNanos, collectiveNanos, checkpointNanos + moved, reportNanos - moved);
    }
}

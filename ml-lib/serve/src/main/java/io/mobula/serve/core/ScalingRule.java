package io.mobula.serve.core;

/**
 * How the number of replicas of a version follows its load.
 *
 * @param windowNanos the load is averaged over this time
 * @param downAfterNanos a replica ends when it has not been needed for this time
 */
public record ScalingRule(int min, int max, Goal goal, long windowNanos, long downAfterNanos) {
    /** The figure that scaling keeps below a limit. */
    public sealed interface Goal {
        /** The goal of a version whose replicas report a metric: requests only keep the first replica running. */
        Goal ONE_FOR_ALL_REQUESTS = new Ongoing(Double.MAX_VALUE);

        /** The mean number of unanswered requests for each replica. */
        record Ongoing(double perReplica) implements Goal {}

        /** The time within which 95 % of the requests are answered. */
        record Latency(long nanos) implements Goal {}
    }

    public int clamp(int replicas) {
        return Math.clamp(replicas, min, max);
    }
}

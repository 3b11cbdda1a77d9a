package io.mobula.train.core;

/**
 * The settings of a training run that its decisions need: the kind of group, restarts and time limits.
 *
 * @param group whether the group follows the cluster
 * @param checkpointRanks the ranks whose values form a checkpoint
 * @param restarts how often, and after which pauses, the whole group may start again
 * @param limits how long each phase may take
 */
public record Plan(Group group, CheckpointRanks checkpointRanks, Restarts restarts, Limits limits) {
    /** How often in a row an elastic group may lose ranks without a new checkpoint, before that uses up restarts. */
    static final int FREE_LOSSES = 3;

    /** Whether the group goes on after the loss of a rank, even if no restart is allowed. */
    public enum Group {
        FIXED,
        ELASTIC
    }

    /** The ranks whose values form a checkpoint. */
    public enum CheckpointRanks {
        RANK_0,
        EVERY_RANK
    }

    /**
     * How often and after which pauses a failed training run starts again.
     *
     * @param most the largest number of restarts
     * @param firstPauseNanos the pause before the first restart
     * @param factor each pause is this many times as long as the one before; at least 1
     * @param withinNanos the longest time from the start of the run to the start of the last restart
     */
    public record Restarts(int most, long firstPauseNanos, double factor, long withinNanos) {
        /** No limit: longer than any run, and small enough that sums do not overflow. */
        public static final long ANY_TIME = Long.MAX_VALUE / 4;

        public Restarts {
            if (most < 0) throw new IllegalArgumentException("A plan for " + most + " restarts");
        }

        /** The pause before this restart, which is counted from 1. */
        long pauseNanos(int restart) {
            return (long) Math.min(firstPauseNanos * Math.pow(factor, restart - 1.0), (double) ANY_TIME);
        }
    }

    /**
     * The time limits of an attempt.
     *
     * @param startNanos from the reservation until every worker is ready
     * @param reportNanos from the arrival of the first rank at a report until the arrival of the last one
     * @param stopNanos for the ranks of a failed attempt to end by themselves
     */
    public record Limits(long startNanos, long reportNanos, long stopNanos) {}
}

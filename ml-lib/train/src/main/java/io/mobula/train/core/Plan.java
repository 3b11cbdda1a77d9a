package io.mobula.train.core;

import io.mobula.api.spi.rule.RetryRule;

/**
 * The settings of a training run that its decisions need: the kind of group, restarts and time limits.
 *
 * @param group whether the group follows the cluster
 * @param checkpointRanks the ranks whose values form a checkpoint
 * @param restarts how often, and after which pauses, the whole group may start again
 * @param limits how long each phase may take
 */
public record Plan(Group group, CheckpointRanks checkpointRanks, RetryRule restarts, Limits limits) {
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
     * The time limits of an attempt.
     *
     * @param startNanos from the reservation until every worker is ready
     * @param reportNanos from the arrival of the first rank at a report until the arrival of the last one
     * @param stopNanos for the ranks of a failed attempt to end by themselves
     */
    public record Limits(long startNanos, long reportNanos, long stopNanos) {}
}

package io.mobula.train.core;

import java.util.OptionalInt;

/**
 * The reason why an attempt ends.
 *
 * @param rank the rank that reported the failure; empty if it concerns the whole group
 * @param text a sentence without its full stop, {@code rank 1 (node-2) failed: java.io.IOException: …}
 */
public record Failure(Kind kind, OptionalInt rank, String text, Remedy remedy) {
    /**
     * How likely the failure is the cause when an attempt has several; the last kind is the most likely. Among failures
     * of the same kind, the first one is taken as the cause.
     */
    public enum Kind {
        /** A neighbour told a rank that it leaves. That neighbour reports a failure of its own. */
        RELAYED,
        /** A rank failed because another one had failed. */
        COLLATERAL,
        /** Something did not happen in time. */
        LATE,
        /**
         * The process or the loop of a rank failed, the loops of the ranks do not match, or the cluster has no room.
         */
        PRIMARY
    }

    /** Whether a new attempt may help. */
    public enum Remedy {
        RESTART,
        /** A process or a connection was lost, and the loop is not known to be at fault. */
        REGROUP,
        /** The same, while a node of the group was being drained. */
        MOVE,
        NONE
    }

    static Failure late(String text) {
        return new Failure(Kind.LATE, OptionalInt.empty(), text, Remedy.RESTART);
    }

    /** An error in the training program, which a restart cannot fix. */
    public static Failure programError(String text) {
        return new Failure(Kind.PRIMARY, OptionalInt.empty(), text, Remedy.NONE);
    }

    /** This failure in an attempt with a drained node, which explains a lost process. */
    public Failure duringDrain() {
        return remedy == Remedy.REGROUP ? new Failure(kind, rank, text, Remedy.MOVE) : this;
    }

    /** Chooses the more likely cause of two failures in one attempt, of which this is the earlier one. */
    Failure or(Failure later) {
        return later.kind.compareTo(kind) > 0 ? later : this;
    }
}

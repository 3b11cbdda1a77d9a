package io.mobula.train.collective;

import io.mobula.api.error.CodedException;
import java.util.Map;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a call on a {@link Collective} fails, or when the ranks cannot connect to one another.
 *
 * <p>The message names the call, the rank that caused the failure if it is known, and what happened.
 */
public final class CollectiveException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The reason of the failure. */
    public enum Reason {
        /**
         * The connection to a rank broke: its process died, or the network failed. Remedy: Do not catch it:
         * {@code retry(…)} restarts the group.
         */
        PEER_LOST,
        /** Another rank's loop threw. Remedy: Fix that failure. */
        PEER_LEFT,
        /** No data moved for the trainer's {@code timeout}. Remedy: Check the named ranks, or raise {@code timeout}. */
        TIMED_OUT,
        /**
         * Ranks made different calls or passed different lengths, or one ended after fewer calls. There is no restart.
         * Remedy: Make the same calls on all ranks.
         */
        MISMATCH,
        /**
         * The program that created the group has ended it, because another rank failed or a new group takes over.
         * Remedy: Do not catch it. If a rank failed, fix that failure.
         */
        ABORTED,
        /**
         * The ranks could not connect in time. Remedy: Open {@code node.port-range} between the nodes, or raise
         * {@code startTimeout}.
         */
        NOT_JOINED,
        /** The thread was interrupted. Remedy: Do not catch it. */
        INTERRUPTED
    }

    private final Reason reason;
    private final @Nullable Integer blamed;

    private CollectiveException(Reason reason, @Nullable Integer blamed, String message, @Nullable Throwable cause) {
        super("COLLECTIVE_" + reason, message, Map.of(), cause);
        this.reason = reason;
        this.blamed = blamed;
    }

    static CollectiveException of(Reason reason, String message) {
        return new CollectiveException(reason, null, message, null);
    }

    static CollectiveException of(Reason reason, String message, Throwable cause) {
        return new CollectiveException(reason, null, message, cause);
    }

    static CollectiveException blaming(int rank, Reason reason, String message) {
        return new CollectiveException(reason, rank, message, null);
    }

    /** The exception that ends the group from outside. */
    public static CollectiveException aborted(String why) {
        return of(Reason.ABORTED, why);
    }

    /** The same failure, with an exception that this rank's own code threw because of it. */
    public CollectiveException during(Throwable own) {
        return new CollectiveException(reason, blamed, detail(), own);
    }

    /** The same failure for a further call, with the stack trace of that call and the first failure as its cause. */
    CollectiveException again() {
        return new CollectiveException(reason, blamed, detail(), this);
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public String codeName() {
        return "COLLECTIVE_" + reason;
    }

    /** The rank that caused the failure, if it is known. */
    public OptionalInt blamed() {
        return blamed == null ? OptionalInt.empty() : OptionalInt.of(blamed);
    }

    /** Whether another rank caused the failure, and this one only noticed it. */
    public boolean isCollateral() {
        return switch (reason) {
            case PEER_LOST, PEER_LEFT, ABORTED, NOT_JOINED -> true;
            case TIMED_OUT, MISMATCH, INTERRUPTED -> false;
        };
    }
}

package io.mobula.train.checkpoint;

import io.mobula.api.error.CodedException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A checkpoint cannot be written or read; the message names the file or class, the cause and the remedy. */
public final class CheckpointException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The kind of failure. Each kind has its own remedy. */
    public enum Reason {
        /** The folder cannot be created, read or written. Remedy: Fix its permissions, or choose another. */
        FOLDER_UNUSABLE,
        /** The disk is full. The run continues. Remedy: Free space, or keep fewer checkpoints. */
        FOLDER_FULL,
        /** Another run uses the folder. Remedy: Wait, or choose another name. */
        FOLDER_IN_USE,
        /**
         * An earlier run of this name left checkpoints in the folder. Remedy: Call {@link Checkpoints#resume}, rename,
         * or delete them.
         */
        EARLIER_RUN,
        /**
         * A {@code perRank()} checkpoint has another number of ranks. Remedy: Use that number, or begin anew from
         * {@code Checkpoint.open(…)}.
         */
        OTHER_RANKS,
        /** The value cannot be encoded. Remedy: Use records, arrays and collections, or a {@code CheckpointFormat}. */
        NOT_WRITABLE,
        /** A file of the checkpoint is missing or changed. Remedy: Use another checkpoint, as {@code resume()} does. */
        CORRUPT,
        /**
         * The checkpoint is intact, but has another class or format. Remedy: Use the class and the format that wrote
         * it.
         */
        NOT_READABLE,
        /**
         * The checkpoint's arrays differ in number or length from the model's. Remedy: Use the model that wrote it, or
         * another name.
         */
        OTHER_MODEL
    }

    private final Reason reason;

    CheckpointException(Reason reason, String message, @Nullable Throwable cause) {
        super("CHECKPOINT_" + reason, message, Map.of(), cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public String codeName() {
        return "CHECKPOINT_" + reason;
    }
}

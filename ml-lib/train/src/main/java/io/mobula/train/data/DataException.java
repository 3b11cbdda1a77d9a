package io.mobula.train.data;

import io.mobula.api.error.CodedException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A data set cannot be read; the message names the shard, the cause and the remedy. */
public final class DataException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The kind of failure. Each kind has its own remedy. */
    public enum Reason {
        /** No shard has a row. Remedy: Check the shards and the loader. */
        EMPTY,
        /**
         * The loader of a shard threw an exception, which is the cause. Remedy: Fix the cause. Every node must be able
         * to read every shard.
         */
        SHARD_UNREADABLE,
        /**
         * A shard has another number of rows than was counted or given. Remedy: Correct the number. Do not change
         * shards during a run.
         */
        SHARD_CHANGED,
        /**
         * A position within an epoch belongs to other shards or another seed. Remedy: Use the position's shards and
         * seed, or {@code DataPosition.startOf(epoch)}.
         */
        OTHER_POSITION
    }

    private final Reason reason;

    DataException(Reason reason, String message, @Nullable Throwable cause) {
        super("DATA_" + reason, message, Map.of(), cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }

    @Override
    public String codeName() {
        return "DATA_" + reason;
    }
}

package io.mobula.data.plan;

import io.mobula.api.resource.Bytes;
import java.io.Serializable;

/**
 * The sizes that bound the work of one task.
 *
 * @param shardBytes the size that sources aim at when they divide their input
 * @param memoryBytes the memory of DuckDB in one task
 */
public record Limits(long shardBytes, long memoryBytes) implements Serializable {
    public static final Limits DEFAULT =
            new Limits(Bytes.mebi(64).count(), Bytes.gibi(1).count());

    /** The limits of a table with two inputs: each is this one's, unless that is the default. */
    public Limits or(Limits other) {
        return new Limits(
                shardBytes == DEFAULT.shardBytes ? other.shardBytes : shardBytes,
                memoryBytes == DEFAULT.memoryBytes ? other.memoryBytes : memoryBytes);
    }

    public Limits {
        if (shardBytes <= 0 || memoryBytes <= 0) {
            throw new IllegalArgumentException("shardSize and taskMemory must be above 0");
        }
    }
}

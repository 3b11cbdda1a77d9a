package io.mobula.data.plan;

import io.mobula.data.TableException;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.io.Serializable;
import java.util.List;
import java.util.OptionalLong;

/** The part of a source that one task reads. It travels to the task, and gives the same rows in every attempt. */
public interface Shard extends Serializable {
    /** Runs in the task. Returns a {@code SELECT} with exactly the columns and types of the source's schema. */
    String open(Session session) throws IOException;

    /** The number of rows, if it is known exactly without reading them. */
    default OptionalLong rows() {
        return OptionalLong.empty();
    }

    /**
     * Whether equal shards have equal rows, also in another process. A shard of files holds their versions for that.
     * Otherwise an interrupted step computes this shard again.
     */
    default boolean isRepeatable() {
        return false;
    }

    /** The same rows in order, as up to this many even shards. A shard that cannot read a part of its rows stays whole. */
    default List<? extends Shard> divide(int parts) {
        return List.of(this);
    }

    /** Runs in the task after the rows were read, also if that failed. Throws if the input has changed meanwhile. */
    default void verify() {}

    /** Adds what the shard knows, such as its file, to a failure of the task. The cause may lie in a later step. */
    default TableException explain(TableException failure) {
        return failure;
    }
}

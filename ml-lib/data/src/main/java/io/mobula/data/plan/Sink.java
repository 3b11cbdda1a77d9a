package io.mobula.data.plan;

import io.mobula.data.sql.Relation;
import java.io.IOException;
import java.io.Serializable;

/**
 * The end of a shard's chain. It may run several times for one shard, even at the same time, so its output must stay
 * private until the driver commits the results of all shards.
 *
 * @param <R> the serializable result that goes to the driver
 */
public interface Sink<R> extends Serializable {
    /** Runs in the task. */
    Output<R> write(ShardRun run, Relation rows) throws IOException;

    /** @param rows the number of rows that reached the sink */
    record Output<R>(R value, long rows) implements Serializable {}
}

package io.mobula.data.plan;

import io.mobula.data.Schema;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.IOException;
import java.io.Serializable;
import java.util.Optional;

/** An operator that needs only the rows of one shard. */
public interface Step extends Serializable {
    /** Runs on the driver before any task. Checks the step against its input, and returns the columns of its output. */
    Schema schema(Session session, Schema input);

    /** Runs in the task. Returns a {@code SELECT} with the columns that {@link #schema} has announced. */
    String apply(ShardRun run, Relation input) throws IOException;

    /** One line for {@code explain()}, such as {@code where delay > 15}. */
    String describe();

    /** Whether the output has exactly one row for each row of the input. */
    default boolean keepsRows() {
        return false;
    }

    /** Whether its SQL {@linkplain Sql#hasChance draws random values}. */
    default boolean hasChance() {
        return false;
    }

    /** The step as this action runs it. */
    default Step in(Job job, Schema input) {
        return this;
    }

    /** The actors that must run this step. They then run the shard's whole chain, instead of a task. */
    default Optional<Pool> pool() {
        return Optional.empty();
    }
}

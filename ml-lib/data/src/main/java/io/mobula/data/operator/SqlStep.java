package io.mobula.data.operator;

import io.mobula.data.Schema;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Step;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;

/** A step that wraps its input in another query, so DuckDB optimizes both as one. */
public interface SqlStep extends Step {
    String query(Relation input);

    @Override
    default Schema schema(Session session, Schema input) {
        return session.describe(query(Relation.empty(input)));
    }

    @Override
    default String apply(ShardRun run, Relation input) {
        return query(input);
    }
}

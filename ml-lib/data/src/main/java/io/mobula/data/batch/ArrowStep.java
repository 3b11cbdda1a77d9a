package io.mobula.data.batch;

import io.mobula.data.ArrowFunction;
import io.mobula.data.Schema;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.QueryStream.Types;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Step;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import io.mobula.data.vector.VectorBatches;
import io.mobula.data.vector.VectorTypes;
import java.util.List;
import java.util.Optional;

/** Takes the rows of a shard through a function over Arrow's vectors. The function gets the actor's model, if there is one. */
public record ArrowStep(Schema out, int batchRows, ArrowFunction.WithModel<Optional<Object>> function) implements Step {
    public ArrowStep {
        if (out.columns().isEmpty()) throw new IllegalArgumentException("A table needs at least one column");
        if (batchRows < 1) throw new IllegalArgumentException("batchSize must be at least 1, but is " + batchRows);
    }

    @SuppressWarnings("unchecked") // the factory of the step's pool has made the model
    public static <M> ArrowStep withModel(Schema out, int batchRows, ArrowFunction.WithModel<M> function) {
        return new ArrowStep(out, batchRows, (model, in, made) -> function.apply((M) model.orElseThrow(), in, made));
    }

    public static ArrowStep of(Schema out, int batchRows, ArrowFunction function) {
        return new ArrowStep(out, batchRows, (_, in, made) -> function.apply(in, made));
    }

    @Override
    public Schema schema(Session session, Schema input) {
        return checked(session, input, out);
    }

    /** Returns the output's columns, if Arrow can hold them and those of the input. */
    static Schema checked(Session session, Schema input, Schema out) {
        VectorTypes.check(JavaRows.arrowTypes(session, input, Types.LOSSLESS));
        VectorTypes.check(JavaRows.arrowTypes(session, out, Types.LOSSLESS));
        return session.describe(Sql.empty(out));
    }

    @Override
    public String apply(ShardRun run, Relation input) {
        Session session = run.session();
        List<ArrowType> made = JavaRows.arrowTypes(session, out, Types.PLAIN);
        var slices = new Slices(session, input.query(), batchRows, Types.PLAIN);
        var vectors = new VectorBatches(slices.type().children(), made);
        ArrowFunction call = (in, rows) -> function.apply(run.actor(), in, rows);
        String view = JavaRows.register(
                session, made, slices.mapWhole((batch, buffers) -> vectors.map(batch, call, buffers)));
        return JavaRows.select(view, out, i -> i);
    }

    @Override
    public String describe() {
        return "map Arrow batches to " + String.join(", ", out.names()) + " in Java";
    }
}

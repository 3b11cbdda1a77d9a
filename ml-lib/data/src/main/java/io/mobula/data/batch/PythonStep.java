package io.mobula.data.batch;

import io.mobula.data.Schema;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.QueryStream.Types;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Step;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.vector.IpcBatches;
import io.mobula.python.PythonBatches;
import java.util.List;

/** Takes the rows of a shard through the Python object of a pool's actor. */
public record PythonStep(Schema out, int batchRows) implements Step {
    public PythonStep {
        if (out.columns().isEmpty()) throw new IllegalArgumentException("A table needs at least one column");
    }

    @Override
    public Schema schema(Session session, Schema input) {
        return ArrowStep.checked(session, input, out);
    }

    @Override
    public String apply(ShardRun run, Relation input) {
        Session session = run.session();
        var model = (PythonBatches) run.actor().orElseThrow();
        List<ArrowType> made = JavaRows.arrowTypes(session, out, Types.PLAIN);
        var slices = new Slices(session, input.query(), batchRows, Types.PLAIN);
        var batches = new IpcBatches(slices.type().children());
        var results = new IpcBatches(made);
        String view = JavaRows.register(
                session,
                made,
                slices.mapWhole(
                        (batch, buffers) -> results.read(model.map(batches.write(batch), results.schema()), buffers)));
        return JavaRows.select(view, out, i -> i);
    }

    @Override
    public String describe() {
        return "map Arrow batches to " + String.join(", ", out.names()) + " in Python";
    }
}

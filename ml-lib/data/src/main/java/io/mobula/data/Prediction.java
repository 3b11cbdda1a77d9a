package io.mobula.data;

import io.mobula.api.ObjectRef;
import io.mobula.data.batch.BatchFunction;
import io.mobula.data.batch.JavaStep;
import io.mobula.data.batch.RowWriter;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Plan;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Stage;
import io.mobula.data.plan.Step;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.train.feature.RowModel;
import java.util.List;
import java.util.stream.Stream;

/** Adds a model's predictions as a column. An action stores the model once, and each task fetches it once. */
record Prediction(Plan input, String name, RowModel model) implements Plan {
    @Override
    public Stage open(Job job) {
        Stage stage = job.open(input);
        for (String column : model.columns()) {
            String spelled = stage.schema().column(column).name();
            if (!spelled.equals(column))
                throw new TableException(
                        TableException.Code.TABLE_BAD_COLUMN,
                        "The model needs the column '" + column + "', but the table has '" + spelled + "'. Rename it.");
        }
        ObjectRef<RowModel> stored = job.mobula().put(model);
        job.onClose(stored::release);
        return stage.then(job, new Predict(name, model.outputs() == 1, stored));
    }

    @Override
    public String describe() {
        return describe(name);
    }

    private static String describe(String name) {
        return "column " + name + " from a model";
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }

    private record Predict(String name, boolean isSingle, ObjectRef<RowModel> model) implements Step {
        @Override
        public Schema schema(Session session, Schema input) {
            return inJava().schema(session, input);
        }

        @Override
        public String apply(ShardRun run, Relation input) {
            return inJava().apply(run, input);
        }

        private JavaStep<Row> inJava() {
            RowModel fetched = model.get();
            return JavaStep.of(
                    JavaStep.Effect.ADD,
                    Row.class,
                    RowWriter.values(name, isSingle ? float.class : float[].class),
                    new BatchFunction.Whole<>(rows -> Stream.of(fetched.predictAll(Encoding.maps(rows)))
                            .map(values -> isSingle ? (Object) values[0] : values)
                            .toList()));
        }

        @Override
        public String describe() {
            return Prediction.describe(name);
        }
    }
}

package io.mobula.data.plan;

import io.mobula.data.Schema;
import java.io.Serializable;
import java.util.List;
import java.util.stream.IntStream;

/** A tree of operators, with sources as its leaves. */
public interface Plan extends Serializable {
    /** Checks the operator and finds its columns. Call it through {@link Job#open}. */
    Stage open(Job job);

    /** One line for {@code explain()}. */
    String describe();

    List<Plan> inputs();

    record Read(Source source) implements Plan {
        @Override
        public Stage open(Job job) {
            Source.Scan scan = source.open(job);
            return Stage.ofShards(scan.schema(), scan.shards());
        }

        @Override
        public String describe() {
            return source.describe();
        }

        @Override
        public List<Plan> inputs() {
            return List.of();
        }
    }

    record Then(Plan input, Step step) implements Plan {
        @Override
        public Stage open(Job job) {
            Stage stage = job.open(input);
            Schema schema = step.schema(job.session(), stage.schema());
            return new Stage(schema, () -> {
                List<Chain> chains = stage.chains();
                return IntStream.range(0, chains.size())
                        .mapToObj(i -> chains.get(i).then(step, i, schema))
                        .toList();
            });
        }

        @Override
        public String describe() {
            return step.describe();
        }

        @Override
        public List<Plan> inputs() {
            return List.of(input);
        }
    }
}

package io.mobula.data.plan;

import java.io.Serializable;
import java.util.List;

/** A tree of operators, with sources as its leaves. */
public interface Plan extends Serializable {
    /** Checks the operator and finds its columns. Call it through {@link Job#open}. */
    Stage open(Job job);

    /** One line for {@code explain()}. */
    String describe();

    List<Plan> inputs();

    /** Whether the order of the rows follows from the input alone, and not from how it was divided. */
    default boolean isOrdered() {
        return inputs().stream().allMatch(Plan::isOrdered);
    }

    /** Whether the SQL of this operator or of an earlier one draws random values. */
    default boolean hasChance() {
        return inputs().stream().anyMatch(Plan::hasChance);
    }

    /** The operators in the order in which they run, one on each line. A second input is indented. */
    default String explain() {
        var text = new StringBuilder();
        for (Plan input : inputs()) text.append(input.explain().indent(text.isEmpty() ? 0 : 4));
        return text.append(describe()).toString();
    }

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
            return stage.then(job, step.in(job, stage.schema()));
        }

        @Override
        public boolean hasChance() {
            return step.hasChance() || input.hasChance();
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

package io.mobula.data.plan;

import io.mobula.data.Schema;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An opened plan: its columns are known, and its rows are one {@link Chain} for each shard. */
public final class Stage {
    private final Schema schema;
    private final Supplier<List<Chain>> supplier;
    private @Nullable List<Chain> chains;

    public Stage(Schema schema, Supplier<List<Chain>> chains) {
        this.schema = schema;
        this.supplier = chains;
    }

    public static Stage ofShards(Schema schema, Supplier<List<? extends Shard>> shards) {
        return new Stage(
                schema,
                () -> shards.get().stream()
                        .map(shard -> Chain.of(shard, schema))
                        .toList());
    }

    public Schema schema() {
        return schema;
    }

    /** At least one chain, in the order of the rows. The first call runs the shuffles that come before this stage. */
    public List<Chain> chains() {
        if (chains == null) {
            List<Chain> found = supplier.get();
            chains = found.isEmpty() ? List.of(Chain.of(new Empty(schema), schema)) : found;
        }
        return chains;
    }

    /** Checks the step, and appends it to each chain. */
    public Stage then(Job job, Step step) {
        Schema output = step.schema(job.session(), schema);
        return new Stage(output, () -> {
            // One actor runs a whole chain, so the rows of an earlier pool are stored first.
            boolean secondPool = step.pool().isPresent()
                    && chains().stream().anyMatch(chain -> chain.pool().isPresent());
            Stage input = secondPool ? Blocks.store(job, "map", this).stage(job) : this;
            return input.thenEach(output, _ -> step).chains();
        });
    }

    /** Appends a step of its own to the chain of each position. The steps are not checked. */
    public Stage thenEach(Schema output, IntFunction<Step> steps) {
        return new Stage(
                output,
                () -> IntStream.range(0, chains().size())
                        .mapToObj(i -> chains().get(i).then(steps.apply(i), i, output))
                        .toList());
    }

    private record Empty(Schema schema) implements Shard {
        @Override
        public String open(Session session) {
            return Sql.empty(schema);
        }

        @Override
        public OptionalLong rows() {
            return OptionalLong.of(0);
        }

        @Override
        public boolean isRepeatable() {
            return true;
        }
    }
}

package io.mobula.data.operator;

import io.mobula.data.plan.Job;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.Relation;

/** Counts rows. */
public record Count() implements Sink<Long> {
    public static long of(Job job, Stage stage) {
        return job.run("count", stage, new Count()).stream()
                .mapToLong(Output::rows)
                .sum();
    }

    @Override
    public Output<Long> write(ShardRun run, Relation rows) {
        long count = run.session().number("SELECT count(*)" + rows.from());
        return new Output<>(count, count);
    }
}

package io.mobula.data.operator;

import io.mobula.data.plan.Job;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.Relation;
import java.util.stream.LongStream;

/** Counts rows. */
public record Count() implements Sink<Long> {
    public static long of(Job job, Stage stage) {
        return LongStream.of(ofEachShard(job, stage)).sum();
    }

    static long[] ofEachShard(Job job, Stage stage) {
        if (stage.chains().stream().allMatch(chain -> chain.rows().isPresent())) {
            return stage.chains().stream()
                    .mapToLong(chain -> chain.rows().orElseThrow())
                    .toArray();
        }
        return job.run("count", stage, new Count()).stream()
                .mapToLong(Output::rows)
                .toArray();
    }

    @Override
    public Output<Long> write(ShardRun run, Relation rows) {
        long count = run.session().number("SELECT count(*)" + rows.from());
        return new Output<>(count, count);
    }
}

package io.mobula.data.text;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.file.FileGroups;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Limits;
import io.mobula.data.plan.Shard;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs the first pass over text files: in tasks if they are large, and else in this thread. */
public final class Surveyor {
    private static final Schema NO_ROWS = new Schema(List.of(new Column("none", "BOOLEAN")));

    /** The survey of one range of a file. */
    public interface Work<R> extends Serializable {
        long bytes();

        Sink.Output<R> run();
    }

    private final @Nullable Job job;

    /** @param job null to run all in this thread */
    public Surveyor(@Nullable Job job) {
        this.job = job;
    }

    public long shardBytes() {
        return (job == null ? Limits.DEFAULT : job.limits()).shardBytes();
    }

    /** Returns the results in the order of the work. */
    public <R> List<R> run(String label, List<? extends Work<R>> work) {
        List<List<Work<R>>> batches = FileGroups.bySize(List.<Work<R>>copyOf(work), Work::bytes, shardBytes());
        if (job == null || batches.size() < 2)
            return work.stream().map(each -> each.run().value()).toList();
        List<Batch<R>> shards = batches.stream().map(Batch::new).toList();
        return job.run(label, Stage.ofShards(NO_ROWS, () -> shards), new Results<R>()).stream()
                .flatMap(output -> output.value().stream())
                .toList();
    }

    /** A shard without rows. As a shard, the work gets the job's bounds, progress and cancellation. */
    private record Batch<R>(List<Work<R>> work) implements Shard {
        @Override
        public String open(Session session) {
            return Sql.empty(NO_ROWS);
        }
    }

    private record Results<R>() implements Sink<List<R>> {
        @Override
        @SuppressWarnings("unchecked") // run() pairs the shards with this sink
        public Output<List<R>> write(ShardRun run, Relation rows) {
            List<Output<R>> outputs =
                    ((Batch<R>) run.shard()).work().stream().map(Work::run).toList();
            return new Output<>(
                    outputs.stream().map(Output::value).toList(),
                    outputs.stream().mapToLong(Output::rows).sum());
        }
    }
}

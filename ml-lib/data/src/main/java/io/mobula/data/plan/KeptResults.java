package io.mobula.data.plan;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.data.plan.Sink.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Runs a stage whose results are too large for the driver. They stay in the object store, also after the job. */
public final class KeptResults {
    private KeptResults() {}

    /**
     * Returns a handle for the result of each shard, in order.
     *
     * @param handle gets the ref of a result and its number of rows
     */
    public static <R> List<R> of(
            Job job, String label, Stage stage, Sink<R> sink, BiFunction<ObjectRef<Output<R>>, Long, R> handle) {
        var refs = new ArrayList<ObjectRef<?>>();
        var handles = new ArrayList<R>();
        try {
            job.<R>start(label, stage.chains(), _ -> sink, ShardTasks.Ahead.UNBOUNDED, (_, result) -> {
                        refs.add(result);
                        long rows = keep(job.mobula(), result);
                        return new Output<>(handle.apply(result, rows), rows);
                    })
                    .forEachRemaining(output -> handles.add(output.value()));
            return handles;
        } catch (RuntimeException e) {
            refs.forEach(ObjectRef::release);
            throw e;
        }
    }

    /** Returns the number of rows, without fetching them. */
    private static <R> long keep(Mobula mobula, ObjectRef<Output<R>> result) {
        // The actors and stored blocks that a shard needs end with the job, so it may be unable to run again.
        if (mobula.cluster().nodes().size() > 1)
            mobula.persist(result).exceptionally(_ -> null).join();
        ObjectRef<Long> counted = mobula.task()
                .name("count rows")
                .cpus(0)
                .submit(() -> result.get().rows());
        try {
            return ShardTasks.get(counted);
        } finally {
            counted.release();
        }
    }
}

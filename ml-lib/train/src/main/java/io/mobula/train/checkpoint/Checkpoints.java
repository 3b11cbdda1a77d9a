package io.mobula.train.checkpoint;

import io.mobula.api.spi.NamedMetrics;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Settings for the checkpoints of a run: their folder, their format, and which of them are kept.
 *
 * {@snippet :
 * Checkpoints.in(Path.of("runs")).keepHighest(3, Epoch.class, Epoch::accuracy).resume()
 * }
 *
 * <p>Immutable: each method returns a new value.
 */
public final class Checkpoints {
    private static final Retention NEWEST_ONLY = new Retention(1, 0, Retention.Goal.HIGHEST);

    private final Path folder;
    private final Retention retention;
    private final @Nullable Metric<?> metric;
    private final Start start;
    private final Scope scope;
    private final CheckpointFormat format;

    private Checkpoints(
            Path folder,
            Retention retention,
            @Nullable Metric<?> metric,
            Start start,
            Scope scope,
            CheckpointFormat format) {
        this.folder = folder;
        this.retention = retention;
        this.metric = metric;
        this.start = start;
        this.scope = scope;
        this.format = format;
    }

    /** The treatment of checkpoints that an earlier run with the same name has left. */
    public enum Start {
        /** The run fails with {@code EARLIER_RUN} if there are any. */
        ANEW,
        /** The run continues from the newest checkpoint. */
        RESUME
    }

    /** The ranks whose values are stored in a checkpoint. */
    public enum Scope {
        /** Only the value of rank 0 is stored. All ranks get it after a restart. */
        RANK_0,
        /** The values of all ranks are stored. Each rank gets its own after a restart. */
        EVERY_RANK
    }

    private record Metric<M>(Class<M> type, ToDoubleFunction<? super M> value) {
        double of(Object metrics) {
            if (type.isInstance(metrics)) return value.applyAsDouble(type.cast(metrics));
            throw new IllegalArgumentException("Checkpoints are ranked by a metric of " + type.getName()
                    + ", but the loop reports " + metrics.getClass().getName());
        }

        void checkDirection(Object metrics, Retention.Goal goal) {
            if (!type.isInstance(metrics)) return;
            NamedMetrics.find(type.cast(metrics), value).ifPresent(read -> {
                boolean higher = read.better() == NamedMetrics.Better.HIGHER;
                if (higher == (goal == Retention.Goal.HIGHEST)) return;
                throw new IllegalArgumentException("The run would keep its worst checkpoints, because "
                        + (higher ? "higher" : "lower") + " values of " + read.name() + " are better. Use "
                        + (higher ? "keepHighest" : "keepLowest") + "(…)");
            });
        }
    }

    /**
     * Stores checkpoints in a subfolder with the run's name, on the machine that calls {@code fit}. By default only the
     * newest checkpoint is kept.
     */
    public static Checkpoints in(Path folder) {
        return new Checkpoints(folder, NEWEST_ONLY, null, Start.ANEW, Scope.RANK_0, CheckpointFormat.standard());
    }

    /** Keeps this many of the newest checkpoints. Default 1. */
    public Checkpoints keepNewest(int count) {
        return new Checkpoints(
                folder, new Retention(count, retention.best(), retention.goal()), metric, start, scope, format);
    }

    /**
     * Also keeps the checkpoints with the highest values of this metric. Each rank's value counts with the rows that it
     * has read from a data set. With several data sets, a checkpoint is better only if it is so with the rows of each. In a loop without a data set, a checkpoint is better only if all ranks agree.
     * Up to 10 checkpoints that are undecided in this way are kept.
     */
    public <M> Checkpoints keepHighest(int count, Class<M> metrics, ToDoubleFunction<? super M> value) {
        return ranked(count, Retention.Goal.HIGHEST, new Metric<M>(metrics, value));
    }

    /** Like {@link #keepHighest}, with the lowest values. */
    public <M> Checkpoints keepLowest(int count, Class<M> metrics, ToDoubleFunction<? super M> value) {
        return ranked(count, Retention.Goal.LOWEST, new Metric<M>(metrics, value));
    }

    private Checkpoints ranked(int count, Retention.Goal goal, Metric<?> by) {
        if (metric != null && goal != retention.goal())
            throw new IllegalStateException(
                    "Checkpoints are ranked by one metric, so keepHighest and keepLowest cannot be combined. Remove one");
        return new Checkpoints(folder, new Retention(retention.newest(), count, goal), by, start, scope, format);
    }

    /**
     * Continues from the newest checkpoint of an earlier run with the same name, if there is one. Without this setting,
     * such checkpoints cause an error.
     */
    public Checkpoints resume() {
        return new Checkpoints(folder, retention, metric, Start.RESUME, scope, format);
    }

    /** Stores the value of every rank, not only that of rank 0. Use it for state that is divided among the ranks. */
    public Checkpoints perRank() {
        return new Checkpoints(folder, retention, metric, start, Scope.EVERY_RANK, format);
    }

    public Checkpoints format(CheckpointFormat form) {
        return new Checkpoints(folder, retention, metric, start, scope, form);
    }

    public Path folder() {
        return folder;
    }

    public Start start() {
        return start;
    }

    public Scope scope() {
        return scope;
    }

    public CheckpointFormat format() {
        return format;
    }

    Retention retention() {
        return retention;
    }

    /** Whether {@link #keepHighest} or {@link #keepLowest} was called. */
    public boolean hasMetric() {
        return metric != null;
    }

    /**
     * Calculates the plain mean of the metric over all ranks, added in their order. Empty if no metric was set.
     *
     * <p>Failure: {@code IllegalArgumentException} for metrics of another type, or if they are {@link NamedMetrics} and
     * the worst values would be kept.
     */
    public OptionalDouble rank(List<? extends Object> metricsOfRanks) {
        if (metric == null || metricsOfRanks.isEmpty()) return OptionalDouble.empty();
        metric.checkDirection(metricsOfRanks.getFirst(), retention.goal());
        return metricsOfRanks.stream().mapToDouble(metric::of).average();
    }
}

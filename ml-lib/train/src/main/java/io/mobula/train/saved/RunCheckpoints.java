package io.mobula.train.saved;

import io.mobula.train.checkpoint.Checkpoint;
import io.mobula.train.checkpoint.CheckpointException;
import io.mobula.train.checkpoint.CheckpointStore;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.group.GroupSize;
import io.mobula.train.group.TrainSettings;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The checkpoints of a run: the newest one in memory, for restarts, and those that are to be kept in a folder, if there
 * is one.
 *
 * <p>If the folder accepts no checkpoint, for example because the disk is full, the run continues. The newest
 * checkpoint is in memory, and the next commit tries the folder again.
 *
 * <p>Thread safety: one thread.
 */
public final class RunCheckpoints implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunCheckpoints.class);

    private final @Nullable CheckpointStore store;
    private final Optional<Checkpoints> policy;
    private Saved newest;
    private boolean hasWarned;

    /**
     * A checkpoint in memory.
     *
     * @param step the step that it belongs to; 0 before the first checkpoint
     * @param parts the encoded values, by rank
     */
    public record Saved(long step, SortedMap<Integer, byte[]> parts) {}

    private RunCheckpoints(@Nullable CheckpointStore store, TrainSettings settings) {
        this.store = store;
        this.policy = settings.checkpoints();
        this.newest = store == null ? new Saved(0, Collections.emptySortedMap()) : read(resume(store, settings.size()));
    }

    /** The checkpoint must fit every size that the group may get. */
    private static Optional<Checkpoint> resume(CheckpointStore store, GroupSize size) {
        Optional<Checkpoint> newest = store.resume(size.most());
        boolean perRank = newest.filter(found -> found.ranks().size() > 1).isPresent();
        return perRank && size.fewest() < size.most() ? store.newest(size.fewest()) : newest;
    }

    public static RunCheckpoints open(TrainSettings settings, String run) {
        @Nullable
        CheckpointStore store = settings.checkpoints()
                .map(policy -> CheckpointStore.open(policy, run))
                .orElse(null);
        try {
            return new RunCheckpoints(store, settings);
        } catch (RuntimeException e) {
            if (store != null) store.close();
            throw e;
        }
    }

    private static Saved read(Optional<Checkpoint> checkpoint) {
        var parts = new TreeMap<Integer, byte[]>();
        checkpoint.ifPresent(found -> found.ranks().forEach(rank -> parts.put(rank, found.bytes(rank))));
        return new Saved(checkpoint.map(Checkpoint::step).orElse(0L), parts);
    }

    /** Sets the checkpoint from which the first attempt begins. */
    public void continueFrom(Saved checkpoint) {
        newest = checkpoint;
    }

    /** Deletes all checkpoints, so that the first attempt starts from the beginning. */
    public void discard() {
        if (store != null) store.clear();
        newest = new Saved(0, Collections.emptySortedMap());
    }

    /** The checkpoint that a restart continues from. */
    public Saved newest() {
        return newest;
    }

    /**
     * Keeps a checkpoint in memory and writes it to the folder. Returns the error if the folder does not accept it.
     *
     * @param rows for each data set, the weight of each rank's metrics; empty if the weights are unknown
     */
    public Optional<CheckpointException> commit(
            long step, List<Record> metrics, List<List<Long>> rows, SortedMap<Integer, byte[]> parts) {
        OptionalDouble metric =
                policy.isEmpty() ? OptionalDouble.empty() : policy.get().rank(metrics);
        List<Double> values = metric.isEmpty() ? List.of() : differentValues(metrics);
        if (!values.isEmpty() && !rows.isEmpty()) {
            List<Double> means = finiteMeans(values, rows);
            if (!means.isEmpty())
                metric = means.stream().mapToDouble(Double::doubleValue).average();
            values = means.stream().distinct().count() > 1 ? means : List.of();
        }
        metric.ifPresent(mean -> warnOnce(step, mean));
        newest = new Saved(step, parts);
        if (store == null) return Optional.empty();
        try {
            store.commit(step, metric, values, parts);
            return Optional.empty();
        } catch (CheckpointException e) {
            return Optional.of(e);
        }
    }

    /** The metric of each rank. Empty if all have the same. */
    private List<Double> differentValues(List<Record> metrics) {
        List<Double> values = metrics.stream()
                .map(own -> policy.orElseThrow().rank(List.of(own)).orElseThrow())
                .toList();
        return values.stream().distinct().count() > 1 ? values : List.of();
    }

    /** The metric may be about any of the data sets. A rank without rows of that one often reports NaN, which rules out the others. */
    private static List<Double> finiteMeans(List<Double> values, List<List<Long>> rows) {
        return rows.stream()
                .map(set -> mean(values, set))
                .filter(Double::isFinite)
                .toList();
    }

    /** Ignores a rank without rows, whose value is often NaN. */
    private static double mean(List<Double> values, List<Long> rows) {
        double sum = 0;
        for (int rank = 0; rank < values.size(); rank++)
            if (rows.get(rank) > 0) sum += values.get(rank) * rows.get(rank);
        return sum / rows.stream().mapToLong(Long::longValue).sum();
    }

    private void warnOnce(long step, double mean) {
        if (hasWarned || Double.isFinite(mean)) return;
        hasWarned = true;
        LOG.warn(
                "The checkpoint of step {} cannot be the best: the mean of its metric over the ranks is {}. Let each rank report a finite value, also if it has no rows",
                step,
                mean);
    }

    public Optional<Checkpoint> newestInFolder() {
        return found(folder -> folder.committed().reversed().stream().findFirst());
    }

    public Optional<Checkpoint> bestInFolder() {
        return policy.filter(Checkpoints::hasMetric).isPresent() ? found(CheckpointStore::best) : newestInFolder();
    }

    /**
     * Searches the folder for a checkpoint. Returns empty if the folder cannot be read, so that a finished run does not
     * fail because of it.
     */
    private Optional<Checkpoint> found(Function<CheckpointStore, Optional<Checkpoint>> search) {
        try {
            return Optional.ofNullable(store).flatMap(search);
        } catch (CheckpointException e) {
            LOG.warn("The run's result has no checkpoint: {}", e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        if (store != null) store.close();
    }
}

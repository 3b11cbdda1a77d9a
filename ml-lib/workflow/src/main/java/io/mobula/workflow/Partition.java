package io.mobula.workflow;

import io.mobula.run.host.ArtifactTracker;
import io.mobula.run.partition.StepPartitions;
import io.mobula.run.partition.StoredPartition;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The partition that the running step makes, for use inside its body. See {@link Partitions}.
 *
 * {@snippet :
 * Partition week = Partition.current();
 * for (String day : Partition.inputs("daily").keySet()) add(day, week.key());
 * }
 *
 * <p>A step that produces no asset has the partition of its run, if the run's graph has a partitioned asset.
 */
public final class Partition {
    private final StoredPartition stored;

    private Partition(StoredPartition stored) {
        this.stored = stored;
    }

    /** Throws {@link IllegalStateException} unless a step with a partition runs on this thread. */
    public static Partition current() {
        return find().orElseThrow(
                        () -> new IllegalStateException(
                                "No step with a partition runs on this thread."
                                        + " Let the step produce an asset with partitions, and refresh that asset or start the run with a partition"));
    }

    public static Optional<Partition> find() {
        return StepFiles.find()
                .map(files -> new StoredPartition(files.key(), Optional.empty()))
                .or(() -> ofStep().own())
                .map(Partition::new);
    }

    /**
     * The partitions that the running step reads of an input, in their order: the version of each key. The step itself
     * needs no partition.
     *
     * <p>An earlier step of the run may have made or read partitions of the same asset. If those partitions have
     * changed since, the result of this step is stale at once.
     *
     * <p>Failure: {@link IllegalStateException} if the step has no such input with partitions.
     */
    public static SequencedMap<String, String> inputs(String asset) {
        Map<String, String> versions = ofStep().inputs().get(asset);
        if (versions == null)
            throw new IllegalStateException("The step on this thread reads no partitions of asset '" + asset
                    + "'. Name a partitioned asset with reads(…)");
        return Collections.unmodifiableSequencedMap(new LinkedHashMap<>(versions));
    }

    private static StepPartitions ofStep() {
        return ArtifactTracker.find().map(ArtifactTracker::partitions).orElse(StepPartitions.NONE);
    }

    /** For example {@code 2026-03-01} or {@code north}. */
    public String key() {
        return stored.key();
    }

    /** Whether it is a partition by time. */
    public boolean isPeriod() {
        return stored.span().isPresent();
    }

    /** The first moment of the period. Throws {@link IllegalStateException} for a partition by name. */
    public ZonedDateTime start() {
        return time(span().startMillis());
    }

    /** The first moment after the period. Throws {@link IllegalStateException} for a partition by name. */
    public ZonedDateTime end() {
        return time(span().endMillis());
    }

    private ZonedDateTime time(long millis) {
        return Instant.ofEpochMilli(millis).atZone(ZoneId.of(span().zone()));
    }

    private StoredPartition.Span span() {
        return stored.span()
                .orElseThrow(() -> new IllegalStateException("Partition '" + key() + "' is a name, and has no period"));
    }

    @Override
    public String toString() {
        return key();
    }
}

package io.mobula.run.host;

import io.mobula.run.asset.VersionReport;
import io.mobula.run.core.AttemptId;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Values;
import io.mobula.run.partition.StepPartitions;
import java.io.OutputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Collects the artifacts that the body of one attempt saves and reads, and its reports about assets. Thread safety: any
 * thread.
 */
public final class ArtifactTracker {
    private static final ScopedValue<ArtifactTracker> CURRENT = ScopedValue.newInstance();

    private final AttemptId attempt;
    private final Values values;
    private final OutputStream output;
    private final StepPartitions partitions;
    private final Map<String, Double> resources;
    private final Set<ArtifactUse> uses = new LinkedHashSet<>();
    private final Map<String, VersionReport> reports = new LinkedHashMap<>();
    private boolean isResultEmpty;
    private boolean keepsAfterFailure;
    private boolean isCalledOff;
    private int pods;
    private Optional<Instant> adoptedWorkBegan = Optional.empty();

    public ArtifactTracker(
            AttemptId attempt,
            Values values,
            StepPartitions partitions,
            Map<String, Double> resources,
            OutputStream output) {
        this.output = output;
        this.resources = resources;
        this.partitions = partitions;
        this.attempt = attempt;
        this.values = values;
    }

    /** The tracker of the step that runs on this thread, if one does. */
    public static Optional<ArtifactTracker> find() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    public ArtifactUse.Origin step() {
        return new ArtifactUse.Origin(attempt.run(), attempt.path());
    }

    public AttemptId attempt() {
        return attempt;
    }

    public StepPartitions partitions() {
        return partitions;
    }

    /** The amounts that the step has reserved. */
    public Map<String, Double> resources() {
        return resources;
    }

    /** The log of the attempt. */
    OutputStream output() {
        return output;
    }

    public Values values() {
        return values;
    }

    public synchronized void add(ArtifactUse use) {
        uses.add(use);
    }

    /** The uses so far, in their order. */
    public synchronized List<ArtifactUse> uses() {
        return List.copyOf(uses);
    }

    /** Lets the run list the artifacts of this attempt even if it fails, times out or is cancelled. */
    public synchronized void keepAfterFailure() {
        keepsAfterFailure = true;
    }

    synchronized List<ArtifactUse> usesAfterFailure() {
        return keepsAfterFailure ? uses() : List.of();
    }

    synchronized void callOff() {
        isCalledOff = true;
    }

    /** Whether the step was cancelled or has timed out. After any other interrupt, a later attempt continues the step. */
    public synchronized boolean isCalledOff() {
        return isCalledOff;
    }

    /** Counts the pods of this attempt, from 1. */
    public synchronized int nextPodNumber() {
        return ++pods;
    }

    /** Notes that this attempt has taken over work which an earlier one began at this time. */
    public synchronized void noteAdoptedWork(Instant began) {
        adoptedWorkBegan = Optional.of(began);
    }

    public synchronized Optional<Instant> adoptedWorkBegan() {
        return adoptedWorkBegan;
    }

    public synchronized void report(String asset, UnaryOperator<VersionReport> change) {
        reports.put(asset, change.apply(reports.getOrDefault(asset, VersionReport.EMPTY)));
    }

    /** Notes that the result says nothing about the data that the body has written. */
    public synchronized void noteEmptyResult() {
        isResultEmpty = true;
    }

    synchronized StepReports reports() {
        return new StepReports(Map.copyOf(reports), isResultEmpty);
    }

    /** Runs the body on this thread, with this tracker. */
    public @Nullable Object run(StepBody body) throws Throwable {
        return ScopedValue.where(CURRENT, this).call(() -> body.run(values, attempt));
    }
}

package io.mobula.tune.state;

import io.mobula.run.log.RunData;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Value;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import io.mobula.tune.Search;
import io.mobula.tune.TrialStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An entry in the log of a saved sweep. */
@StoredRecord(97)
public sealed interface SweepEntry extends RunData.Item {
    /**
     * A program starts or resumes the sweep.
     *
     * @param definition see {@link SweepDefinition}
     * @param afresh whether all earlier progress is discarded
     * @param fingerprint of the trainable with which trials run from now on; empty for that of the start before
     */
    @Field(1)
    record Begun(
            @Field(1) Map<String, String> definition,
            @Field(2) int trials,
            @Field(3) boolean afresh,
            @Field(4) Optional<StoredFingerprint> fingerprint)
            implements SweepEntry {
        public Begun(Map<String, String> definition, int trials, boolean afresh) {
            this(definition, trials, afresh, Optional.empty());
        }
    }

    /**
     * Trials have changed. One entry has all changes that a decision has caused.
     *
     * @param elapsed how long the sweep has run in all programs together
     * @param configs the fingerprints of the configurations of trials that have their first result or a new configuration
     */
    @Field(2)
    record Progressed(
            @Field(1) Duration elapsed,
            @Field(2) List<Change> changes,
            @Field(3) Map<Integer, StoredFingerprint> configs)
            implements SweepEntry {
        public Progressed(Duration elapsed, List<Change> changes) {
            this(elapsed, changes, Map.of());
        }

        @Override
        public List<Value> keptValues() {
            return changes.stream()
                    .flatMap(change -> change.reports.stream())
                    .map(Report::metrics)
                    .toList();
        }
    }

    /**
     * Trials that are about to start or continue have these configurations. A trial that never has such an entry has the one of {@link Search#configs}.
     *
     * @param configs by the number of the trial. They belong to the space of the last {@link Begun}
     */
    @Field(3)
    record Configured(@Field(1) Map<Integer, Config> configs) implements SweepEntry {}

    /** @param values one for each dimension, see {@code SpaceCodec} */
    record Config(@Field(1) List<Double> values) {}

    /** These trials start from the beginning, with the configurations that they have. */
    @Field(4)
    record Retried(@Field(1) List<Integer> trials) implements SweepEntry {}

    /**
     * Follows a start afresh with other settings, and takes over some of the discarded trials. The trials between them
     * start from the beginning. Only trials with a fingerprint are reused.
     *
     * @param earlier the number that each trial had before, by its new number
     */
    @Field(5)
    record Reused(@Field(1) Map<Integer, Integer> earlier) implements SweepEntry {}

    /**
     * The user has added a configuration to the running sweep.
     *
     * @param trial the number of its first trial
     * @param fixed in an open space, the map of its values
     */
    @Field(6)
    record Added(
            @Field(1) int trial,
            @Field(2) Config config,
            @Field(3) Optional<Value> fixed) implements SweepEntry {
        @Override
        public List<Value> keptValues() {
            return fixed.stream().toList();
        }
    }

    /** A trial of an open space has got a {@code Parameter}. */
    @Field(7)
    record Suggested(@Field(1) int trial, @Field(2) Value parameter) implements SweepEntry {
        @Override
        public List<Value> keptValues() {
            return List.of(parameter);
        }
    }

    /** The new state of a trial, with the reports that it has made since its last change. */
    record Change(
            @Field(1) int trial,
            @Field(2) TrialStatus status,
            @Field(3) String cause,
            @Field(4) Counts counts,
            @Field(5) Duration computed,
            @Field(6) List<String> nodes,
            @Field(7) List<Report> reports) {}

    /**
     * The counters of one trial.
     *
     * @param rungs the number of rungs that the trial has passed
     */
    record Counts(
            @Field(1) int tasks,
            @Field(2) int failures,
            @Field(3) int losses,
            @Field(4) int rungs) {}

    record Report(@Field(1) double score, @Field(2) Value metrics) {}
}

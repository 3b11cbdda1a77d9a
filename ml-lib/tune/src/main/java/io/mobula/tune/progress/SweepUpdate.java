package io.mobula.tune.progress;

import io.mobula.run.progress.Series;
import io.mobula.run.progress.StoredPlainValue;
import io.mobula.run.progress.StoredSeries;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;
import java.util.Map;

/** An entry in the progress log of a sweep. */
@StoredRecord(95)
public sealed interface SweepUpdate {
    /**
     * A program starts or resumes the sweep. All earlier entries are void.
     *
     * @param objective the name of the metric that the sweep maximizes or minimizes
     * @param logScaled the parameters that have a logarithmic domain
     * @param options the options for people, by name
     * @param parent the run whose step has started the sweep; empty if there is none
     */
    @Field(1)
    record Setup(
            @Field(1) String name,
            @Field(2) String objective,
            @Field(3) boolean maximize,
            @Field(4) int trials,
            @Field(5) List<String> logScaled,
            @Field(value = 6, as = StoredPlainValue.class) Map<String, Object> options,
            @Field(7) String parent)
            implements SweepUpdate {}

    /** The new state of a trial, and the points that its curves have gained, by metric. */
    @Field(2)
    record TrialChanged(
            @Field(1) TrialRow row,
            @Field(value = 2, as = StoredSeries.class) Map<String, Series> points) implements SweepUpdate {}

    /**
     * Figures of all trials, also of those that are not recorded.
     *
     * @param counts the number of trials by the name of their status
     * @param waits sentences that say what trials wait for
     */
    @Field(3)
    record Totals(
            @Field(1) Map<String, Long> counts,
            @Field(2) int ended,
            @Field(3) long reports,
            @Field(4) List<String> waits)
            implements SweepUpdate {}

    /** @param stack empty if the trial has failed without an exception */
    @Field(4)
    record FirstFailure(
            @Field(1) String trial,
            @Field(2) String cause,
            @Field(3) String stack) implements SweepUpdate {}
}

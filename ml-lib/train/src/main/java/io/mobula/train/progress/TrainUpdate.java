package io.mobula.train.progress;

import io.mobula.run.progress.Series;
import io.mobula.run.progress.StoredPlainValue;
import io.mobula.run.progress.StoredSeries;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;
import java.util.Map;

/** An entry in the progress log of a training run. Times are those of the program that leads the run. */
@StoredRecord(96)
public sealed interface TrainUpdate {
    /**
     * A program starts or resumes the run.
     *
     * @param ranks the number of ranks; for an elastic group, the smallest
     * @param options the options for people, by name
     * @param parent the run whose step has started this one; empty if there is none
     */
    @Field(1)
    record Setup(
            @Field(1) String name,
            @Field(2) int ranks,
            @Field(value = 3, as = StoredPlainValue.class) Map<String, Object> options,
            @Field(4) String parent)
            implements TrainUpdate {}

    /** An attempt begins by reserving its resources. */
    @Field(2)
    record Reserving(@Field(1) long atMillis) implements TrainUpdate {}

    /** The loops of the attempt have begun. Metrics of later steps are void. */
    @Field(3)
    record Started(
            @Field(1) long atMillis,
            @Field(2) long fromStep,
            @Field(3) List<String> nodes) implements TrainUpdate {}

    /** Further points of a metric: its mean over the ranks, by step. */
    @Field(4)
    record Points(
            @Field(1) String metric,
            @Field(value = 2, as = StoredSeries.class) Series points) implements TrainUpdate {}

    /** The newest step of the attempt, with the report and the times of each rank. */
    @Field(5)
    record Reached(
            @Field(1) long atMillis,
            @Field(2) long step,
            @Field(3) List<Rank> ranks) implements TrainUpdate {}

    record Rank(
            @Field(value = 1, as = StoredPlainValue.class) Map<String, Object> metrics,
            @Field(2) TimeShares time) {}

    /**
     * A checkpoint was committed.
     *
     * @param problem why it could not be written to its folder; empty if it was
     */
    @Field(6)
    record Committed(
            @Field(1) long atMillis,
            @Field(2) long step,
            @Field(3) long sizeBytes,
            @Field(4) long commitNanos,
            @Field(5) String problem)
            implements TrainUpdate {}

    /** @param stack empty if no rank has thrown an exception */
    @Field(7)
    record Failed(
            @Field(1) long atMillis,
            @Field(2) String cause,
            @Field(3) String stack) implements TrainUpdate {}

    /** The attempt ends at its newest step, so that the next one can have another size. */
    @Field(8)
    record Resizing(@Field(1) String reason) implements TrainUpdate {}
}

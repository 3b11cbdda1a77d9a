package io.mobula.train.saved;

import io.mobula.run.log.RunData;
import io.mobula.run.log.Value;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;

/** An entry in the log of a saved training run. */
@StoredRecord(98)
public sealed interface TrainEntry extends RunData.Item {
    /**
     * The loops of an attempt have begun. Reports of later steps are void.
     *
     * @param attempt begins with 1 in each call of {@code fit}
     */
    @Field(1)
    record Started(
            @Field(1) int attempt,
            @Field(2) long fromStep,
            @Field(3) List<String> nodes) implements TrainEntry {}

    /** @param metrics a list with the report of each rank */
    @Field(2)
    record Reported(@Field(1) long step, @Field(2) Value metrics) implements TrainEntry {
        @Override
        public List<Value> keptValues() {
            return List.of(metrics);
        }
    }

    /** A report whose checkpoint was saved in the same transaction. */
    @Field(3)
    record Committed(@Field(1) long step, @Field(2) Value metrics) implements TrainEntry {
        @Override
        public List<Value> keptValues() {
            return List.of(metrics);
        }
    }

    @Field(4)
    record AttemptFailed(@Field(1) int attempt, @Field(2) String cause) implements TrainEntry {}

    /** @param results a list with the result of each rank */
    @Field(5)
    record Finished(@Field(1) int restarts, @Field(2) Value results) implements TrainEntry {
        @Override
        public List<Value> keptValues() {
            return List.of(results);
        }
    }

    /** The attempt ends, so that the next one can have another size. */
    @Field(6)
    record Resizing(@Field(1) String reason) implements TrainEntry {}
}

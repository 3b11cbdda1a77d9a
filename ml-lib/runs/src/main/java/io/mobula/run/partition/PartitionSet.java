package io.mobula.run.partition;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;

/** The rule that says which partitions an asset has. {@code toString} describes it to users. */
@StoredRecord(43)
public sealed interface PartitionSet permits Periods, PartitionSet.Names, PartitionSet.Added {
    /** A fixed list of names. */
    @Field(2)
    record Names(@Field(1) List<String> names) implements PartitionSet {
        @Override
        public String toString() {
            return "names " + String.join(", ", names.subList(0, Math.min(5, names.size())))
                    + (names.size() > 5 ? " and " + (names.size() - 5) + " more" : "");
        }
    }

    /** The names that were added to a set in the journal. */
    @Field(3)
    record Added(@Field(1) String set) implements PartitionSet {
        @Override
        public String toString() {
            return "the names of the set " + set;
        }
    }
}

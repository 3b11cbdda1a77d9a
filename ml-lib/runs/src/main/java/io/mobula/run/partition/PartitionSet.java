package io.mobula.run.partition;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.time.LocalDate;
import java.time.ZoneId;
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

    static void write(RecordWriter out, PartitionSet set) {
        switch (set) {
            case Periods periods ->
                out.number(1)
                        .constant(periods.unit())
                        .text(periods.first().toString())
                        .optional(periods.last().map(LocalDate::toString), RecordWriter::text)
                        .text(periods.zone().getId());
            case Names(List<String> names) -> out.number(2).list(names, RecordWriter::text);
            case Added(String name) -> out.number(3).text(name);
        }
    }

    static PartitionSet read(RecordReader in) {
        int kind = in.smallNumber();
        return switch (kind) {
            case 1 ->
                new Periods(
                        in.constant(Periods.Unit.values()),
                        LocalDate.parse(in.text()),
                        in.optional(RecordReader::text).map(LocalDate::parse),
                        ZoneId.of(in.text()));
            case 2 -> new Names(in.list(RecordReader::text));
            case 3 -> new Added(in.text());
            default -> throw RecordReader.unreadable("it has partitions of the unknown kind " + kind);
        };
    }
}

package io.mobula.data.parquet;

import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.file.InputFile;
import io.mobula.data.plan.Shard;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A range of rows in one large file, or several small files. */
record ParquetShard(Schema schema, List<Range> ranges) implements Shard {
    /** DuckDB's column with the position of a row in its file. A column of the file with this name hides it. */
    static final String ROW_NUMBER = "file_row_number";

    /** DuckDB's column with the position of the row group. A filter on it costs nothing for each row. */
    static final String GROUP_NUMBER = "file_row_group_number";

    /**
     * @param columns the list of a {@code SELECT} that turns the file's columns into those of the table
     * @param end the row after the last one
     * @param filter the SQL condition that selects these rows, unless they are the whole file
     */
    record Range(InputFile file, FileColumns stored, String columns, long start, long end, Optional<String> filter)
            implements Serializable {
        /** Some of these rows, by their positions in the file. */
        Range rows(long from, long to) {
            if (from == start && to == end) return this;
            return new Range(file, stored, columns, from, to, within(ROW_NUMBER, from, to));
        }

        /** The same rows, which must be exactly the row groups from {@code from} to before {@code to}. */
        Range asGroups(int from, int to) {
            if (stored.schema().find(GROUP_NUMBER).isPresent()) return this;
            return new Range(file, stored, columns, start, end, within(GROUP_NUMBER, from, to));
        }

        private static Optional<String> within(String column, long from, long to) {
            return Optional.of(column + " >= " + from + " AND " + column + " < " + to);
        }
    }

    @Override
    public String open(Session session) throws IOException {
        var selects = new ArrayList<String>();
        for (Range range : ranges) {
            Path file = range.file().fetch(session);
            if (range.start() == 0) Checksum.verify(file, range.file().name());
            String rows = range.filter().map(" WHERE "::concat).orElse("");
            selects.add("SELECT " + range.columns() + " FROM (SELECT "
                    + range.stored().select() + range.stored().from(file) + rows + ")");
        }
        return String.join(" UNION ALL ", selects);
    }

    @Override
    public OptionalLong rows() {
        return OptionalLong.of(
                ranges.stream().mapToLong(range -> range.end() - range.start()).sum());
    }

    @Override
    public List<ParquetShard> divide(int parts) {
        if (schema.find(ROW_NUMBER).isPresent()) return List.of(this);
        long partRows = Math.ceilDiv(rows().orElseThrow(), parts);
        var divided = new ArrayList<List<Range>>();
        long done = 0;
        for (Range range : ranges) {
            for (long start = range.start(), end; start < range.end(); start = end) {
                if (done % partRows == 0) divided.add(new ArrayList<>());
                end = Math.min(range.end(), start + partRows - done % partRows);
                divided.getLast().add(range.rows(start, end));
                done += end - start;
            }
        }
        return divided.stream()
                .map(part -> new ParquetShard(schema, List.copyOf(part)))
                .toList();
    }

    @Override
    public boolean isRepeatable() {
        return true;
    }

    @Override
    public void verify() {
        ranges.forEach(range -> range.file().verify());
    }

    @Override
    public TableException explain(TableException failure) {
        if (failure.code() != TableException.Code.TABLE_QUERY_FAILED) return failure;
        Range first = ranges.getFirst();
        String place = ranges.size() == 1
                ? "rows " + (first.start() + 1) + " to " + first.end() + " of "
                        + first.file().name()
                : "the files " + first.file().name() + " to "
                        + ranges.getLast().file().name();
        return new TableException(failure.code(), "Could not compute " + place + ": " + failure.detail(), failure);
    }
}

package io.mobula.data.parquet;

import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.file.InputFile;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The columns and the row groups of one Parquet file. */
record Footer(InputFile file, Schema schema, List<RowGroup> groups) implements Serializable {
    private static final int MAX_DECIMAL_DIGITS = 38;

    /** @param bytes an estimate of the size in memory */
    record RowGroup(long rows, long bytes) implements Serializable {}

    static Footer read(Session session, InputFile file) {
        try {
            Path local = file.fetch(session);
            String path = Sql.fileToRead(local);
            for (var column : session.rows(
                    "SELECT name FROM parquet_schema(" + path + ") WHERE \"precision\" > " + MAX_DECIMAL_DIGITS)) {
                throw new TableException(
                        TableException.Code.TABLE_BAD_COLUMN,
                        "The column '" + column.getFirst() + "' of " + file.name() + " has decimals of more than "
                                + MAX_DECIMAL_DIGITS
                                + " digits, which DuckDB would round. Write it with fewer digits, or as text.");
            }
            // Dictionaries make the stored size far smaller than the rows, so each value counts at least 8 bytes.
            List<RowGroup> groups = session
                    .rows("SELECT max(row_group_num_rows), sum(greatest(total_uncompressed_size, 8 * num_values))"
                            + " FROM parquet_metadata(" + path + ") GROUP BY row_group_id ORDER BY row_group_id")
                    .stream()
                    .map(row -> new RowGroup(
                            Long.parseLong(String.valueOf(row.get(0))), Long.parseLong(String.valueOf(row.get(1)))))
                    .toList();
            return new Footer(file, session.describe("SELECT *" + from(local)), groups);
        } catch (IOException e) {
            throw unreadable(file.name(), e.toString(), e);
        } catch (TableException e) {
            if (e.code() != TableException.Code.TABLE_QUERY_FAILED) throw e;
            file.verify();
            throw unreadable(file.name(), e.detail(), e);
        }
    }

    /** Without the option, a folder {@code x=5} would overwrite the column {@code x}. */
    static String from(Path file) {
        return " FROM read_parquet(" + Sql.fileToRead(file) + ", hive_partitioning = false)";
    }

    static TableException unreadable(String file, String reason, @Nullable Throwable cause) {
        return new TableException(
                TableException.Code.TABLE_BAD_FILE,
                "The file " + file + " is cut off, damaged, or not Parquet: " + reason
                        + ". Copy it again, or use a pattern that leaves it out, such as *.parquet.",
                cause);
    }

    long rows() {
        return groups.stream().mapToLong(RowGroup::rows).sum();
    }

    long bytes() {
        return groups.stream().mapToLong(RowGroup::bytes).sum();
    }
}

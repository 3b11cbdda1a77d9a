package io.mobula.data.parquet;

import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.file.InputFile;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The columns and the row groups of one Parquet file. */
record Footer(InputFile file, Schema schema, List<RowGroup> groups) implements Serializable {
    private static final int MAX_DECIMAL_DIGITS = 38;

    /** @param bytes an estimate of the size in memory */
    record RowGroup(long rows, long bytes) implements Serializable {}

    /** Reads all files with the same queries, because a query costs more than a footer. */
    static List<Footer> read(Session session, List<InputFile> files) {
        var paths = new ArrayList<Path>();
        for (InputFile file : files) {
            try {
                paths.add(file.fetch(session).toAbsolutePath());
            } catch (IOException e) {
                throw unreadable(file.name(), e.toString(), e);
            }
        }
        return read(session, files, paths);
    }

    private static List<Footer> read(Session session, List<InputFile> files, List<Path> paths) {
        try {
            return query(session, files, paths);
        } catch (TableException e) {
            if (e.code() != TableException.Code.TABLE_QUERY_FAILED) throw e;
            if (files.size() > 1) {
                for (int i = 0; i < files.size(); i++) {
                    var _ = read(session, List.of(files.get(i)), List.of(paths.get(i))); // finds the bad file
                }
                throw e;
            }
            files.getFirst().verify();
            throw unreadable(files.getFirst().name(), e.detail(), e);
        }
    }

    private static List<Footer> query(Session session, List<InputFile> files, List<Path> paths) {
        String list = paths.stream().distinct().map(Sql::fileToRead).collect(Collectors.joining(", ", "([", "])"));
        var fields = byFile(session.rows("SELECT file_name, name, \"precision\" > " + MAX_DECIMAL_DIGITS
                + ", type, type_length, repetition_type, num_children, converted_type, scale, \"precision\","
                + " logical_type FROM parquet_schema" + list));
        // Dictionaries make the stored size far smaller than the rows, so each value counts at least 8 bytes.
        var groups = byFile(session.rows("SELECT file_name, max(row_group_num_rows),"
                + " sum(greatest(total_uncompressed_size, 8 * num_values)) FROM parquet_metadata" + list
                + " GROUP BY file_name, row_group_id ORDER BY row_group_id"));
        var schemas = new HashMap<Object, Schema>();
        var footers = new ArrayList<Footer>();
        for (int i = 0; i < files.size(); i++) {
            Path path = paths.get(i);
            var own = Objects.requireNonNull(fields.get(path), files.get(i).name());
            for (var field : own) {
                if (Boolean.TRUE.equals(field.get(1))) throw tooManyDigits(files.get(i), field.getFirst());
            }
            footers.add(new Footer(
                    files.get(i),
                    schemas.computeIfAbsent(own, _ -> session.describe("SELECT *" + from(path))),
                    groups.getOrDefault(path, List.of()).stream()
                            .map(row -> new RowGroup(
                                    Long.parseLong(String.valueOf(row.get(0))),
                                    Long.parseLong(String.valueOf(row.get(1)))))
                            .toList()));
        }
        return footers;
    }

    /** Divides rows by their first column, which is left out. */
    private static Map<Path, List<List<@Nullable Object>>> byFile(List<List<@Nullable Object>> rows) {
        var files = new HashMap<Path, List<List<@Nullable Object>>>();
        for (List<@Nullable Object> row : rows) {
            files.computeIfAbsent(Path.of(String.valueOf(row.getFirst())), _ -> new ArrayList<>())
                    .add(row.subList(1, row.size()));
        }
        return files;
    }

    private static TableException tooManyDigits(InputFile file, @Nullable Object column) {
        return new TableException(
                TableException.Code.TABLE_BAD_COLUMN,
                "The column '" + column + "' of " + file.name() + " has decimals of more than " + MAX_DECIMAL_DIGITS
                        + " digits, which DuckDB would round. Write it with fewer digits, or as text.");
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

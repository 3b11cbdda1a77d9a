package io.mobula.data.asset;

import io.mobula.data.Schema;
import io.mobula.data.file.InputFile;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import io.mobula.workflow.AssetLocation.Format;
import io.mobula.workflow.TablePreview;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Reads the first rows back from a file that a table has written. */
public record Previews(Session session, Schema schema, long rowCount) {
    public TablePreview of(InputFile first, Format format) throws IOException {
        String texts = schema.names().stream()
                .map(name -> Sql.text(name) + ": 'VARCHAR'")
                .collect(Collectors.joining(", ", "columns = {", "}"));
        String file = Sql.fileToRead(first.fetch(session)) + ", hive_partitioning = false";
        String source = switch (format) {
            case CSV ->
                "read_csv(" + file + ", auto_detect = false, header = true, allow_quoted_nulls = false, " + texts + ")";
            case JSON_LINES -> "read_json(" + file + ", format = 'newline_delimited', " + texts + ")";
            case PARQUET, BYTES -> "read_parquet(" + file + ")";
        };
        // More than the preview keeps, so that its mask still finds a secret that begins there.
        String columns = schema.names().stream()
                .limit(TablePreview.MAX_COLUMNS)
                .map(name -> "left(CAST(" + Sql.name(name) + " AS VARCHAR), 10000)")
                .collect(Collectors.joining(", "));
        List<List<String>> rows =
                session.rows("SELECT " + columns + " FROM " + source + " LIMIT " + TablePreview.MAX_ROWS).stream()
                        .map(row -> row.stream()
                                .map(cell -> Objects.toString(cell, "NULL"))
                                .toList())
                        .toList();
        return with(rows);
    }

    /** A preview with these rows. */
    public TablePreview with(List<List<String>> rows) {
        return new TablePreview(
                schema.columns().stream()
                        .map(column -> new TablePreview.Column(column.name(), column.type()))
                        .toList(),
                schema.columns().size(),
                rowCount,
                rows);
    }
}

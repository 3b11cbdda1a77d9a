package io.mobula.workflow;

import io.mobula.api.spi.SecretMask;
import io.mobula.run.asset.StoredPreview;
import io.mobula.run.asset.StoredVersion;
import java.util.List;
import java.util.Optional;

/**
 * The columns and the first rows of a table, as they are recorded with a version of its asset.
 *
 * @param columns the first {@value #MAX_COLUMNS}
 * @param rows the first {@value #MAX_ROWS}, with one text for each column. A text is cut after {@value #MAX_CHARS}
 *     characters, and a missing value is {@code NULL}
 */
public record TablePreview(List<Column> columns, int columnCount, long rowCount, List<List<String>> rows) {
    public static final int MAX_COLUMNS = 30;
    public static final int MAX_ROWS = 10;
    public static final int MAX_CHARS = 40;

    public record Column(String name, String type) {
        public Column {
            name = cut(name);
            type = cut(type);
        }
    }

    /** Drops and cuts all that is beyond the limits. */
    public TablePreview {
        columns = columns.stream().limit(MAX_COLUMNS).toList();
        rows = rows.stream()
                .limit(MAX_ROWS)
                .map(row ->
                        row.stream().limit(MAX_COLUMNS).map(TablePreview::cut).toList())
                .toList();
    }

    /** Secrets are masked first, because a mask does not find a part of one. */
    private static String cut(String text) {
        String line = SecretMask.ofProcess().apply(text).replaceAll("\\p{Cc}", " ");
        if (line.codePointCount(0, line.length()) <= MAX_CHARS) return line;
        return line.substring(0, line.offsetByCodePoints(0, MAX_CHARS - 1)) + "…";
    }

    StoredPreview stored() {
        return new StoredPreview(
                columns.stream()
                        .map(column -> new StoredPreview.Column(column.name(), column.type()))
                        .toList(),
                columnCount,
                rowCount,
                rows.stream().map(StoredPreview.Row::new).toList());
    }

    static Optional<TablePreview> of(StoredVersion made) {
        return made.report()
                .preview()
                .map(stored -> new TablePreview(
                        stored.columns().stream()
                                .map(column -> new Column(column.name(), column.type()))
                                .toList(),
                        stored.columnCount(),
                        stored.rowCount(),
                        stored.rows().stream().map(StoredPreview.Row::cells).toList()));
    }
}

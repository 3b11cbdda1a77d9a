package io.mobula.workflow;

import io.mobula.api.spi.SecretMask;
import io.mobula.run.asset.StoredVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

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

    /** The key of the hidden metadata. */
    static final String KEY = "preview";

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

    /** The stored form: lines with the counts, the names, the types and the rows. Tabs separate their texts. */
    String toText() {
        var lines = new ArrayList<List<String>>();
        lines.add(List.of(Integer.toString(columnCount), Long.toString(rowCount)));
        lines.add(columns.stream().map(Column::name).toList());
        lines.add(columns.stream().map(Column::type).toList());
        lines.addAll(rows);
        return lines.stream().map(line -> String.join("\t", line) + "\n").collect(Collectors.joining());
    }

    /** A line for each column, with a tab before its type. Empty if a column was dropped or cut. */
    Optional<String> schema() {
        String lines = columns.stream()
                .map(column -> column.name() + "\t" + column.type())
                .collect(Collectors.joining("\n"));
        return Optional.of(lines).filter(_ -> columns.size() == columnCount && !lines.contains("…"));
    }

    static Optional<TablePreview> of(StoredVersion made) {
        return made.report().hidden(KEY).map(TablePreview::parse);
    }

    static TablePreview parse(String text) {
        List<List<String>> lines =
                text.lines().map(line -> List.of(line.split("\t", -1))).toList();
        int columnCount = Integer.parseInt(lines.getFirst().getFirst());
        var columns = new ArrayList<Column>();
        for (int i = 0; i < Math.min(columnCount, lines.get(1).size()); i++)
            columns.add(new Column(lines.get(1).get(i), lines.get(2).get(i)));
        return new TablePreview(
                columns, columnCount, Long.parseLong(lines.getFirst().getLast()), lines.subList(3, lines.size()));
    }
}

package io.mobula.run.asset;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A {@link VersionReport} on its way from a step's host to the run's decider, and nowhere else. The two may be of
 * different releases, so it keeps the form that {@code f9ca2fbd} reads (ADR 101): some facts of a body are metadata whose
 * keys begin with a tab, which the key of a user cannot contain.
 */
public record AssetReport(String version, Map<String, String> metadata, List<CheckResult> checks) {
    private static final String PATH = "\tlocation";
    private static final String READING = "\tlocation.reading";
    private static final String CONTENTS = "\tlocation.contents";
    private static final String PREVIEW = "\tpreview";
    private static final String FILE_STATE = "\tfiles";

    /** Only deciders of earlier releases need it. */
    private static final String SCHEMA = "\tcolumns";

    /** @param report that of a body, so it lacks the facts that the decider adds */
    public static AssetReport pack(VersionReport report) {
        var all = new LinkedHashMap<>(report.metadata());
        report.location().ifPresent(files -> {
            all.put(PATH, files.path());
            all.put(READING, Located.reading(files.format(), files.optionsJson()));
            all.put(CONTENTS, files.contents());
        });
        report.preview().ifPresent(table -> all.put(PREVIEW, text(table)));
        report.preview().flatMap(StoredPreview::schema).ifPresent(columns -> all.put(SCHEMA, text(columns)));
        report.fileState().ifPresent(state -> all.put(FILE_STATE, text(state)));
        return new AssetReport(report.version(), all, report.checks());
    }

    public VersionReport unpack() {
        var shown = new LinkedHashMap<>(metadata);
        shown.keySet().removeIf(key -> key.startsWith("\t"));
        return new VersionReport(
                version,
                shown,
                checks,
                entry(CONTENTS).map(this::location),
                Map.of(),
                entry(PREVIEW).map(AssetReport::preview),
                entry(FILE_STATE).map(AssetReport::fileState),
                false);
    }

    private Optional<String> entry(String key) {
        return Optional.ofNullable(metadata.get(key));
    }

    private Located location(String contents) {
        String[] reading = entry(READING).orElseThrow().split("\n", 2);
        return new Located(entry(PATH).orElseThrow(), reading[0], reading[1], contents);
    }

    /** Lines with the counts, the names, the types and the rows. Tabs separate their texts. */
    private static String text(StoredPreview table) {
        var lines = new ArrayList<List<String>>();
        lines.add(List.of(Integer.toString(table.columnCount()), Long.toString(table.rowCount())));
        lines.add(table.columns().stream().map(StoredPreview.Column::name).toList());
        lines.add(table.columns().stream().map(StoredPreview.Column::type).toList());
        table.rows().forEach(row -> lines.add(row.cells()));
        return lines.stream().map(line -> String.join("\t", line) + "\n").collect(Collectors.joining());
    }

    private static StoredPreview preview(String text) {
        List<List<String>> lines =
                text.lines().map(line -> List.of(line.split("\t", -1))).toList();
        int columnCount = Integer.parseInt(lines.getFirst().getFirst());
        var columns = new ArrayList<StoredPreview.Column>();
        for (int i = 0; i < Math.min(columnCount, lines.get(1).size()); i++)
            columns.add(
                    new StoredPreview.Column(lines.get(1).get(i), lines.get(2).get(i)));
        return new StoredPreview(
                columns,
                columnCount,
                Long.parseLong(lines.getFirst().getLast()),
                lines.stream().skip(3).map(StoredPreview.Row::new).toList());
    }

    private static String text(List<StoredPreview.Column> schema) {
        return schema.stream()
                .map(column -> column.name() + "\t" + column.type())
                .collect(Collectors.joining("\n"));
    }

    private static String text(StoredFileState state) {
        return String.join("\t", state.source(), state.input(), state.ledger(), state.recipe(), state.glob());
    }

    private static StoredFileState fileState(String text) {
        String[] parts = text.split("\t", 5);
        return new StoredFileState(parts[0], parts[1], parts[2], parts[3], parts[4]);
    }
}

package io.mobula.data.operator;

import io.mobula.api.spi.PrintableText;
import io.mobula.data.Column;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Lays out a few rows as text, below the names and the types of their columns. */
public record Preview() implements Sink<List<List<String>>> {
    private static final int MAX_CELL_CHARS = 40;

    /** @param stage has at most one row more than is shown */
    public static String of(Job job, Stage stage, int rows) {
        var lines = new ArrayList<List<String>>();
        lines.add(stage.schema().names().stream().map(PrintableText::of).toList());
        lines.add(stage.schema().columns().stream()
                .map(Column::type)
                .map(Preview::cell)
                .toList());
        job.run("show", stage, new Preview()).forEach(output -> lines.addAll(output.value()));
        int found = lines.size() - 2;
        if (found > rows) lines.removeLast();
        int[] widths = new int[stage.schema().columns().size()];
        for (List<String> line : lines) {
            for (int i = 0; i < widths.length; i++)
                widths[i] = Math.max(widths[i], line.get(i).length());
        }
        var text = new StringBuilder();
        for (List<String> line : lines) {
            var padded = new StringBuilder();
            for (int i = 0; i < widths.length; i++)
                padded.append(line.get(i)).repeat(' ', widths[i] - line.get(i).length() + 2);
            text.append(padded.toString().stripTrailing()).append('\n');
        }
        int shown = Math.min(found, rows);
        return text + "(" + shown + (shown == 1 ? " row" : " rows")
                + (found > rows ? ", and there are more)\n" : ")\n");
    }

    @Override
    public Output<List<List<String>>> write(ShardRun run, Relation rows) {
        String cells = rows.schema().names().stream()
                .map(name ->
                        "coalesce(left(CAST(" + Sql.name(name) + " AS VARCHAR), " + (MAX_CELL_CHARS + 1) + "), 'NULL')")
                .collect(Collectors.joining(", "));
        List<List<String>> lines = run.session().rows("SELECT " + cells + rows.from()).stream()
                .map(row ->
                        row.stream().map(value -> cell(String.valueOf(value))).toList())
                .toList();
        return new Output<>(lines, lines.size());
    }

    private static String cell(String value) {
        boolean fits = value.codePointCount(0, value.length()) <= MAX_CELL_CHARS;
        return PrintableText.of(
                fits ? value : value.substring(0, value.offsetByCodePoints(0, MAX_CELL_CHARS - 3)) + "...");
    }
}

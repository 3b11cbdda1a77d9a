package io.mobula.cli.watch;

import io.mobula.cli.text.Console;
import io.mobula.cli.text.Console.Style;
import io.mobula.cli.text.Figures;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import io.mobula.cli.watch.WatchSource.Found;
import io.mobula.cli.watch.WatchSource.Group;
import io.mobula.report.ObjectRow;
import io.mobula.report.TaskRow;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.stream.Collectors;

/** Prints lists of tasks, objects and placement groups as tables. */
public record WatchReport(Console console, ZoneId zone) {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    /** Number of characters of an id in a table. JSON output has the whole id. */
    private static final int SHORT_ID = 8;

    private static final long ONE_SECOND = 1_000;

    public void tasks(Found<TaskRow> found) {
        Table table = new Table(
                Column.word("TASK"),
                Column.text("NAME"),
                Column.text("JOB"),
                Column.text("NODE"),
                Column.word("STATE"),
                Column.figure("TRY"),
                Column.figure("TIME"),
                Column.figure("ENDED"));
        for (TaskRow task : found.rows())
            table.row(
                    brief(task.id()),
                    task.name(),
                    task.job(),
                    task.node().isEmpty() ? "-" : task.node(),
                    task.state().name(),
                    Integer.toString(task.attempt()),
                    task.millis().map(WatchReport::time).orElse("-"),
                    task.endedEpochMillis().map(this::at).orElse("-"));
        print(table, found, ListKind.TASKS);
        if (found.rows().stream().allMatch(task -> task.error().isEmpty())) return;
        for (TaskRow task : found.rows())
            task.error()
                    .ifPresent(error -> console.line("  " + brief(task.id()) + " failed"
                            + task.place().map(" at "::concat).orElse("") + ": " + error));
        console.line("");
    }

    public void objects(Found<ObjectRow> found) {
        Table table = new Table(
                Column.word("OBJECT"),
                Column.figure("SIZE"),
                Column.word("KIND"),
                Column.text("NODE"),
                Column.text("OWNER"),
                Column.figure("READERS"));
        for (ObjectRow object : found.rows())
            table.row(
                    brief(object.id()),
                    Figures.bytes(object.bytes()),
                    object.kind(),
                    object.node(),
                    object.owner(),
                    Integer.toString(object.readers()));
        print(table, found, ListKind.OBJECTS);
    }

    public void groups(Found<Group> found) {
        Table table = new Table(
                Column.word("GROUP"),
                Column.text("NAME"),
                Column.word("STRATEGY"),
                Column.word("STATE"),
                Column.figure("BUNDLES"),
                Column.text("NODES"),
                Column.text("JOB"),
                Column.text("REMARK"));
        for (Group group : found.rows())
            table.row(
                    group.id(),
                    group.name().orElse("-"),
                    group.strategy(),
                    group.state(),
                    Integer.toString(group.bundles()),
                    group.nodes().isEmpty()
                            ? "-"
                            : group.nodes().stream().distinct().collect(Collectors.joining(" ")),
                    group.job(),
                    group.remark().orElse(""));
        print(table, found, ListKind.PLACEMENT_GROUPS);
    }

    private void print(Table table, Found<?> found, ListKind kind) {
        console.line("");
        if (found.rows().isEmpty()) console.line("  No " + kind.word().replace('-', ' ') + ".");
        else table.print(console);
        more(found.rows().size(), found.total(), kind);
        console.line("");
    }

    /** If the table does not show everything, prints how many entries are missing and how to see them. */
    public void more(long shown, long total, ListKind kind) {
        if (shown >= total) return;
        console.line("");
        console.line(console.styled(
                Style.FAINT,
                "  … %,d more: add --limit %d, or filter with %s".formatted(total - shown, total, kind.options())));
    }

    private static String brief(String id) {
        return id.substring(0, Math.min(SHORT_ID, id.length()));
    }

    private static String time(long millis) {
        return millis < ONE_SECOND ? millis + "ms" : Figures.time(Duration.ofMillis(millis));
    }

    private String at(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).atZone(zone).format(TIME);
    }
}

package io.mobula.cli;

import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ValueOutline;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Figures;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.json.JsonMapper;

/** Prints actors by key for people. */
final class KeysReport {
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneId.systemDefault());

    private KeysReport() {}

    static void summaries(
            List<KeyAdmin.Summary> all, Function<KeyAdmin.Name, KeyAdmin.Activity> activities, Console console) {
        var table = new Table(
                Column.word("NAME"),
                Column.word("NAMESPACE"),
                Column.text("CLASS"),
                Column.word("STATE"),
                Column.figure("SIZE"),
                Column.text("NODES"),
                Column.text("REMARK"));
        for (KeyAdmin.Summary each : all)
            table.row(
                    each.name(),
                    each.namespace(),
                    each.type().substring(each.type().lastIndexOf('.') + 1),
                    each.state().name(),
                    Figures.bytes(each.sizeBytes()),
                    each.nodes().isEmpty() ? "-" : String.join(", ", each.nodes()),
                    each.remark()
                            .or(() -> failedWork(activities.apply(new KeyAdmin.Name(each.namespace(), each.name()))))
                            .orElse(""));
        table.print(console);
    }

    private static Optional<String> failedWork(KeyAdmin.Activity activity) {
        return Optional.of(activity.totals().failedWork())
                .filter(count -> count > 0)
                .map(KeyActivityReport::failedWork);
    }

    static void key(KeyAdmin.Name name, KeyAdmin.Key key, Console console) {
        String state = switch (key.state()) {
            case AWAKE -> "is awake on " + key.node().orElseThrow();
            case ASLEEP ->
                "is asleep" + key.node().map(", and would wake on "::concat).orElse("");
            case UNKNOWN -> "belongs to an embedded program that still runs";
        };
        console.line(PrintableText.of("Key '%s' of %s %s.".formatted(key.key(), name.text(), state)));
        snapshot(key.snapshot(), key.snapshotBytes(), console);
        var maps = new Table(Column.word("SAVED MAP"), Column.figure("ENTRIES"));
        key.maps().forEach(map -> maps.row(map.name(), Long.toString(map.entries())));
        part(maps, key.mapCount(), console);
        var timers = new Table(Column.word("TIMER"), Column.word("DUE"));
        key.timers().forEach(timer -> timers.row(timer.name(), TIME.format(timer.due())));
        part(timers, key.timerCount(), console);
    }

    private static void snapshot(ValueOutline outline, long sizeBytes, Console console) {
        console.line("");
        console.line(console.styled(
                Console.Style.FAINT,
                PrintableText.of("  SNAPSHOT  %s, %s%s"
                        .formatted(
                                outline.type(),
                                Figures.bytes(sizeBytes),
                                outline.isComplete() ? "" : "; parts marked " + ValueOutline.GAP + " are left out"))));
        JsonMapper.shared()
                .writer()
                .with(new DefaultPrettyPrinter(
                                Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.AFTER))
                        .withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE))
                .writeValueAsString(outline.data())
                .lines()
                .forEach(line -> console.line("  " + PrintableText.of(line)));
    }

    private static void part(Table table, long count, Console console) {
        if (count == 0) return;
        console.line("");
        table.print(console);
        if (count > KeyAdmin.MAX_PARTS) console.line("  and " + (count - KeyAdmin.MAX_PARTS) + " more");
    }
}

package io.mobula.workflow.file;

import io.mobula.workflow.PartitionMapping;
import io.mobula.workflow.Partitions;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.ZoneNames;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the key {@code partitions} of an asset that a step produces or reads. Methods throw {@link Mistake}. */
record PartitionReader(ValueReader values) {
    private static final List<String> KINDS = List.of("hours", "days", "weeks", "months", "names", "added", "files");
    private static final List<String> TIME_OPTIONS = List.of("zone", "until");

    Partitions partitions(YamlNode.Field field) {
        YamlNode node = field.value();
        if (!node.isMapping())
            throw node.mistake("expected a kind of partitions, as in {days: 2026-03-01} or {names: [north, south]}");
        node.allow(Stream.of(KINDS, TIME_OPTIONS, List.of("glob"))
                .flatMap(List::stream)
                .toList());
        String kind = field.onlyKeyOf(KINDS);
        YamlNode main = node.get(kind);
        if (node.has("glob") && !kind.equals("files"))
            throw node.get("glob").mistake("\"glob\" belongs to partitions by file");
        if (!List.of("names", "added", "files").contains(kind)) return periods(kind, node);
        for (String option : TIME_OPTIONS)
            if (node.has(option))
                throw node.get(option).mistake(Mistake.quote(option) + " belongs to partitions by time");
        if (kind.equals("files")) {
            String glob = node.find("glob").map(values::fixed).orElse("/*");
            return node.checked(() -> Partitions.files(values.fixed(main), glob));
        }
        return main.checked(() -> kind.equals("added")
                ? Partitions.added(values.fixed(main))
                : Partitions.named(main.items().stream().map(values::fixed).toList()));
    }

    private Partitions periods(String kind, YamlNode node) {
        YamlNode first = node.get(kind);
        ZoneId zone = node.find("zone")
                .map(name -> name.checked(() -> ZoneNames.parse(values.fixed(name))))
                .orElse(values.names().zone().id());
        Partitions endless = first.checked(() -> switch (kind) {
            case "hours" -> Partitions.hours(date(first), zone);
            case "days" -> Partitions.days(date(first), zone);
            case "weeks" -> Partitions.weeks(date(first), zone);
            default -> Partitions.months(parse(first, YearMonth::parse, "a month such as 2026-03"), zone);
        });
        return node.find("until")
                .map(last -> last.checked(() -> endless.until(date(last))))
                .orElse(endless);
    }

    private LocalDate date(YamlNode node) {
        return parse(node, LocalDate::parse, "a date such as 2026-03-01");
    }

    private <T> T parse(YamlNode node, Function<String, T> parser, String expected) {
        String text = values.fixed(node);
        try {
            return parser.apply(text);
        } catch (DateTimeParseException malformed) {
            throw node.mistake(Mistake.quote(text) + " is not " + expected);
        }
    }

    static PartitionMapping mapping(YamlNode.Field field) {
        YamlNode node = field.value();
        if (node.isSingle() && node.text().equals("all")) return PartitionMapping.all();
        if (!node.isMapping()) throw node.mistake("expected all, {last: N} or {previous: N}");
        List<String> kinds = List.of("last", "previous");
        node.allow(kinds);
        YamlNode count = node.get(field.onlyKeyOf(kinds));
        return count.checked(() ->
                node.has("last") ? PartitionMapping.last(count.whole()) : PartitionMapping.previous(count.whole()));
    }
}

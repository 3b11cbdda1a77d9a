package io.mobula.bench;

import io.mobula.bench.Results.Role;
import io.mobula.cli.text.Console;
import io.mobula.cli.text.Table;
import io.mobula.cli.text.Table.Column;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the results of one section as a table for the terminal, as JSON or as Markdown.
 *
 * @param all the results of each column
 */
record Report(Machine machine, Section.Kind kind, List<Benchmark> benchmarks, List<Results> all) {
    private static final String NOT_MEASURED = "–";

    /** The generated part of a page lies between the marker of its section and the next such line. */
    private static final String END = "<!-- end of figures -->";

    void print(Console console) {
        boolean showsSpread = kind == Section.Kind.REMOTE; // the other tables would be too wide for a terminal
        List<Column> columns = new ArrayList<>(List.of(Column.word("BENCHMARK")));
        for (String title : titles()) columns.add(Column.figure(title.toUpperCase(Locale.ROOT)));
        Table table = new Table(columns.toArray(Column[]::new));
        for (Benchmark benchmark : benchmarks) {
            List<String> row = new ArrayList<>(List.of(benchmark.name()));
            row.addAll(figures(benchmark, showsSpread ? Report::spread : Report::median));
            table.row(row.toArray(String[]::new));
        }
        console.line("");
        table.print(console);
        console.line("");
        console.line((showsSpread ? "  Median (minimum to maximum); " : "  Medians; ") + machine.text());
        for (Results results : all) results.failures().forEach(console::failure);
    }

    private Stream<Results> of(Role role) {
        return all.stream().filter(results -> results.role() == role);
    }

    private List<String> titles() {
        List<String> titles = new ArrayList<>(all.stream().map(Results::system).toList());
        long peers = of(Role.PEER).count();
        if (peers > 0) titles.add(peers > 1 ? "times better than the best peer" : "times better");
        return titles;
    }

    /** A cell for each system, and one that says how many times better each of Mobula's columns is. */
    private List<String> figures(Benchmark benchmark, BiFunction<Unit, List<Double>, String> format) {
        List<String> cells = new ArrayList<>();
        for (Results results : all) {
            List<Double> values = results.of(benchmark);
            cells.add(results.stop(benchmark)
                    .orElseGet(() -> values.isEmpty() ? NOT_MEASURED : format.apply(benchmark.unit(), values)));
        }
        if (of(Role.PEER).findAny().isEmpty()) return cells;
        List<Optional<Double>> advantages =
                of(Role.MOBULA).map(ours -> advantage(benchmark, ours)).toList();
        cells.add(
                advantages.stream().allMatch(Optional::isEmpty)
                        ? NOT_MEASURED
                        : advantages.stream()
                                .map(advantage -> advantage.map(Report::times).orElse(NOT_MEASURED))
                                .collect(Collectors.joining(" / ")));
        return cells;
    }

    /** Compares a column of Mobula with the best of the peers that were measured in this benchmark. */
    private Optional<Double> advantage(Benchmark benchmark, Results mobula) {
        return mobula.spread(benchmark)
                .flatMap(ours -> of(Role.PEER)
                        .flatMap(peer -> peer.spread(benchmark).stream())
                        .map(theirs -> benchmark.unit().advantage(ours.median(), theirs.median()))
                        .min(Double::compare));
    }

    private static String times(double advantage) {
        return String.format(Locale.ROOT, advantage >= 10 ? "%,.0f" : "%.2f", advantage);
    }

    /** Writes every repeat of all reports into one file. */
    static void writeJson(Path file, List<Report> reports) throws IOException {
        Machine machine = reports.getLast().machine;
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("date", machine.at().toString());
        document.put(
                "machine",
                Map.of(
                        "processor", machine.processor(),
                        "processors", machine.processors(),
                        "memoryBytes", machine.memoryBytes(),
                        "system", machine.system(),
                        "java", machine.java(),
                        "load", machine.load()));
        document.put(
                "systems",
                reports.stream()
                        .flatMap(report -> report.all.stream())
                        .map(Results::system)
                        .distinct()
                        .toList());
        document.put(
                "benchmarks",
                reports.stream()
                        .flatMap(report -> report.benchmarks.stream().map(report::tree))
                        .toList());
        Files.writeString(
                file, JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n");
    }

    private Map<String, Object> tree(Benchmark benchmark) {
        Map<String, Object> repeats = new LinkedHashMap<>();
        for (Results results : all) repeats.put(results.system(), results.of(benchmark));
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("name", benchmark.name());
        tree.put("unit", benchmark.unit().name());
        tree.put("repeats", repeats);
        Map<String, String> stops = new LinkedHashMap<>();
        for (Results results : all) results.stop(benchmark).ifPresent(stop -> stops.put(results.system(), stop));
        if (!stops.isEmpty()) tree.put("stopped", stops);
        return tree;
    }

    /**
     * Replaces the figures after each report's marker in a page, or begins a page with them. A table whose marker the page lacks is added at its end.
     *
     * @throws IOException if the page has none of the markers, and so was probably not meant
     */
    static void writeMarkdown(Path page, List<Report> reports) throws IOException {
        String text = Files.exists(page) ? Files.readString(page) : "";
        List<String> markers =
                reports.stream().map(report -> report.kind.marker()).toList();
        if (Files.exists(page) && markers.stream().noneMatch(text::contains)) throw noPlace(page, markers.getFirst());
        for (Report report : reports) {
            String marker = report.kind.marker();
            if (!text.contains(marker)) text += (text.isEmpty() ? "" : "\n") + marker + "\n" + END + "\n";
            int begin = text.indexOf(marker);
            int end = text.indexOf(END, begin);
            if (end < 0) throw noPlace(page, marker);
            text = text.substring(0, begin) + marker + "\n" + report.markdown() + text.substring(end);
        }
        Files.writeString(page, text);
    }

    private static IOException noPlace(Path page, String marker) {
        return new IOException(page + " has no lines '" + marker + "' and '" + END + "', between which the figures go");
    }

    private String markdown() {
        boolean described = benchmarks.stream()
                .anyMatch(benchmark -> !benchmark.description().isEmpty());
        List<String> titles = new ArrayList<>(described ? List.of("benchmark", "one unit") : List.of("benchmark"));
        titles.addAll(titles());
        var text = new StringBuilder(machine.text()).append(". Median (minimum to maximum).\n\n");
        text.append(row(titles)).append("|---".repeat(titles.size())).append("|\n");
        for (Benchmark benchmark : benchmarks) {
            List<String> cells = new ArrayList<>(List.of(benchmark.name()));
            if (described) cells.add(benchmark.description());
            cells.addAll(figures(benchmark, Report::spread));
            text.append(row(cells));
        }
        return text.toString();
    }

    private static String row(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String median(Unit unit, List<Double> values) {
        return unit.text(Results.Spread.of(values).median());
    }

    private static String spread(Unit unit, List<Double> values) {
        var spread = Results.Spread.of(values);
        if (values.size() > 1 && spread.min() == spread.max()) return unit.text(spread.median());
        String range = values.size() == 1 ? "once" : unit.number(spread.min()) + " to " + unit.number(spread.max());
        return unit.text(spread.median()) + " (" + range + ")";
    }
}

package io.mobula.tune.export;

import static io.mobula.tune.export.Html.text;

import io.mobula.run.progress.Series;
import io.mobula.tune.export.Chart.Point;
import io.mobula.tune.progress.Configuration;
import io.mobula.tune.progress.Importance;
import io.mobula.tune.progress.TrialRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the report of a sweep as one HTML page. The limits keep the page at a few megabytes. */
public final class HtmlReport {
    private static final int MOST_ROWS = 200;
    private static final int MOST_CURVES = 100;
    private static final int MOST_POINTS_OF_CURVE = 100;
    private static final int MOST_DOTS = 1_000;

    private static final String HEAD = """
            <!doctype html>
            <html lang="en"><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <style>
            :root { color-scheme: light dark; --line: light-dark(#e2e5ea, #343a44); --faint: light-dark(#5b6472, #9aa4b2);
              --trial: light-dark(#3b6fb6, #79a8e8); --best: light-dark(#d1480f, #ff9457) }
            body { font: 15px/1.5 system-ui, sans-serif; max-width: 1300px; margin: 2em auto; padding: 0 1.5em }
            h1 { margin-bottom: 0 } h2 { font-size: 1.15em; margin: 1.8em 0 .3em } p { margin: .2em 0 .8em; color: var(--faint) }
            .charts { display: grid; grid-template-columns: repeat(auto-fill, minmax(340px, 1fr)); gap: 1em 2em }
            figure { margin: 0 } figcaption { font-weight: 600; font-size: .9em }
            text { font-size: 11px; fill: var(--faint); text-anchor: middle; dominant-baseline: middle } .left { text-anchor: end }
            .grid { stroke: var(--line) } .trial { color: var(--trial); opacity: .45 } .best { color: var(--best); stroke-width: 2.5 }
            circle { fill: currentColor } polyline { fill: none; stroke: currentColor } .trial:hover { opacity: 1; stroke-width: 2.5 }
            .table { overflow-x: auto } table { border-collapse: collapse; font-size: .9em; font-variant-numeric: tabular-nums }
            th, td { padding: .25em 1.2em .25em 0; text-align: left; white-space: nowrap; border-bottom: 1px solid var(--line) }
            progress { width: 16em; accent-color: var(--trial) }
            </style>
            """;

    private final SweepExport sweep;
    private final List<TrialRow> counting;
    private final StringBuilder page = new StringBuilder(HEAD);

    private HtmlReport(SweepExport sweep) {
        this.sweep = sweep;
        this.counting = sweep.ranked().stream().filter(TrialRow::counts).toList();
    }

    public static String of(SweepExport sweep) {
        var report = new HtmlReport(sweep);
        report.summary();
        sweep.best().ifPresent(best -> {
            report.heading("Best trial", "");
            report.table(List.of(best));
            report.progress();
            report.parameters();
        });
        if (!sweep.paretoFront().isEmpty()) {
            report.heading("Pareto front", "No other trial is better in one objective and as good in all.");
            report.table(sweep.paretoFront());
        }
        report.heading("Trials", "The best come first.");
        report.table(sweep.ranked());
        return report.page.append("</html>\n").toString();
    }

    private void summary() {
        String counts = sweep.ranked().stream()
                .collect(Collectors.groupingBy(HtmlReport::status, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
        page.append("<title>Sweep %s</title>\n<h1>Sweep %1$s</h1>\n<p>%s %s. Trials: %s.</p>\n"
                .formatted(
                        text(sweep.name()),
                        sweep.maximize() ? "Maximizes" : "Minimizes",
                        text(sweep.objective()),
                        counts));
    }

    private void heading(String title, String note) {
        page.append("<h2>").append(title).append("</h2>\n");
        if (!note.isEmpty()) page.append("<p>").append(note).append("</p>\n");
    }

    private void progress() {
        List<TrialRow> shown = selection(MOST_CURVES);
        heading("Progress", "The best trial is orange. Point at a mark to see its trial." + share("curves", shown));
        page.append("<div class=\"charts\">\n");
        history();
        Map<String, Map<TrialRow, List<Point>>> byMetric = new LinkedHashMap<>();
        for (TrialRow trial : shown)
            sweep.curves()
                    .apply(trial)
                    .forEach((metric, curve) -> byMetric.computeIfAbsent(metric, _ -> new LinkedHashMap<>())
                            .put(trial, points(curve.thinned(MOST_POINTS_OF_CURVE))));
        int last = shown.stream().mapToInt(TrialRow::iterations).max().orElse(0);
        if (last > 1) byMetric.forEach((metric, curves) -> curves(metric, curves, last));
        page.append("</div>\n");
    }

    private void history() {
        List<TrialRow> shown = selection(MOST_DOTS);
        Series best = Configuration.bestSoFar(
                counting, sweep.repeats(), sweep.ranked().size());
        List<Point> steps = new ArrayList<>();
        for (Point step : points(best)) {
            if (!steps.isEmpty()) steps.add(new Point(step.x(), steps.getLast().y()));
            steps.add(step);
        }
        var chart = new Chart(Axis.upTo(sweep.ranked().size()), valueAxis(counting));
        chart.line(steps, "trial", "best so far");
        for (TrialRow trial : shown) chart.dot(new Point(trial.number() + 1, value(trial)), style(trial), hint(trial));
        page.append(chart.html(sweep.objective() + " by trial"));
    }

    private void curves(String metric, Map<TrialRow, List<Point>> curves, int lastIteration) {
        List<Point> all = curves.values().stream().flatMap(List::stream).toList();
        if (all.isEmpty() || isCounter(all)) return;
        var chart = new Chart(
                Axis.upTo(lastIteration), Axis.of(all.stream().map(Point::y).toList()));
        curves.forEach((trial, points) -> chart.line(points, style(trial), hint(trial)));
        page.append(chart.html(metric + " by iteration"));
    }

    /** Whether a metric only counts the iterations, like the number of an epoch. */
    private static boolean isCounter(List<Point> points) {
        return points.stream()
                        .map(point -> (Double) point.y() - (Long) point.x())
                        .distinct()
                        .count()
                == 1;
    }

    private void parameters() {
        List<TrialRow> shown = selection(MOST_DOTS);
        heading("Parameters", "Each dot is the last value of a trial." + share("charts", shown));
        page.append("<div class=\"charts\">\n");
        for (String parameter : names(shown, TrialRow::config)) {
            List<TrialRow> having = shown.stream()
                    .filter(trial -> trial.config().containsKey(parameter))
                    .toList();
            Axis axis = Axis.of(
                    having.stream().map(trial -> trial.config().get(parameter)).toList());
            var chart = new Chart(axis, valueAxis(shown));
            for (TrialRow trial : having)
                chart.dot(
                        new Point(Objects.requireNonNull(trial.config().get(parameter)), value(trial)),
                        style(trial),
                        hint(trial));
            page.append(chart.html(sweep.objective() + " by " + parameter));
        }
        page.append("</div>\n");
        importance();
    }

    private void importance() {
        List<Importance> shares = Importance.of(Importance.usable(sweep.ranked(), sweep.repeats()));
        if (shares.isEmpty()) return;
        heading(
                "Importance",
                "The share of the differences between these trials that each parameter explains by itself.");
        page.append("<table>\n");
        for (Importance found : shares)
            page.append("<tr><th>%s<td><progress max=\"100\" value=\"%s\"></progress><td>%2$s %%\n"
                    .formatted(text(found.parameter()), Math.round(100 * found.share())));
        page.append("</table>\n");
    }

    private void table(List<TrialRow> all) {
        List<TrialRow> rows = all.subList(0, Math.min(all.size(), MOST_ROWS));
        Map<String, Function<TrialRow, Object>> columns = new LinkedHashMap<>();
        columns.put("trial", TrialRow::id);
        columns.put("status", HtmlReport::status);
        columns.put("iterations", TrialRow::iterations);
        columns.put(TrialRow.METRICS + sweep.objective(), row -> row.get("value"));
        for (String name : names(rows, TrialRow::metrics))
            columns.putIfAbsent(TrialRow.METRICS + name, row -> row.metrics().get(name));
        for (String name : names(rows, TrialRow::config))
            columns.put(TrialRow.CONFIG + name, row -> row.config().get(name));
        columns.put("seconds", row -> row.computed().toMillis() / 1e3);
        if (rows.stream().anyMatch(row -> !row.cause().isEmpty())) columns.put("cause", TrialRow::cause);
        page.append("<div class=\"table\"><table>\n<tr>");
        for (String column : columns.keySet())
            page.append("<th>").append(text(column.substring(column.indexOf('.') + 1)));
        for (TrialRow row : rows) {
            page.append("\n<tr>");
            columns.values().forEach(column -> page.append("<td>").append(text(column.apply(row))));
        }
        page.append("\n</table></div>\n");
        if (rows.size() < all.size())
            page.append("<p>%s more are left out. The CSV export has all trials.</p>\n"
                    .formatted(all.size() - rows.size()));
    }

    /** Trials of evenly spaced ranks. The best comes last, so that it is drawn on top. */
    private List<TrialRow> selection(int most) {
        int stride = Math.ceilDiv(counting.size(), most);
        return IntStream.iterate(0, rank -> rank < counting.size(), rank -> rank + stride)
                .mapToObj(counting::get)
                .toList()
                .reversed();
    }

    private String share(String marks, List<TrialRow> shown) {
        return shown.size() == counting.size()
                ? ""
                : " The " + marks + " show " + shown.size() + " of " + counting.size() + " trials.";
    }

    private String style(TrialRow trial) {
        return trial.number() == counting.getFirst().number() ? "best" : "trial";
    }

    private static List<String> names(List<TrialRow> rows, Function<TrialRow, Map<String, Object>> values) {
        return rows.stream()
                .flatMap(row -> values.apply(row).keySet().stream())
                .distinct()
                .toList();
    }

    private static Axis valueAxis(List<TrialRow> trials) {
        return Axis.of(trials.stream().map(HtmlReport::value).toList());
    }

    private static List<Point> points(Series curve) {
        long[] steps = curve.steps();
        double[] values = curve.values();
        return IntStream.range(0, steps.length)
                .mapToObj(i -> new Point(steps[i], values[i]))
                .toList();
    }

    private static double value(TrialRow trial) {
        return trial.value().orElseThrow();
    }

    private static String hint(TrialRow trial) {
        return trial.id() + ": " + text(value(trial));
    }

    private static String status(TrialRow trial) {
        return trial.status().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}

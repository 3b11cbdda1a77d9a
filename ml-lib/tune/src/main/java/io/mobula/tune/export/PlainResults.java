package io.mobula.tune.export;

import io.mobula.run.progress.PlainValues;
import io.mobula.run.progress.RecordFields;
import io.mobula.run.progress.Series;
import io.mobula.tune.Result;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.progress.ExactValues;
import io.mobula.tune.progress.TrialRow;
import io.mobula.tune.rank.Scorer;
import io.mobula.tune.rank.TrialRanking;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Converts results to numbers and text, for the dashboard and for exports. */
public final class PlainResults {
    private static final int MOST_NODES = 8;

    private PlainResults() {}

    public static <C, M> SweepExport of(String sweep, TrialRanking<M> ranking, List<Result<C, M>> all) {
        Map<String, TrialRow> byId = new HashMap<>();
        rows(all).forEach(row -> byId.put(row.id(), row));
        Scorer<M> objective = ranking.first();
        String name = objective.name();
        List<Result<C, M>> front = ranking.objectives().size() > 1 ? ranking.paretoFront(all) : List.of();
        return new SweepExport(
                sweep,
                name,
                objective.maximizes(),
                ranking.repeats(),
                ranking.ranked(all).stream().map(trial -> byId.get(trial.id())).toList(),
                front.stream().map(trial -> byId.get(trial.id())).toList(),
                row -> {
                    Map<String, Series> curves = new LinkedHashMap<>();
                    int iteration = 0;
                    for (M report : all.get(row.number()).reports())
                        addPoints(
                                curves,
                                ++iteration,
                                name,
                                objective.signed(objective.scoreOrNaN(report)),
                                allMetrics(report));
                    return curves;
                });
    }

    /** The rows for exports, with all parameters and metrics. */
    public static <C, M> List<TrialRow> rows(List<Result<C, M>> all) {
        return IntStream.range(0, all.size())
                .mapToObj(trial -> {
                    Result<C, M> result = all.get(trial);
                    int made = result.reports().size();
                    return row(
                            trial,
                            result,
                            made,
                            oneByOne(RecordFields.of(result.config()), PlainValues::parameters),
                            made == 0 ? Map.of() : allMetrics(result.last()));
                })
                .toList();
    }

    /**
     * The row for the dashboard, whose numbers of parameters and metrics are limited.
     *
     * @param made the number of reports to consider
     */
    public static <C, M> TrialRow row(int trial, Result<C, M> result, int made) {
        Object report = made == 0 ? Map.of() : result.reports().get(made - 1);
        TrialRow row = row(trial, result, made, PlainValues.parameters(result.config()), PlainValues.metrics(report));
        return row.withExact(ExactValues.of(result.config(), report, row));
    }

    /** The single values of a report. Those in a map get names such as {@code others.error}. */
    private static Map<String, Object> allMetrics(Object report) {
        Map<String, Object> values = new LinkedHashMap<>();
        RecordFields.of(report).forEach((name, value) -> {
            if (value instanceof Map<?, ?> map) {
                Map<String, Object> sorted = new TreeMap<>();
                map.forEach((key, inner) -> sorted.put(name + "." + key, inner));
                values.putAll(sorted);
            } else values.put(name, value);
        });
        values.values().removeIf(value -> value == null || value instanceof Record);
        return oneByOne(values, PlainValues::metrics);
    }

    /** Converts each value alone, so that the limit on their number does not apply. */
    private static Map<String, Object> oneByOne(
            Map<String, Object> values, Function<Object, Map<String, Object>> convert) {
        Map<String, Object> plain = new LinkedHashMap<>();
        values.forEach((name, value) -> convert.apply(value).values().forEach(converted -> plain.put(name, converted)));
        return plain;
    }

    private static TrialRow row(
            int trial, Result<?, ?> result, int made, Map<String, Object> config, Map<String, Object> metrics) {
        TrialStatus status = result.status();
        List<String> nodes = result.nodes();
        return new TrialRow(
                trial,
                result.id(),
                status.name(),
                status.isFailure()
                        ? TrialRow.Stage.FAILED
                        : status.hasEnded() ? TrialRow.Stage.ENDED : TrialRow.Stage.OPEN,
                made,
                result.value(),
                result.attempts(),
                nodes.subList(Math.max(0, nodes.size() - MOST_NODES), nodes.size()),
                result.computed(),
                PlainValues.message(result.cause()),
                config,
                metrics);
    }

    /** Adds the objective and the other numbers of a report to the curves of a trial. */
    public static void addPoints(
            Map<String, Series> curves, int iteration, String objective, double value, Map<String, Object> report) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put(objective, value);
        report.forEach(values::putIfAbsent);
        values.forEach((name, metric) -> {
            if (metric instanceof Number number)
                curves.computeIfAbsent(name, _ -> new Series()).add(iteration, number.doubleValue());
        });
    }
}

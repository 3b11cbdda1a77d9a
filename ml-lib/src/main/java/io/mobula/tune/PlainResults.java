package io.mobula.tune;

import io.mobula.run.progress.PlainValues;
import io.mobula.run.progress.Series;
import io.mobula.tune.export.SweepExport;
import io.mobula.tune.progress.TrialRow;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Converts results to numbers and text, for the dashboard and for exports. */
final class PlainResults {
    private static final int MOST_NODES = 8;

    private PlainResults() {}

    static <C, M> SweepExport of(String sweep, Scoring<M> scoring, List<Result<C, M>> all) {
        Map<String, TrialRow> byId = new HashMap<>();
        rows(all).forEach(row -> byId.put(row.id(), row));
        Objective<M> objective = scoring.first();
        String name = objective.name();
        List<Result<C, M>> front = scoring.objectives().size() > 1 ? scoring.paretoFront(all) : List.of();
        return new SweepExport(
                sweep,
                name,
                objective.direction() == Objective.Direction.MAXIMIZE,
                scoring.ranked(all).stream().map(trial -> byId.get(trial.id())).toList(),
                front.stream().map(trial -> byId.get(trial.id())).toList(),
                row -> {
                    Map<String, Series> curves = new LinkedHashMap<>();
                    int iteration = 0;
                    for (M report : all.get(row.number()).reports())
                        addPoints(curves, ++iteration, name, objective.signed(objective.scoreOrThrow(report)), report);
                    return curves;
                });
    }

    static <C, M> List<TrialRow> rows(List<Result<C, M>> all) {
        return IntStream.range(0, all.size())
                .mapToObj(trial ->
                        row(trial, all.get(trial), all.get(trial).reports().size()))
                .toList();
    }

    /** @param made the number of reports to consider */
    static <C, M> TrialRow row(int trial, Result<C, M> result, int made) {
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
                PlainValues.parameters(result.config()),
                made == 0 ? Map.of() : PlainValues.metrics(result.reports().get(made - 1)));
    }

    /** Adds the objective and the other numbers of a report to the curves of a trial. */
    static void addPoints(Map<String, Series> curves, int iteration, String objective, double value, Object report) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put(objective, value);
        PlainValues.metrics(report).forEach(values::putIfAbsent);
        values.forEach((name, metric) -> {
            if (metric instanceof Number number)
                curves.computeIfAbsent(name, _ -> new Series()).add(iteration, number.doubleValue());
        });
    }
}

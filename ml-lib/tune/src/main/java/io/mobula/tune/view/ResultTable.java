package io.mobula.tune.view;

import io.mobula.run.progress.PlainValues;
import io.mobula.tune.Result;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.rank.Scorer;
import io.mobula.tune.rank.TrialRanking;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Formats results as a table, in the same way as the progress display. */
public final class ResultTable {
    private ResultTable() {}

    public static <C, M> String text(TrialRanking<M> ranking, List<Result<C, M>> results) {
        Columns columns = columns(ranking, results, Integer.MAX_VALUE);
        List<String> lines = new ArrayList<>();
        lines.add(columns.header());
        for (Result<C, M> result : results) lines.add(columns.text(row(result, columns)));
        return String.join("\n", lines);
    }

    /** The objective, and at most this many other numbers of the reports. Further objectives come first, and real numbers before whole ones. */
    static <C, M> Columns columns(TrialRanking<M> ranking, List<Result<C, M>> results, int most) {
        Map<String, Object> metrics = results.stream()
                .filter(result -> !result.reports().isEmpty())
                .findFirst()
                .map(result -> PlainValues.metrics(result.last()))
                .orElse(Map.of());
        List<String> objectives =
                ranking.objectives().stream().map(Scorer::name).toList();
        List<String> others = metrics.keySet().stream()
                .filter(name -> metrics.get(name) instanceof Number && !name.equals(objectives.getFirst()))
                .sorted(Comparator.comparing((String name) -> !objectives.contains(name))
                        .thenComparing(name -> metrics.get(name) instanceof Long))
                .limit(most)
                .toList();
        return new Columns(objectives.getFirst(), others);
    }

    static <C, M> Row row(Result<C, M> result, Columns columns) {
        boolean shown = !result.reports().isEmpty() && !columns.metrics().isEmpty();
        return new Row(
                result.id(),
                result.status().word(),
                kind(result.status()),
                result.reports().size(),
                result.value(),
                shown ? PlainValues.metrics(result.last()) : Map.of(),
                result.computed().toNanos() / 1e9,
                result.attempts(),
                Flat.line(result.config()),
                result.cause());
    }

    private static Row.Kind kind(TrialStatus status) {
        if (status.isFailure()) return Row.Kind.FAILED;
        if (status.hasEnded()) return Row.Kind.ENDED;
        return status == TrialStatus.RUNNING ? Row.Kind.RUNNING : Row.Kind.WAITING;
    }
}

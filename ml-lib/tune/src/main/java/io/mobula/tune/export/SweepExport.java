package io.mobula.tune.export;

import io.mobula.run.progress.Series;
import io.mobula.tune.progress.TrialRow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The results of a sweep as numbers and text.
 *
 * @param objective the name of the first objective
 * @param repeats the number of trials of each configuration
 * @param ranked all trials, the best first
 * @param paretoFront empty with a single objective
 * @param curves computes the curves of a trial by the name of their metric, the objective first
 */
public record SweepExport(
        String name,
        String objective,
        boolean maximize,
        int repeats,
        List<TrialRow> ranked,
        List<TrialRow> paretoFront,
        Function<TrialRow, Map<String, Series>> curves) {
    Optional<TrialRow> best() {
        return ranked.stream().findFirst().filter(TrialRow::counts);
    }

    /** The trials that have started, in the order of their numbers. */
    List<TrialRow> started() {
        return ranked.stream()
                .filter(row -> row.iterations() > 0 || !row.nodes().isEmpty() || row.stage() == TrialRow.Stage.FAILED)
                .sorted(Comparator.comparingInt(TrialRow::number))
                .toList();
    }
}

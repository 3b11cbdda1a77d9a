package io.mobula.tune.progress;

import io.mobula.run.progress.Series;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The repeats of one configuration, which are compared by their mean. Without repeats, it has one trial.
 *
 * @param trials only those that count, and at least one
 */
public record Configuration(List<TrialRow> trials) {
    /** Groups the trials that count, in the order of their numbers. */
    public static List<Configuration> of(Collection<TrialRow> trials, int repeats) {
        return trials.stream()
                .filter(TrialRow::counts)
                .collect(Collectors.groupingBy(row -> row.number() / repeats, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Configuration::new)
                .toList();
    }

    /**
     * The mean of the best configuration among the first n trials, at each n where it changes, and at the last.
     *
     * @param ranked the trials, the best first
     */
    public static Series bestSoFar(List<TrialRow> ranked, int repeats, long lastTrial) {
        Map<Integer, Integer> ranks = new HashMap<>();
        ranked.forEach(row -> ranks.put(row.number(), ranks.size()));
        Comparator<Configuration> order = Comparator.comparing(
                one -> Objects.requireNonNull(ranks.get(one.trials.getFirst().number())));
        var steps = new Series();
        Configuration best = null;
        for (Configuration next : of(ranked, repeats)) {
            if (best != null && order.compare(next, best) >= 0) continue;
            best = next;
            steps.add(best.end(), best.mean());
        }
        if (best != null && best.end() < lastTrial) steps.add(lastTrial, best.mean());
        return steps;
    }

    double mean() {
        return trials.stream()
                .mapToDouble(row -> row.value().orElseThrow())
                .average()
                .orElseThrow();
    }

    /** The number of trials up to the last of these. */
    private long end() {
        return trials.stream().mapToLong(TrialRow::number).max().orElseThrow() + 1;
    }
}

package io.mobula.tune.progress;

import io.mobula.run.progress.Series;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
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

    /** As in the results of a sweep, those in which more trials count come first, then those with a better mean. */
    static Comparator<Configuration> bestFirst(boolean maximize) {
        return Comparator.<Configuration>comparingInt(one -> -one.trials.size())
                .thenComparingDouble(one -> maximize ? -one.mean() : one.mean());
    }

    /** The mean of the best configuration among the first n trials, at each n where it changes, and at the last. */
    public static Series bestSoFar(List<Configuration> all, boolean maximize, long lastTrial) {
        var steps = new Series();
        Comparator<Configuration> order = bestFirst(maximize);
        Configuration best = null;
        for (Configuration next : all) {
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

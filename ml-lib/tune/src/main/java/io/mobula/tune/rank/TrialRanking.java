package io.mobula.tune.rank;

import io.mobula.tune.Observation;
import io.mobula.tune.Result;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.point.Pareto;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * Compares the trials of a sweep. Each method takes all trials in the order of their numbers, so that the repeats of a configuration are neighbours.
 *
 * @param objectives the first one decides which trial is best
 * @param repeats the number of trials of each configuration
 */
public record TrialRanking<M>(List<Scorer<M>> objectives, int repeats) {
    public Scorer<M> first() {
        return objectives.getFirst();
    }

    public <C> Optional<Result<C, M>> best(List<Result<C, M>> all) {
        return repeats == 1 ? leader(all) : leaders(all).stream().findFirst();
    }

    /** All trials, the best first and failures last. Equal ones stay in the order of their numbers. */
    public <C> List<Result<C, M>> ranked(List<Result<C, M>> all) {
        return rankedGroups(all).stream()
                .flatMap(group -> group.stream().sorted(bestFirst()))
                .toList();
    }

    /** The best trial of each configuration that has one, the best configuration first. */
    public <C> List<Result<C, M>> leaders(List<Result<C, M>> all) {
        return rankedGroups(all).stream()
                .flatMap(group -> leader(group).stream())
                .toList();
    }

    /** The trials of each configuration. Those in which more trials count come first, then those with a better mean. */
    public <C> List<List<Result<C, M>>> rankedGroups(List<Result<C, M>> all) {
        record Ranked<T>(T group, long counting, double mean) {}
        return groups(all).stream()
                .map(group -> new Ranked<>(
                        group, group.stream().filter(Result::counts).count(), meanScore(group)))
                .sorted(Comparator.<Ranked<?>>comparingLong(Ranked::counting)
                        .thenComparingDouble(Ranked::mean)
                        .reversed())
                .map(Ranked::group)
                .toList();
    }

    /** The best trial of each configuration that no other one beats in all objectives. */
    public <C> List<Result<C, M>> paretoFront(List<Result<C, M>> all) {
        List<List<Result<C, M>>> groups = rankedGroups(all);
        List<double[]> scores = groups.stream()
                .map(group -> scores(group).stream().mapToDouble(score -> score).toArray())
                .toList();
        List<Integer> scored = IntStream.range(0, groups.size())
                .filter(group -> scores.get(group).length > 0)
                .boxed()
                .toList();
        return Pareto.front(scored, scores::get).stream()
                .map(group -> leader(groups.get(group)).orElseThrow())
                .toList();
    }

    public <C> List<List<Result<C, M>>> groups(List<Result<C, M>> all) {
        return IntStream.range(0, Math.ceilDiv(all.size(), repeats))
                .mapToObj(i -> all.subList(i * repeats, Math.min(all.size(), (i + 1) * repeats)))
                .toList();
    }

    /** Describes the trials of one configuration for the search. */
    public <C> Observation<C> observe(int number, List<Result<C, M>> group) {
        int iterations =
                group.stream().mapToInt(trial -> trial.reports().size()).min().orElseThrow();
        List<Double> curve = new ArrayList<>();
        for (int i = 0; i < iterations; i++) {
            double sum = 0;
            for (Result<C, M> trial : group)
                sum += first().scoreOrNaN(trial.reports().get(i));
            curve.add(sum / group.size());
        }
        return new Observation<>(number, group.getFirst().config(), status(group), scores(group), curve);
    }

    /** The mean score of one configuration in the first objective; empty unless all of its trials count. */
    public <C> OptionalDouble firstScore(List<Result<C, M>> group) {
        return group.stream().allMatch(Result::counts) ? OptionalDouble.of(meanScore(group)) : OptionalDouble.empty();
    }

    /** The status of the first trial that has not ended, or else of the first that has not completed. */
    private static <C, M> TrialStatus status(List<Result<C, M>> group) {
        return group.stream()
                .map(Result::status)
                .min(Comparator.comparing(TrialStatus::hasEnded)
                        .thenComparing(status -> status == TrialStatus.COMPLETED))
                .orElseThrow();
    }

    /** The mean score of each objective; empty unless all trials count, and no objective is missing or infinite. */
    private <C> List<Double> scores(List<Result<C, M>> group) {
        if (!group.stream().allMatch(Result::counts)) return List.of();
        List<Double> means = objectives.stream()
                .map(objective -> group.stream()
                        .mapToDouble(trial -> objective.scoreOrNaN(trial.last()))
                        .average()
                        .orElseThrow())
                .toList();
        return means.stream().allMatch(Double::isFinite) ? means : List.of();
    }

    private <C> Optional<Result<C, M>> leader(List<Result<C, M>> group) {
        return group.stream().filter(Result::counts).min(bestFirst());
    }

    /** If no trial counts, the mean of all, so that failed trials are ordered by their values too. */
    private <C> double meanScore(List<Result<C, M>> group) {
        boolean anyCounts = group.stream().anyMatch(Result::counts);
        return group.stream()
                .filter(trial -> trial.counts() || !anyCounts)
                .mapToDouble(this::score)
                .average()
                .orElseThrow();
    }

    private Comparator<Result<?, M>> bestFirst() {
        return Comparator.<Result<?, M>, Boolean>comparing(Result::counts)
                .thenComparingDouble(this::score)
                .reversed();
    }

    private double score(Result<?, M> trial) {
        return trial.value().isPresent() ? first().signed(trial.value().getAsDouble()) : Double.NEGATIVE_INFINITY;
    }
}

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
        return leaders(all).stream().findFirst();
    }

    /** All trials, the best first and failures last. Equal ones stay in the order of their numbers. */
    public <C> List<Result<C, M>> ranked(List<Result<C, M>> all) {
        return rankedGroups(all).stream().flatMap(List::stream).toList();
    }

    /** The best trial of each configuration that has one, the best configuration first. */
    public <C> List<Result<C, M>> leaders(List<Result<C, M>> all) {
        return order(all).stream()
                .map(group -> leaderOf(group, all))
                .filter(Result::counts)
                .toList();
    }

    /** The trials of each configuration, in the order of {@link TrialOrder}. */
    public <C> List<List<Result<C, M>>> rankedGroups(List<Result<C, M>> all) {
        return order(all).stream().map(group -> trialsOf(group, all)).toList();
    }

    /** The best trial of each configuration that no other one beats in all objectives. Only the first tier competes. */
    public <C> List<Result<C, M>> paretoFront(List<Result<C, M>> all) {
        record Scored(TrialOrder.Group group, List<Double> scores) {}
        List<Scored> scored = order(all).stream()
                .map(group -> new Scored(group, scores(trialsOf(group, all))))
                .filter(one -> !one.scores.isEmpty())
                .toList();
        List<Scored> rivals = scored.stream()
                .takeWhile(
                        one -> one.group.tier().equals(scored.getFirst().group.tier()))
                .toList();
        return Pareto.front(
                        rivals,
                        one -> one.scores.stream().mapToDouble(score -> score).toArray())
                .stream()
                .map(one -> leaderOf(one.group, all))
                .toList();
    }

    /** The best trial of a configuration, with the value by which the configuration ranks. */
    private <C> Result<C, M> leaderOf(TrialOrder.Group group, List<Result<C, M>> all) {
        Result<C, M> trial = all.get(group.leader().number());
        if (repeats == 1 || !trial.counts()) return trial;
        return new Result<>(
                trial.id(),
                trial.status(),
                trial.config(),
                trial.reports(),
                OptionalDouble.of(first().signed(group.score())),
                trial.attempts(),
                trial.nodes(),
                trial.computed(),
                trial.cause(),
                trial.held());
    }

    private <C> List<TrialOrder.Group> order(List<Result<C, M>> all) {
        return TrialOrder.of(
                IntStream.range(0, all.size())
                        .mapToObj(number -> contender(number, all.get(number)))
                        .toList(),
                repeats);
    }

    private Contender contender(int number, Result<?, M> trial) {
        return new Contender(
                number,
                trial.status(),
                trial.reports().size(),
                trial.value().stream().map(first()::signed).findFirst(),
                iteration -> first().scoreOrNaN(trial.reports().get(iteration - 1)));
    }

    private static <T> List<T> trialsOf(TrialOrder.Group group, List<T> all) {
        return group.trials().stream().map(trial -> all.get(trial.number())).toList();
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
        if (!group.stream().allMatch(Result::counts)) return OptionalDouble.empty();
        return group.stream()
                .mapToDouble(trial -> first().signed(trial.value().orElseThrow()))
                .average();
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
}

package io.mobula.tune.rank;

import io.mobula.tune.TrialStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The one rule that says which trial is better. A loss may rise late, so an early score must not beat a late one.
 *
 * <p>A trial is <i>behind</i> if it was stopped. An unfinished trial is behind too, if another one has run further and
 * was at least as good at the same iteration. Trials that are not behind come first, by their last scores. Those that are
 * behind follow, the furthest first. Trials that do not count come last.
 */
public final class TrialOrder {
    private final Collection<Contender> all;

    /** For a number of iterations, the best score there of the trials that have run further. */
    private final Map<Integer, Double> bestOfFurther = new HashMap<>();

    /**
     * The trials of one configuration, the best first.
     *
     * @param score the mean of those that count; if none does, of all
     */
    public record Group(List<Contender> trials, Tier tier, double score) {
        private static final Comparator<Group> BEST_FIRST = Comparator.comparing(Group::tier, Tier.WORST_FIRST)
                .thenComparingDouble(Group::score)
                .reversed();

        public Contender leader() {
            return trials.getFirst();
        }
    }

    /**
     * Only the scores of groups in the same tier can be compared.
     *
     * @param ahead the number of trials that count and are not behind
     * @param iterationsBehind the sum of the iterations of the trials that are behind
     */
    public record Tier(int ahead, int counting, long iterationsBehind) {
        private static final Comparator<Tier> WORST_FIRST = Comparator.comparingInt(Tier::ahead)
                .thenComparingInt(Tier::counting)
                .thenComparingLong(Tier::iterationsBehind);
    }

    private TrialOrder(Collection<Contender> all) {
        this.all = all;
    }

    /**
     * Returns the configurations, the best first. Of equal ones, that with the lower numbers comes first.
     *
     * @param repeats the number of trials of each configuration, which have neighbouring numbers
     */
    public static List<Group> of(Collection<Contender> trials, int repeats) {
        var order = new TrialOrder(trials);
        return trials.stream()
                .collect(Collectors.groupingBy(trial -> trial.number() / repeats, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(group -> order.group(order.bestFirst(group)))
                .sorted(Group.BEST_FIRST)
                .toList();
    }

    /** Returns the numbers of the trials in the order of {@link #of}. */
    public static List<Integer> numbers(Collection<Contender> trials, int repeats) {
        return of(trials, repeats).stream()
                .flatMap(group -> group.trials.stream())
                .map(Contender::number)
                .toList();
    }

    private List<Contender> bestFirst(List<Contender> repeats) {
        return repeats.stream()
                .map(trial -> group(List.of(trial)))
                .sorted(Group.BEST_FIRST.thenComparingInt(one -> one.leader().number()))
                .map(Group::leader)
                .toList();
    }

    private Group group(List<Contender> trials) {
        int ahead = 0;
        int counting = 0;
        long iterationsBehind = 0;
        for (Contender trial : trials) {
            if (!trial.counts()) continue;
            counting++;
            if (isBehind(trial)) iterationsBehind += trial.iterations();
            else ahead++;
        }
        boolean anyCounts = counting > 0;
        double score = trials.stream()
                .filter(trial -> trial.counts() || !anyCounts)
                .mapToDouble(trial -> trial.score().orElse(Double.NEGATIVE_INFINITY))
                .average()
                .orElseThrow();
        return new Group(trials, new Tier(ahead, counting, iterationsBehind), score);
    }

    private boolean isBehind(Contender trial) {
        if (trial.status() == TrialStatus.COMPLETED) return false;
        return trial.status() == TrialStatus.STOPPED
                || bestOfFurther.computeIfAbsent(trial.iterations(), this::findBestOfFurther)
                        >= trial.score().orElseThrow();
    }

    private double findBestOfFurther(int iteration) {
        return all.stream()
                .filter(other -> other.counts() && other.iterations() > iteration)
                .mapToDouble(other -> other.curve().applyAsDouble(iteration))
                .max()
                .orElse(Double.NEGATIVE_INFINITY);
    }
}

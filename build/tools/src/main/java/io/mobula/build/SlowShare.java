package io.mobula.build;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses the slow checks of one run of CI. It depends only on the commit, so anybody can repeat a run. The day of the
 * commit gives the turn, so that the fix for a failure meets the checks that have failed.
 */
record SlowShare(Times times, Duration size) {
    static final Duration OF_CI = Duration.ofMinutes(6);

    /**
     * Half of the share is for the changed modules, and the other half goes through all checks in turn. A longer check
     * is a turn by itself, and makes the share longer. A check that first installs something runs only in its turn.
     */
    List<Check> choose(List<Check> slow, Predicate<Check> isOfChangedModule, long day) {
        List<Check> turn = fromTurn(slow, day).getFirst();
        var chosen = new LinkedHashSet<Check>();
        Duration left = size.minus(times.estimate(turn));
        Duration forChanges = Collections.max(List.of(left, size.dividedBy(2)));
        fill(chosen, forChanges, slow.stream().filter(isOfChangedModule).toList(), turn, day);
        fill(chosen, left, slow, turn, day);
        chosen.addAll(turn);
        return List.copyOf(chosen);
    }

    private void fill(Set<Check> chosen, Duration limit, List<Check> candidates, List<Check> turn, long day) {
        for (Check check :
                fromTurn(candidates, day).stream().flatMap(List::stream).toList())
            if (!installs(check) && !turn.contains(check) && fits(chosen, check, limit)) chosen.add(check);
    }

    private static boolean installs(Check check) {
        return !Set.of(Need.NETWORK).containsAll(check.needs())
                || check.load() == Check.Load.ALONE
                || Checkout.isModelExample(check.module());
    }

    /** Cuts the checks into turns of half the share, and begins with the turn of the day. */
    private List<List<Check>> fromTurn(List<Check> checks, long day) {
        var turns = new ArrayList<List<Check>>();
        for (Check check : checks) {
            if (turns.isEmpty() || !fits(turns.getLast(), check, size.dividedBy(2))) turns.add(new ArrayList<>());
            turns.getLast().add(check);
        }
        if (!turns.isEmpty()) Collections.rotate(turns, -Math.floorMod(day, turns.size()));
        return turns;
    }

    private boolean fits(Collection<Check> others, Check check, Duration limit) {
        return times.estimate(others).plus(times.estimate(check)).compareTo(limit) <= 0;
    }
}

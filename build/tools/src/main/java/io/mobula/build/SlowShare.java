package io.mobula.build;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * Chooses the slow checks of one run of CI. It depends only on the commit, so anybody can repeat a run. The day of the
 * commit gives the turn, so that the fix for a failure meets the checks that have failed.
 */
record SlowShare(Times times, Duration size) {
    static final Duration OF_CI = Duration.ofMinutes(6);

    /**
     * Half of the share is for the changed modules, and the other half goes through all checks in turn. A longer check
     * is a turn by itself. A check that first installs something runs only in its turn.
     */
    List<Check> choose(List<Check> slow, Predicate<Check> isOfChangedModule, long day) {
        List<Check> turn = fromTurn(slow, day).getFirst();
        Duration left = size.minus(times.estimate(turn));
        var chosen = new LinkedHashSet<Check>();
        for (List<Check> candidates :
                List.of(slow.stream().filter(isOfChangedModule).toList(), slow))
            for (Check check :
                    fromTurn(candidates, day).stream().flatMap(List::stream).toList()) {
                boolean fits = !installs(check) && times.estimate(check).compareTo(left) <= 0;
                if (fits && !turn.contains(check) && chosen.add(check)) left = left.minus(times.estimate(check));
            }
        chosen.addAll(turn);
        return List.copyOf(chosen);
    }

    private static boolean installs(Check check) {
        return !check.needs().isEmpty() || check.load() == Check.Load.ALONE || Checkout.isModelExample(check.module());
    }

    /** Cuts the checks into turns of half the share, and begins with the turn of the day. */
    private List<List<Check>> fromTurn(List<Check> checks, long day) {
        var turns = new ArrayList<List<Check>>();
        for (Check check : checks) {
            if (turns.isEmpty() || !fits(turns.getLast(), check)) turns.add(new ArrayList<>());
            turns.getLast().add(check);
        }
        if (!turns.isEmpty()) Collections.rotate(turns, -Math.floorMod(day, turns.size()));
        return turns;
    }

    private boolean fits(List<Check> turn, Check check) {
        return times.estimate(turn).plus(times.estimate(check)).compareTo(size.dividedBy(2)) <= 0;
    }
}

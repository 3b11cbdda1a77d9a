package io.mobula.bench.search;

import io.mobula.tune.Scheduler;
import io.mobula.tune.Standing;
import io.mobula.tune.Standings;
import java.util.Set;

/** A reference that decides like Ray's ASHA with its defaults: at each rung it stops a trial at once if it is below the upper quartile of those that came before. */
record PercentileRule() implements Scheduler {
    private static final Set<Integer> RUNGS = Set.of(1, 4, 16);

    @Override
    public Decision afterReport(Standing trial, Standings sweep) {
        int rung = trial.iterations();
        if (!RUNGS.contains(rung)) return Decision.CONTINUE;
        double[] scores = sweep.trials().stream()
                .filter(other -> other.number() != trial.number() && other.iterations() >= rung)
                .mapToDouble(other -> other.score(rung))
                .sorted()
                .toArray();
        if (scores.length == 0) return Decision.CONTINUE;
        double position = 0.75 * (scores.length - 1);
        double below = scores[(int) position];
        double quartile = below + position % 1 * (scores[(int) Math.ceil(position)] - below);
        return trial.score() < quartile ? Decision.STOP : Decision.CONTINUE;
    }
}

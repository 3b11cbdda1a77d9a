package io.mobula.tune;

import io.mobula.tune.rank.TrialRanking;
import java.util.List;

/** The stored form of a {@link TrialRanking}. Runs store it with the {@link Results} of a step, so its name and components stay. */
record Scoring<M>(List<Objective<M>> objectives, int repeats) {
    static <M> Scoring<M> of(TrialRanking<M> ranking) {
        return new Scoring<>(ranking.objectives().stream().map(Objective::of).toList(), ranking.repeats());
    }

    TrialRanking<M> ranking() {
        return new TrialRanking<>(List.copyOf(objectives), repeats);
    }
}

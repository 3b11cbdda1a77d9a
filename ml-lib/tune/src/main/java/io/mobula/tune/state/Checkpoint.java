package io.mobula.tune.state;

import io.mobula.tune.EarlierCheckpoint;
import io.mobula.tune.rank.Contender;

/** @param iteration the iteration after which the trial has saved this state, from 1 */
public record Checkpoint(int iteration, Object value) {
    /**
     * The value, or an {@link EarlierCheckpoint} if the trial has ended with a score that does not describe it.
     *
     * @param isOpenSpace whether the trial's result is one more report, after its last iteration
     */
    public Object inResult(Contender trial, boolean isOpenSpace) {
        boolean isEarlier = trial.counts()
                && trial.status().hasEnded()
                && iteration < trial.iterations() - (isOpenSpace ? 1 : 0)
                && trial.curve().applyAsDouble(iteration) != trial.score().orElseThrow();
        return isEarlier ? new EarlierCheckpoint(iteration, value) : value;
    }
}

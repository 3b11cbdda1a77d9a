package io.mobula.tune.state;

import java.util.Optional;

/**
 * The result of one iteration of a trial.
 *
 * @param iteration from 1
 * @param score the value of the objective for these metrics; higher is always better
 * @param isLast whether it completes the trial
 * @param mayMove whether the trial can continue from this report on another node
 */
public record Report(
        int iteration, double score, Object metrics, Optional<Checkpoint> checkpoint, boolean isLast, boolean mayMove) {
    public Report(int iteration, double score, Object metrics, Optional<Checkpoint> checkpoint, boolean isLast) {
        this(iteration, score, metrics, checkpoint, isLast, false);
    }

    public Report withIteration(int other) {
        return new Report(
                other, score, metrics, checkpoint.map(saved -> new Checkpoint(other, saved.value())), isLast, mayMove);
    }

    public Report withoutCheckpoint() {
        return new Report(iteration, score, metrics, Optional.empty(), isLast);
    }
}

package io.mobula.tune.state;

import java.util.Optional;

/**
 * The result of one iteration of a trial.
 *
 * @param iteration from 1
 * @param score the value of the objective for these metrics; higher is always better
 * @param isLast whether it completes the trial
 */
public record Report(int iteration, double score, Object metrics, Optional<Checkpoint> checkpoint, boolean isLast) {
    public Report withIteration(int other) {
        return new Report(other, score, metrics, checkpoint.map(saved -> new Checkpoint(other, saved.value())), isLast);
    }
}

package io.mobula.train;

import io.mobula.train.checkpoint.Checkpoint;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of a finished training run.
 *
 * @param values the results of the loops, in the order of the ranks
 * @param reports one report for each step, in order. If a restart repeated a step, only its last report is here
 * @param restarts how often the whole group was started again
 * @param best the checkpoint with the best metric, or the newest one if no metric was set. Empty if the run has no
 *     folder, no committed checkpoint, or none whose metric is a finite number. Also empty if the ranks disagree about
 *     the best, and their numbers of rows are unknown
 * @param newest the newest checkpoint. Empty if the run has no folder, or no committed checkpoint
 */
public record Result<R extends @Nullable Object>(
        List<R> values, List<Report> reports, int restarts, Optional<Checkpoint> best, Optional<Checkpoint> newest) {
    /** The result of rank 0. */
    public R value() {
        return values.getFirst();
    }
}

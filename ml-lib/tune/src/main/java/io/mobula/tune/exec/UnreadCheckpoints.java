package io.mobula.tune.exec;

import io.mobula.tune.core.Effect;
import io.mobula.tune.core.TrialState;
import io.mobula.tune.state.Report;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The trials whose code does not read its checkpoint. Such code either needs no state or has forgotten it, and a run from
 * the start is right in both cases. That run needs a new task, because the code may have changed its captured values.
 *
 * <p>Nothing is saved: a resumed sweep finds these trials again at their first report.
 */
final class UnreadCheckpoints {
    private static final Logger LOG = LoggerFactory.getLogger(UnreadCheckpoints.class);

    private final Set<Integer> trials = new HashSet<>();
    private final String sweep;
    private boolean hasWarned;

    UnreadCheckpoints(String sweep) {
        this.sweep = sweep;
    }

    /** Adds the trial if its task has ended because of an unread checkpoint. Returns whether it was added. */
    boolean add(int trial, String id, TaskFailure failure) {
        if (!CheckpointIgnored.isIn(failure.text()) || !trials.add(trial)) return false;
        if (!hasWarned)
            LOG.warn(
                    "{} of sweep {} has not read its checkpoint. Such a trial runs from iteration 0 whenever it continues, and must then begin with a new state. To continue where it was, read trial.checkpoint and start the loop at trial.iteration",
                    id,
                    sweep);
        hasWarned = true;
        return true;
    }

    /** For a trial that gets another configuration, with which its code may read the checkpoint. */
    void remove(int trial) {
        trials.remove(trial);
    }

    int fromIteration(Effect.StartTrial start) {
        return trials.contains(start.trial()) ? 0 : start.fromIteration();
    }

    /** Keeps a repeated iteration from replacing the trial's checkpoint, also in a task of an earlier process. */
    Report withoutOldCheckpoint(int trial, TrialState state, Report report) {
        int firstNew = state.checkpoint() + (trials.contains(trial) ? 1 : 0);
        return report.iteration() < firstNew ? report.withoutCheckpoint() : report;
    }
}

package io.mobula.tune;

import io.mobula.tune.exec.TaskId;
import io.mobula.tune.exec.TrialCall;
import io.mobula.tune.exec.TrialRunner;
import io.mobula.tune.request.SweepRequest;
import io.mobula.tune.state.Checkpoint;
import io.mobula.tune.state.Report;
import java.util.Optional;

/** A message from the task of a trial to its sweep. */
sealed interface TrialMessage {
    int trial();

    int run();

    /** The id of the node on which the task runs. */
    String node();

    default TaskId task() {
        return new TaskId(trial(), run());
    }

    default void passTo(TrialRunner.Listener sweep) {
        switch (this) {
            case Began _ -> sweep.began(task(), node());
            case Requested it -> sweep.requested(task(), it.id(), it.action);
            case Reported it -> {
                Optional<Checkpoint> saved = it.checkpoint instanceof TrialCheckpoint.State(int iteration, Object value)
                        ? Optional.of(new Checkpoint(iteration, value))
                        : Optional.empty();
                sweep.reported(
                        task(), node(), new Report(it.iteration, it.score, it.metrics, saved, it.isLast, it.mayMove));
            }
        }
    }

    /** The user's code is about to start. Each worker of a trial sends this too, so that the sweep knows its node. */
    record Began(int trial, int run, String node) implements TrialMessage {}

    /**
     * The trial has completed an iteration.
     *
     * @param iteration the number of the iteration, from 1
     * @param score the value of the objective for these metrics; higher is always better
     * @param isLast whether the report completes the trial
     * @param mayMove whether a node is draining, and the code can continue from this checkpoint on another node
     */
    record Reported(
            int trial,
            int run,
            String node,
            int iteration,
            double score,
            Object metrics,
            TrialCheckpoint checkpoint,
            boolean isLast,
            boolean mayMove)
            implements TrialMessage {}

    /** The trial waits for the answer to a request, which it may send more than once. */
    record Requested(int trial, int run, String node, TrialCall id, SweepRequest.Action action)
            implements TrialMessage {
        Requested(TaskId task, String node, TrialCall id, SweepRequest.Action action) {
            this(task.trial(), task.run(), node, id, action);
        }
    }
}

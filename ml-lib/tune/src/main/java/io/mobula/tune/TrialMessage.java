package io.mobula.tune;

import io.mobula.api.spi.AddedField;
import io.mobula.tune.earlier.EarlierCalls;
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
            @AddedField boolean isLast,
            @AddedField boolean mayMove)
            implements TrialMessage {
        Reported(
                int trial,
                int run,
                String node,
                int iteration,
                double score,
                Object metrics,
                TrialCheckpoint checkpoint) {
            this(trial, run, node, iteration, score, metrics, checkpoint, false, false);
        }
    }

    /**
     * The trial waits for the answer to a request, which it may send more than once.
     *
     * @param call only for processes of an earlier release; see {@link EarlierCalls}
     * @param request the number of the request within its task; 0 from an earlier release
     */
    record Requested(
            int trial,
            int run,
            String node,
            int call,
            SweepRequest.Action action,
            @AddedField int request) implements TrialMessage {

        Requested(int trial, int run, String node, int call, SweepRequest.Action action) {
            this(trial, run, node, call, action, 0);
        }

        Requested(TaskId task, String node, TrialCall id, SweepRequest.Action action) {
            this(task.trial(), task.run(), node, EarlierCalls.write(id), action, id.number());
        }

        TrialCall id() {
            return request > 0 ? TrialCall.request(request) : EarlierCalls.read(call);
        }
    }
}

package io.mobula.tune.exec;

import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.request.SweepRequest;
import io.mobula.tune.state.Checkpoint;
import io.mobula.tune.state.Report;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Runs the tasks of a sweep's trials, and carries their messages. Only for the thread of the sweep. */
public interface TrialRunner<C> {
    /** How long a trial may take to end after it was told to. Then its task is cancelled. */
    Duration GRACE = Duration.ofSeconds(5);

    public interface Factory<C> {
        TrialRunner<C> create(Listener sweep);
    }

    /** The sweep. Other threads may only call {@link #execute}, which passes work to the sweep's thread. */
    interface Listener extends Executor {
        void began(TaskId task, String node);

        /** The task is lost with this node, wherever it runs. */
        void dependsOn(TaskId task, String node);

        void reported(TaskId task, String node, Report report);

        /** @param call identifies the request in its reply, as the iteration does for a report */
        void requested(TaskId task, TrialCall call, SweepRequest.Action action);

        /** Whether the trial with this number is running or about to. */
        boolean takesPlace(int trial);

        /** @param failure empty if the user's code has returned */
        void ended(TaskId task, Optional<TaskFailure> failure);

        /** Offers a task that an earlier process has started. Returns whether its trial continues with it. */
        boolean adopt(TaskId task, boolean isEnding);
    }

    /** Comes before all other calls. */
    void open();

    void start(TaskId task, String id, int repeat, int attempt, Optional<Checkpoint> from, C config);

    /** @param end the reason for which the trial must end; empty if it continues */
    void reply(TaskId task, TrialCall call, Optional<String> end);

    /** Answers a request after which the trial continues. */
    void answer(TaskId task, TrialCall call, SweepAnswer answer);

    void cancel(TaskId task);

    /** Sends the waiting orders and replies. All decisions behind them must be saved. */
    void send();

    /** Ends the runner, also if the sweep has failed and still has tasks. */
    void close();
}

package io.mobula.tune.exec;

import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.state.Checkpoint;
import java.util.Optional;

/** The runner of a sweep without a trainable. Other programs compute its trials, so a task only marks a trial as running. */
record OutsideTrials<C>(TrialRunner.Listener sweep) implements TrialRunner<C> {

    /** Takes the place of the node in results. */
    static final String NODE = "outside";

    @Override
    public void open() {}

    @Override
    public void start(TaskId task, String id, int repeat, int attempt, Optional<Checkpoint> from, C config) {
        sweep.execute(() -> sweep.began(task, NODE));
    }

    @Override
    public void reply(TaskId task, TrialCall call, Optional<String> end) {
        if (end.isPresent()) cancel(task);
    }

    @Override
    public void answer(TaskId task, TrialCall call, SweepAnswer answer) {}

    @Override
    public void cancel(TaskId task) {
        sweep.execute(() -> sweep.ended(task, Optional.empty()));
    }

    @Override
    public void send() {}

    @Override
    public void close() {}
}

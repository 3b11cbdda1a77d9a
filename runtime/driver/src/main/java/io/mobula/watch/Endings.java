package io.mobula.watch;

import io.mobula.api.spi.ErrorTrace;
import io.mobula.core.host.HostedTask;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.executor.BodyRun;
import io.mobula.report.JobReport.Cause;
import io.mobula.report.Span.Ending;
import io.mobula.report.TaskRow.State;

/** Says how a task has ended, for lists and reports. */
final class Endings {
    private Endings() {}

    static Ending of(Outcome outcome) {
        if (!(outcome instanceof Outcome.Failed(Failure failure))) return Ending.FINISHED;
        return failure instanceof Failure.Cancelled || failure instanceof Failure.DeadlinePassed
                ? Ending.CANCELLED
                : Ending.FAILED;
    }

    /** The exception of a body that was interrupted only says that it has stopped. */
    static Ending of(HostedTask task, Outcome outcome) {
        Ending ending = of(outcome);
        boolean wasInterrupted = task.run instanceof BodyRun run && run.isInterrupted();
        return ending == Ending.FAILED && wasInterrupted ? Ending.CANCELLED : ending;
    }

    static State state(Ending ending) {
        return switch (ending) {
            case FINISHED -> State.FINISHED;
            case FAILED -> State.FAILED;
            case CANCELLED -> State.CANCELLED;
        };
    }

    static ErrorTrace error(Failure failure) {
        return switch (failure) {
            case Failure.Application thrown when !thrown.trace().summary().isEmpty() -> thrown.trace();
            case Failure.MayHaveRun _ -> ErrorTrace.ofText(cause(failure));
            default -> ErrorTrace.ofText(failure.type());
        };
    }

    /** A task that never ran has the failure of its dependency, if that failure needs a run. */
    static String causeBeforeStart(Failure failure) {
        return switch (failure) {
            case Failure.Application _,
                    Failure.RetriesExhausted _,
                    Failure.Poisonous _,
                    Failure.MayHaveRun _,
                    Failure.OutOfMemory _ -> Cause.NOT_RUN;
            default -> cause(failure);
        };
    }

    /** The cause of a failure that is no exception of the task's own body. */
    static String cause(Failure failure) {
        return switch (failure) {
            case Failure.DeadlinePassed _ -> "Passed its deadline";
            case Failure.RetriesExhausted lost -> "Lost its process in each attempt: " + lost.why();
            case Failure.Poisonous lost -> "Ran in two processes that crashed: " + lost.why();
            case Failure.MayHaveRun lost -> "Lost its process: " + lost.why();
            case Failure.OutOfMemory lost -> "Ran out of memory: " + lost.why();
            case Failure.Infeasible unmet -> "No node can provide " + unmet.demand();
            case Failure.ActorDied died -> "Its actor has died: " + died.detail();
            default -> failure.type().replace('_', ' ');
        };
    }
}

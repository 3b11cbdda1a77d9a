package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Failure.CopyLost.Why;
import io.mobula.core.message.Message;
import io.mobula.core.message.Outcome;
import org.jspecify.annotations.Nullable;

/** Says what a failure or a death means for one task. */
final class TaskFailures {
    private TaskFailures() {}

    static boolean concerns(OwnedTask task, int index, Failure failure) {
        return !task.isCarriedRef(index) || failure instanceof Failure.OwnerDied || failure instanceof Failure.CopyLost;
    }

    /** Translates the failure of an argument for a task that recomputes a value: the reader of that value does not know the argument. */
    static Failure ofArgument(Failure failure, ProcessId lostAt) {
        return switch (failure) {
            case Failure.Freed(RefKey ref) -> new Failure.CopyLost(ref, lostAt, Why.ARGUMENT_GONE);
            case Failure.OwnerDied(RefKey ref) -> new Failure.CopyLost(ref, lostAt, Why.ARGUMENT_GONE);
            default -> failure;
        };
    }

    /** The ref that the body failed to read because its owner has died, if the task may run again for this reason. This process may get the ref from another task (REF-11). */
    static @Nullable RefKey lostWithItsOwner(OwnedTask task, Message.Result result) {
        boolean lost = result.outcome() instanceof Outcome.Failed(Failure.OwnerDied _);
        if (!lost || task.isCall() || task.isExhausted()) return null;
        return ((Failure.OwnerDied) ((Outcome.Failed) result.outcome()).failure()).ref();
    }

    static Failure.@Nullable Application applicationFailure(Message.Result result) {
        return result.outcome() instanceof Outcome.Failed(Failure.Application failure) ? failure : null;
    }

    /** Whether something other than this task's body ended the process. */
    static boolean isInnocent(OwnedTask task, TaskEvent.ProcessDied died) {
        return died.blame() == TaskEvent.Blame.NONE
                || (!died.ran().isEmpty() && !died.ran().contains(task.pushId()));
    }
}

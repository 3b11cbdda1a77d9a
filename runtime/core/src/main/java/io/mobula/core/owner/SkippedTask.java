package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId;
import io.mobula.core.message.Failure;
import java.util.Optional;

/**
 * A task or actor call that ended with the failure of a dependency. No host has run it, so its owner reports it for the
 * lists of tasks.
 *
 * @param cancelled whether the dependency was cancelled or ran out of time
 */
public record SkippedTask(TaskId id, ProcessId job, String name, boolean cancelled) {
    /** Empty for Mobula's own calls and at the end of a job, because those would displace the tasks that ran. */
    public static Optional<SkippedTask> of(TaskId id, ProcessId job, String name, Failure failure) {
        if (failure instanceof Failure.JobEnded || InternalCalls.contains(name)) return Optional.empty();
        return Optional.of(new SkippedTask(id, job, name, failure.isCancellation()));
    }
}

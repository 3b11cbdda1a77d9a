package io.mobula.node;

import io.mobula.access.Confinement;
import io.mobula.access.Confinement.Rights;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.ProjectName;
import io.mobula.control.ControlClient;
import io.mobula.control.JobSpec;
import io.mobula.core.id.ProcessId;
import io.mobula.system.Threads;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Finds the rights of a job's next executor, from the job's record in the control log. */
record RightsLookup(ControlClient control, Confinement confinement) {
    /** Calls the action on a new thread. Empty: the control log has not described the job. */
    void withRights(ProcessId job, Consumer<Optional<Rights>> action) {
        Threads.virtual("executor-start").start(() -> action.accept(find(job)));
    }

    private Optional<Rights> find(ProcessId job) {
        try {
            return Optional.of(rightsOf(job));
        } catch (ConnectionException unanswered) {
            return Optional.empty();
        }
    }

    Rights rightsOf(ProcessId job) {
        try {
            JobSpec spec = control.job(job).toCompletableFuture().join();
            ProjectName project = spec.jobShare().project();
            boolean hasEarlierDriver =
                    !spec.knowsProjects() && !control.published().deaths().contains(job);
            return hasEarlierDriver ? confinement.ofEarlierRelease(project) : confinement.of(project);
        } catch (CompletionException e) {
            throw new ConnectionException(
                    ErrorCode.CONTROL_UNAVAILABLE, "The control log did not describe " + job, e.getCause());
        }
    }
}

package io.mobula.node;

import io.mobula.access.Confinement;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.ProjectName;
import io.mobula.control.client.ControlClient;
import io.mobula.control.client.JobSpec;
import io.mobula.core.id.ProcessId;
import io.mobula.system.Threads;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Finds the owner of a job and the rights of its next executor, from the job's record in the control log. */
record RightsLookup(ControlClient control, Confinement confinement) {
    /** Calls the action on a new thread. Empty: the control log has not described the job. */
    void withOwner(ProcessId job, Consumer<Optional<JobOwner>> action) {
        Threads.virtual("executor-start").start(() -> action.accept(find(job)));
    }

    private Optional<JobOwner> find(ProcessId job) {
        try {
            return Optional.of(ownerOf(job));
        } catch (ConnectionException unanswered) {
            return Optional.empty();
        }
    }

    JobOwner ownerOf(ProcessId job) {
        try {
            JobSpec spec = control.job(job).toCompletableFuture().join();
            ProjectName project = spec.jobShare().project();
            return new JobOwner(confinement.of(project), spec.tokenName());
        } catch (CompletionException e) {
            throw new ConnectionException(
                    ErrorCode.CONTROL_UNAVAILABLE, "The control log did not describe " + job, e.getCause());
        }
    }
}

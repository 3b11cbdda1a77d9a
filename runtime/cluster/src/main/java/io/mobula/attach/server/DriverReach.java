package io.mobula.attach.server;

import io.mobula.access.Principal;
import io.mobula.attach.message.JobRequest;
import io.mobula.control.client.ControlClient;
import io.mobula.control.client.JobSpec;
import io.mobula.core.id.ProcessId;
import io.mobula.credential.Role;
import java.util.concurrent.CompletionStage;

/** Decides which drivers a holder of roles may talk to: those of projects in which it is a runner, and the control API's server, which calls the actors of all projects. */
final class DriverReach {
    private DriverReach() {}

    /** Fails with {@code ACCESS_DENIED}, or if the job cannot be looked up. */
    static CompletionStage<JobSpec> job(ControlClient control, Principal who, ProcessId driver) {
        return control.job(driver).thenApply(job -> {
            if (!job.name().equals(JobRequest.CONTROL_API))
                who.require(Role.RUNNER, job.jobShare().project(), "reach " + driver);
            return job;
        });
    }
}

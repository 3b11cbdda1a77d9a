package io.mobula.attach.server;

import io.mobula.access.Principal;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.ProjectName;
import io.mobula.call.ClusterGate;
import io.mobula.call.Gate;
import io.mobula.call.Hello;
import io.mobula.call.Identity;
import io.mobula.call.Purpose;
import io.mobula.call.RejectCode;
import io.mobula.control.client.ControlClient;
import io.mobula.core.id.ProcessId;
import io.mobula.credential.Role;
import io.mobula.link.BulkLinks;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Admits a dialer with another token than that of this process, if its roles allow the purpose.
 *
 * @param members the gate for dialers with the same token
 * @param identify fails like {@link Admission#identify}
 * @param project the project of an executor; empty for a node
 */
public record RoleGate(
        ClusterGate members,
        Function<Identity, Principal> identify,
        ControlClient control,
        Optional<ProjectName> project)
        implements Gate {
    private static final long LOOKUP_SECONDS = 2;

    public Principal principalOf(Hello hello) {
        return members.token().equals(hello.from().token()) ? Principal.MEMBER : identify.apply(hello.from());
    }

    @Override
    public Gate.Verdict admit(Hello hello) {
        try {
            Principal who = principalOf(hello);
            if (who.isMember()) return members.admit(hello);
            check(who, hello);
            return members.checkCluster(hello, _ -> new Gate.Verdict.Admitted(control.self()));
        } catch (ConnectionException refused) {
            RejectCode code = switch (refused.code()) {
                case TOKEN_REFUSED -> RejectCode.TOKEN_REFUSED;
                case ACCESS_DENIED -> RejectCode.ACCESS_DENIED;
                default -> RejectCode.NOT_READY;
            };
            return new Gate.Verdict.Rejected(code, refused.detail());
        }
    }

    private void check(Principal who, Hello hello) {
        Purpose purpose = hello.purpose();
        ProcessId self = control.self();
        if (hello.from().sender().equals(Optional.of(BulkLinks.VISITOR))) {
            if (project.isPresent() || !purpose.equals(new Purpose.Bulk(self)))
                throw who.denied("do more than upload code", "a job");
            who.requireRunnerAnywhere("upload code");
        } else if (project.isPresent()) {
            who.require(purpose instanceof Purpose.Attach ? Role.VIEWER : Role.RUNNER, project, "connect to " + self);
        } else if (purpose instanceof Purpose.ToProcess meant && !meant.to().isNode()) {
            who.requireRunnerAnywhere("connect to a program");
            reach(who, meant.to());
        } else {
            switch (purpose) {
                case Purpose.Attach _, Purpose.Journal _, Purpose.Bulk _ -> {} // their servers check each request
                case Purpose.Session _, Purpose.Relay _, Purpose.CallBack _ -> who.requireRunnerAnywhere("run tasks");
            }
        }
    }

    private void reach(Principal who, ProcessId driver) {
        try {
            var _ = DriverReach.job(control, who, driver)
                    .toCompletableFuture()
                    .orTimeout(LOOKUP_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ConnectionException known
                    ? known
                    : new ConnectionException(
                            ErrorCode.CONTROL_UNAVAILABLE, "the project of " + driver + " is not known here", e);
        }
    }
}

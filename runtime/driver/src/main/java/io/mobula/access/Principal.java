package io.mobula.access;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.ProjectName;
import io.mobula.credential.Grants;
import io.mobula.credential.Role;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The holder of a verified credential.
 *
 * @param name the name of its token, or {@code jobs:PROJECT} for a project's key
 * @param lapse tells without blocking why the credential is no longer valid; empty while it is
 * @param uniqueName tells its token from an earlier one with the same name; empty if the token is unknown, as behind a
 *     project's key
 */
public record Principal(String name, Grants grants, Supplier<Optional<String>> lapse, Optional<String> uniqueName) {
    /** The holder of the same token as this process has. No named token can have its name. */
    public static final Principal MEMBER =
            new Principal("cluster", Grants.everywhere(Role.ADMIN), Optional::empty, Optional.of("cluster"));

    private static final String JOBS = "jobs:";

    /** The executors and submitted jobs of a project. */
    public static Principal jobsOf(ProjectName project) {
        return new Principal(JOBS + project, Grants.in(project, Role.RUNNER), Optional::empty, Optional.empty());
    }

    public boolean isMember() {
        return name.equals(MEMBER.name);
    }

    public boolean mayRead(ProjectName project) {
        return grants.allows(project, Role.VIEWER);
    }

    public boolean runsAnywhere() {
        return grants.allowsEverywhere(Role.RUNNER)
                || grants.projects().values().stream().anyMatch(role -> role.includes(Role.RUNNER));
    }

    /** Failure: {@code TOKEN_REFUSED} if the token has expired or was revoked since it was verified. */
    public void requireValid() {
        Optional<String> reason = lapse.get();
        if (reason.isPresent())
            throw new ConnectionException(
                    ErrorCode.TOKEN_REFUSED,
                    "The node refuses the request: " + reason.get() + ". Ask an admin for a new token",
                    null);
    }

    /** Failure: {@code ACCESS_DENIED}, as for the other requirements. The action is a verb with its object. */
    public void require(Role role, ProjectName project, String action) {
        if (!grants.allows(project, role)) throw denied(action, "the role " + role + " in the project " + project);
    }

    /** A token with roles in several projects has no default among them, so its holder may only have to name one. */
    public void requireToConnect(ProjectName project) {
        if (mayRead(project)) return;
        throw denied(
                "connect",
                "the role " + Role.VIEWER + " in the project " + project,
                "Choose one of its projects with --project or MOBULA_PROJECT, or ask an admin for another token");
    }

    public void requireEverywhere(Role role, String action) {
        if (!grants.allowsEverywhere(role)) throw denied(action, "the role " + role + " in the whole cluster");
    }

    /** For a thing whose project may be unknown. Then only a role in the whole cluster counts. */
    public void require(Role role, Optional<ProjectName> project, String action) {
        if (project.isPresent()) require(role, project.get(), action);
        else requireEverywhere(role, action);
    }

    public void requireRunnerAnywhere(String action) {
        if (!runsAnywhere()) throw denied(action, "the role runner");
    }

    public ConnectionException denied(String action, String needed) {
        return denied(action, needed, "Ask an admin for another token");
    }

    ConnectionException denied(String action, String needed, String remedy) {
        String who = name.startsWith(JOBS) ? "A job" : "The token " + name;
        return new ConnectionException(
                ErrorCode.ACCESS_DENIED,
                "%s may not %s: that needs %s, and it has %s. %s".formatted(who, action, needed, grants, remedy),
                null);
    }
}

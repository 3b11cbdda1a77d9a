package io.mobula.controlapi.access;

import io.mobula.api.spi.ProjectName;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.PerProject;
import io.mobula.controlapi.operation.Reply;
import io.mobula.credential.Grants;
import io.mobula.credential.Role;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The operations on logins and the audit log. */
public final class AccessOperations implements Operations {
    /**
     * Facts about the server.
     *
     * @param sharedOperations the operations whose audit entries every viewer may read
     * @param projectOperations the operations that work within a project
     */
    public record Server(boolean embedded, Set<String> sharedOperations, Set<String> projectOperations) {}

    record Session(
            Optional<String> user,
            String project,
            Optional<Role> role,
            Optional<Role> clusterRole,
            Map<ProjectName, Role> projects,
            Optional<URI> loginUrl,
            boolean person,
            boolean loggedIn,
            boolean tokenNeeded,
            boolean embedded) {}

    record LoginBody(Optional<String> token, Optional<String> code, Optional<ProviderAnswer> provider) {}

    record ProviderAnswer(String attempt, String answer) {}

    private final Authenticator authenticator;
    private final PerProject<AuditHistory> audit;
    private final Server server;

    public AccessOperations(Authenticator authenticator, PerProject<AuditHistory> audit, Server server) {
        this.authenticator = authenticator;
        this.audit = audit;
        this.server = server;
    }

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "getSession", request -> session((LoginRequest) request),
                "logIn", request -> logIn((LoginRequest) request),
                "logOut", request -> logOut((LoginRequest) request),
                "createLoginCode", request -> createLoginCode((LoginRequest) request),
                "beginLogin", _ -> Reply.created(people().begin()),
                "listAudit", this::listAudit);
    }

    private Reply session(LoginRequest request) {
        Optional<Caller> caller = request.caller();
        Grants grants = request.grants();
        return Reply.json(new Session(
                caller.map(Caller::user),
                request.project().text(),
                grants.roleIn(request.project()),
                grants.cluster(),
                grants.projects(),
                authenticator.people().map(People::publicUrl),
                caller.filter(Caller::isPerson).isPresent(),
                caller.isPresent(),
                true,
                server.embedded));
    }

    private Reply logIn(LoginRequest request) throws InterruptedException {
        Caller caller = identify(request.body(LoginBody.class));
        request.logIn(caller, authenticator.newCookie(caller));
        return session(request);
    }

    private Caller identify(LoginBody body) throws InterruptedException {
        if (body.token.isPresent())
            return authenticator.ofToken(body.token.get().strip()).orElseThrow(AccessOperations::invalidToken);
        if (body.code.isPresent())
            return authenticator.ofCode(body.code.get()).orElseThrow(AccessOperations::invalidCode);
        ProviderAnswer returned = body.provider.orElseThrow();
        return people().finish(returned.attempt, returned.answer);
    }

    private People people() {
        return authenticator
                .people()
                .orElseThrow(() -> ApiException.conflict(
                        "This server has no login provider. Log in with a token, or set login.issuer."));
    }

    private Reply logOut(LoginRequest request) throws Exception {
        request.logOut();
        if (request.cookie().isPresent()) authenticator.logOut(request.cookie().get());
        return Reply.noContent();
    }

    /** Needs a token: with a cookie, a stolen login could renew itself forever. */
    private Reply createLoginCode(LoginRequest request) {
        if (request.header("Authorization").isEmpty()) throw missingToken();
        return Reply.created(authenticator.newCode(request.caller().orElseThrow()));
    }

    private Reply listAudit(ApiRequest request) throws InterruptedException {
        boolean admin = request.role() == Role.ADMIN;
        Optional<String> subject = request.query("subject");
        Optional<String> user = request.query("user");
        List<AuditEntry> found = audit.of(request.project()).read(request.project()).stream()
                .filter(entry -> projectOf(entry)
                        .map(request.project().text()::equals)
                        .orElse(request.grants().allowsEverywhere(Role.ADMIN)))
                .filter(entry -> admin || server.sharedOperations.contains(entry.operation()))
                .filter(entry -> entry.matches(subject, user))
                .toList();
        return Reply.json(Page.of(found, request.paging()).map(entry -> admin ? entry : entry.withoutAddress()));
    }

    /** Empty for an entry about the whole cluster. Entries from before there were projects belong to the default one. */
    private Optional<String> projectOf(AuditEntry entry) {
        return entry.project()
                .or(() -> Optional.of(ProjectName.DEFAULT.text())
                        .filter(_ -> server.projectOperations.contains(entry.operation())));
    }

    public static ApiException missingToken() {
        return new ApiException(
                401,
                "TOKEN_NEEDED",
                "This request needs a token. Send one as `Authorization: Bearer TOKEN`, or log the browser in with `mobula ui`.");
    }

    public static ApiException invalidToken() {
        return new ApiException(
                401,
                "TOKEN_INVALID",
                "The token is not known to this cluster, has expired, or was revoked. Get a new one from the dashboard or with `mobula token create`.");
    }

    public static ApiException missingScheme() {
        return new ApiException(
                401,
                "TOKEN_INVALID",
                "The header Authorization does not begin with `Bearer `. Send the token as `Authorization: Bearer TOKEN`.");
    }

    private static ApiException invalidCode() {
        return new ApiException(
                401,
                "TOKEN_INVALID",
                "The login code was used before, has expired, or was made by another control node. Run `mobula ui` for a new one.");
    }
}

package io.mobula.controlapi.http;

import io.mobula.api.spi.ProjectName;
import io.mobula.controlapi.access.Auditor;
import io.mobula.controlapi.access.Authenticator;
import io.mobula.controlapi.access.Caller;
import io.mobula.controlapi.access.LoginRequest;
import io.mobula.controlapi.openapi.Operation;
import io.mobula.controlapi.openapi.RequestValidator;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiJson;
import io.mobula.controlapi.operation.Paging;
import io.mobula.controlapi.operation.Scope;
import io.mobula.credential.Grants;
import io.mobula.credential.Role;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jetty.io.Content;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.node.MissingNode;

/** The request for one operation, as its handler sees it. One thread uses it. */
final class OperationRequest implements LoginRequest {
    private static final int DEFAULT_LIMIT = 100;

    private final Exchange exchange;
    private final Operation operation;
    private final Map<String, String> path;
    private final LoginCookie cookie;
    private final Optional<ProjectName> namedProject;

    private Optional<Caller> caller = Optional.empty();
    private Optional<String> subject;

    // Set by validate().
    private Map<String, List<String>> query = Map.of();
    private InputStream bytes = InputStream.nullInputStream();
    private JsonNode json = MissingNode.getInstance();

    OperationRequest(
            Exchange exchange,
            Operation operation,
            Map<String, String> path,
            LoginCookie cookie,
            Optional<ProjectName> namedProject) {
        this.namedProject = namedProject;
        this.exchange = exchange;
        this.operation = operation;
        this.path = path;
        this.cookie = cookie;
        this.subject = path.values().stream().findFirst();
    }

    void setCaller(Optional<Caller> known) {
        caller = known;
    }

    /** Checks the parameters, and reads and checks a JSON body. */
    void validate(RequestValidator validator) throws IOException {
        validator.checkPath(operation, path);
        query = validator.query(operation, exchange.rawQuery());
        if (exchange.request().getLength() > operation.maxBodyBytes())
            throw LimitedBody.tooLarge(operation.maxBodyBytes());
        bytes = new LimitedBody(Content.Source.asInputStream(exchange.request()), operation.maxBodyBytes());
        JsonNode types = operation.body().path("content");
        String type = header("Content-Type").orElse("").replaceFirst(";.*", "").strip();
        boolean isJson = type.toLowerCase(Locale.ROOT).equals(RequestValidator.JSON);
        if (!types.has(RequestValidator.JSON) || (!isJson && types.size() > 1)) return;
        byte[] all = bytes.readAllBytes();
        if (all.length > 0 && !isJson)
            throw new ApiException(
                    415, "CONTENT_TYPE_REFUSED", "The body must be JSON. Send it with Content-Type: application/json.");
        json = validator.body(operation, all);
        bytes = new ByteArrayInputStream(all);
    }

    Auditor.Call endedWith(int status) {
        return new Auditor.Call(
                caller.map(Caller::user).orElse(Caller.ANONYMOUS),
                role(),
                Optional.of(project()).filter(_ -> operation.scope() == Scope.PROJECT),
                operation.id(),
                subject,
                exchange.clientAddress(),
                status);
    }

    @Override
    public String path(String name) {
        if (!path.containsKey(name)) throw undeclared(name);
        return path.get(name);
    }

    @Override
    public Optional<String> query(String name) {
        return queries(name).stream().findFirst();
    }

    @Override
    public List<String> queries(String name) {
        return query.getOrDefault(name, List.of());
    }

    private IllegalStateException undeclared(String name) {
        return new IllegalStateException("The operation " + operation.id() + " declares no parameter " + name);
    }

    @Override
    public Paging paging() {
        return new Paging(query("limit").map(Integer::parseInt).orElse(DEFAULT_LIMIT), query("cursor"));
    }

    @Override
    public Optional<String> header(String name) {
        return exchange.header(name);
    }

    @Override
    public <T> T body(Class<T> type) {
        if (json.isMissingNode()) throw new IllegalStateException(operation.id() + " has got no JSON body");
        try {
            return ApiJson.MAPPER.treeToValue(json, type);
        } catch (InvalidDefinitionException ourFault) {
            throw ourFault;
        } catch (JacksonException unusable) {
            if (unusable.getCause() instanceof ApiException refused) throw refused;
            throw ApiException.badRequest("A value in the body cannot be used: " + unusable.getOriginalMessage());
        }
    }

    @Override
    public InputStream bytes() {
        return bytes;
    }

    @Override
    public Role role() {
        return grantedRole().orElse(Role.VIEWER);
    }

    Optional<Role> grantedRole() {
        return operation.scope().roleOf(grants(), project());
    }

    @Override
    public ProjectName project() {
        if (operation.scope() == Scope.CLUSTER) return ProjectName.DEFAULT; // it has the nodes' own processes
        return namedProject.orElseGet(grants()::defaultProject);
    }

    @Override
    public Grants grants() {
        return caller.map(Caller::grants).orElse(Grants.NONE);
    }

    @Override
    public void setAuditSubject(String name) {
        subject = Optional.of(name);
    }

    @Override
    public Optional<Caller> caller() {
        return caller;
    }

    @Override
    public Optional<String> cookie() {
        return cookie.read(exchange);
    }

    @Override
    public void logIn(Caller known, String value) {
        caller = Optional.of(known);
        cookie.set(exchange, value, Authenticator.LOGIN_LIFETIME);
    }

    @Override
    public void logOut() {
        cookie.set(exchange, "", Duration.ZERO);
    }
}

package io.mobula.controlapi.http;

import io.mobula.controlapi.access.AccessOperations;
import io.mobula.controlapi.access.Caller;
import io.mobula.controlapi.openapi.Operation;
import io.mobula.controlapi.openapi.RequestValidator;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiJson;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Reply;
import io.mobula.credential.Role;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/** Runs one operation: identifies the caller, checks the role and the request, calls the handler, audits, and replies. */
final class OperationRunner {
    /** Applies separately to each role and to callers without a token, so that nobody can lock a higher role out. */
    static final int MOST_CONCURRENT_REQUESTS = 256;

    private static final Duration HANDLER_LIMIT = Duration.ofMinutes(2);
    private static final String BEARER = "Bearer ";

    private record Credentials(Optional<String> authorization, Optional<String> cookie) {}

    private final Api api;
    private final BrowserRules rules;
    private final LoginCookie cookie;
    private final RequestValidator validator;
    private final WebSockets webSockets;
    private final Map<Role, Semaphore> ofRoles = new EnumMap<>(Role.class);
    private final Semaphore anonymous = new Semaphore(MOST_CONCURRENT_REQUESTS);

    OperationRunner(Api api, BrowserRules rules, LoginCookie cookie, WebSockets webSockets) {
        this.api = api;
        this.rules = rules;
        this.cookie = cookie;
        this.validator = new RequestValidator(api.document().schemas());
        this.webSockets = webSockets;
        for (Role role : Role.values()) ofRoles.put(role, new Semaphore(MOST_CONCURRENT_REQUESTS));
    }

    void run(Exchange exchange, Operation operation, Map<String, String> path, Optional<String> projectInPath)
            throws Exception {
        var credentials = new Credentials(exchange.header("Authorization"), cookie.read(exchange));
        Optional<Caller> caller = identify(credentials);
        var request = new OperationRequest(
                exchange, operation, path, cookie, RequestValidator.project(projectInPath, exchange.rawQuery()));
        request.setCaller(caller);
        Semaphore places = caller.map(_ -> ofRoles.get(request.role())).orElse(anonymous);
        if (!places.tryAcquire())
            throw ApiException.unavailable(
                    "The server is busy with " + MOST_CONCURRENT_REQUESTS + " requests. Try again in a moment.");
        try {

            send(
                    exchange,
                    callAndAudit(exchange, operation, request),
                    () -> identify(credentials).equals(caller));
        } finally {
            places.release();
        }
    }

    /** Empty without a valid token or login. With a wrong token, the cookie does not count. */
    private Optional<Caller> identify(Credentials credentials) throws InterruptedException {
        Optional<String> header = credentials.authorization;
        if (header.isPresent())
            return isBearer(header.get())
                    ? api.authenticator()
                            .ofToken(header.get().substring(BEARER.length()).strip())
                    : Optional.empty();
        Optional<String> sent = credentials.cookie;
        return sent.isPresent() ? api.authenticator().ofCookie(sent.get()) : Optional.empty();
    }

    private static boolean isBearer(String authorization) {
        return authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
    }

    private Reply callAndAudit(Exchange exchange, Operation operation, OperationRequest request) throws Exception {
        int status = 500;
        long began = System.nanoTime();
        try {
            authorize(exchange, operation, request);
            Reply reply = call(exchange, operation, request);
            status = status(reply);
            return reply;
        } catch (Exception failure) {
            status = Problem.of(failure).status();
            throw failure;
        } finally {
            api.listener().requestEnded(operation.id(), status, Duration.ofNanos(System.nanoTime() - began));
            if (operation.audited()) api.auditor().record(request.endedWith(status));
        }
    }

    private void authorize(Exchange exchange, Operation operation, OperationRequest request) {
        Optional<Caller> caller = request.caller();
        boolean hasToken = exchange.header("Authorization").isPresent();
        boolean isLoggedIn = caller.isPresent();
        // Browsers let any page open a WebSocket, and read from it.
        if (!operation.method().equals("GET")
                || exchange.header("Upgrade").orElse("").equalsIgnoreCase("websocket")) {
            rules.checkOrigin(exchange.source());
            if (isLoggedIn && !hasToken) rules.checkCookieUse(exchange.source());
        }
        if (operation.role().isEmpty()) return;
        Role needed = operation.role().get();
        if (request.grantedRole().filter(role -> role.includes(needed)).isPresent()) return;
        if (hasToken && !isBearer(exchange.header("Authorization").orElseThrow()))
            throw AccessOperations.missingScheme();
        if (!isLoggedIn) throw hasToken ? AccessOperations.invalidToken() : AccessOperations.missingToken();
        String where = switch (operation.scope()) {
            case PROJECT -> "the project " + request.project();
            case CLUSTER -> "the whole cluster";
            case ANY -> "a project";
        };
        throw ApiException.roleTooLow(
                "This operation needs the role %s in %s, but %s has only: %s. Ask an admin for that role."
                        .formatted(needed, where, caller.get().user(), request.grants()));
    }

    private Reply call(Exchange exchange, Operation operation, OperationRequest request) throws Exception {
        Handler handler = api.handlers().get(operation.id());
        if (handler == null) throw new IllegalStateException("The operation " + operation.id() + " has no handler");
        try (var _ =
                new TimeLimit(HANDLER_LIMIT, exchange.request().getComponents().getScheduler())) {
            request.validate(validator);
            return handler.handle(request);
        }
    }

    private static int status(Reply reply) {
        return switch (reply) {
            case Reply.Json json -> json.status();
            case Reply.Text text -> text.status();
            case Reply.Empty empty -> empty.status();
            case Reply.Download _ -> 200;
            case Reply.WebSocket _ -> 101;
        };
    }

    /** A token may be in anything that users store: inputs, results, commands, variables. Only a change may answer with a new token. */
    private byte[] withoutTokens(Exchange exchange, byte[] json) {
        return exchange.method().equals("GET")
                ? api.authenticator().tokenFilter().apply(json)
                : json;
    }

    private void send(Exchange exchange, Reply reply, WebSockets.Permission permission) throws Exception {
        switch (reply) {
            case Reply.Json(int status, Object value) ->
                exchange.send(
                        status,
                        RequestValidator.JSON,
                        withoutTokens(exchange, ApiJson.MAPPER.writeValueAsBytes(value)));
            case Reply.Text text -> exchange.send(text);
            case Reply.Empty(int status) -> exchange.sendEmpty(status);
            case Reply.Download download -> exchange.send(download);
            case Reply.WebSocket(var writer) -> webSockets.serve(exchange, writer, permission);
        }
    }
}

package io.mobula.controlapi.http;

import io.mobula.controlapi.openapi.Operation;
import io.mobula.controlapi.openapi.Router;
import io.mobula.controlapi.operation.ApiException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives every request on a new virtual thread, passes it to an operation or the static files, and turns failures into problems. */
final class RequestHandler extends Handler.Abstract.NonBlocking {
    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);

    private final Router router;
    private final String root;
    private final BrowserRules rules;
    private final OperationRunner operations;
    private final StaticFiles files;

    /** In an embedded program, handlers need the program's classes to read its values. */
    private final ClassLoader classes = Thread.currentThread().getContextClassLoader();

    private final Set<Thread> running = ConcurrentHashMap.newKeySet();
    private volatile boolean draining;

    RequestHandler(ServerSettings settings, Api api, WebSockets webSockets) {
        router = new Router(api.document().operations());
        rules = new BrowserRules(settings.allowedOrigins());
        operations = new OperationRunner(
                api, rules, new LoginCookie(api.authenticator().cookieName(), settings), webSockets);
        files = new StaticFiles(settings);
        root = settings.root();
    }

    @Override
    public boolean handle(Request request, Response response, Callback done) {
        request.addIdleTimeoutListener(_ -> false); // a handler that waits is not an idle client
        Thread thread = Thread.ofVirtual().name("api-request").unstarted(() -> {
            try {
                answer(new Exchange(request, response, done));
            } finally {
                running.remove(Thread.currentThread());
            }
        });
        thread.setContextClassLoader(classes);
        thread.start();
        running.add(thread);
        if (!thread.isAlive()) running.remove(thread);
        return true;
    }

    private void answer(Exchange exchange) {
        try {
            addCommonHeaders(exchange);
            if (draining)
                throw ApiException.unavailable("The server is stopping. Try again, or ask another control node.");
            route(exchange);
        } catch (Throwable failure) {
            Problem problem = Problem.of(failure);
            boolean committed = exchange.response().isCommitted();
            boolean clientHasLeft = committed && failure instanceof IOException;
            if (problem.status() == 500 && !clientHasLeft && !draining)
                LOG.warn("{} {} failed", exchange.method(), exchange.rawPath(), failure);
            if (committed) exchange.done().failed(new Request.Handler.AbortException(failure));
            else exchange.send(problem);
        }
    }

    private void addCommonHeaders(Exchange exchange) {
        BrowserRules.HEADERS.forEach(exchange.responseHeaders()::put);
        if (!rules.allowedOrigins().isEmpty()) exchange.responseHeaders().put("Vary", "Origin");
        rules.allowedOrigin(exchange.source())
                .ifPresent(origin -> exchange.responseHeaders().put("Access-Control-Allow-Origin", origin));
    }

    private void route(Exchange exchange) throws Exception {
        var parts = RequestPath.of(exchange, root);
        String path = parts.path();
        Optional<Router.Match> match = router.find(path);
        if (match.isEmpty()) {
            if (path.endsWith("/")
                    && router.find(path.substring(0, path.length() - 1)).isPresent())
                throw ApiException.notFound("No operation has this path. Leave out the slash at its end.");
            if (path.equals("/api") || path.startsWith("/api/"))
                throw ApiException.notFound("No operation has this path. /api/v1/openapi.json lists them.");
            if (exchange.method().equals("GET")) files.serve(exchange, path);
            else answerOtherMethod(exchange, Set.of("GET"));
            return;
        }
        Operation operation = match.get().operations().get(exchange.method());
        if (operation == null)
            answerOtherMethod(exchange, match.get().operations().keySet());
        else operations.run(exchange, operation, match.get().parameters(), parts.project());
    }

    /** Answers the CORS preflight of an allowed site, and refuses all else. */
    private void answerOtherMethod(Exchange exchange, Set<String> methods) {
        String allowed = String.join(", ", methods) + (methods.contains("GET") ? ", HEAD" : "");
        if (exchange.method().equals("OPTIONS")
                && rules.allowedOrigin(exchange.source()).isPresent()) {
            exchange.responseHeaders()
                    .put("Access-Control-Allow-Methods", allowed)
                    .put("Access-Control-Allow-Headers", "Authorization, Content-Type")
                    .put("Access-Control-Max-Age", "600");
            exchange.sendEmpty(204);
            return;
        }
        exchange.responseHeaders().put("Allow", allowed);
        exchange.send(Problem.of(405, "METHOD_NOT_ALLOWED", "This path allows only " + allowed + "."));
    }

    /** Answers a request that Jetty has refused before any handler, for example because its headers are too large. */
    boolean answerMalformed(Request request, Response response, Callback done) {
        int status = response.getStatus();
        BrowserRules.HEADERS.forEach(response.getHeaders()::put);
        new Exchange(request, response, done)
                .send(
                        status == 500
                                ? Problem.of(new IllegalStateException())
                                : Problem.of(
                                        status,
                                        "REQUEST_INVALID",
                                        "The request is not valid HTTP, or its line and headers exceed 16 KiB: "
                                                + request.getAttribute(ErrorHandler.ERROR_MESSAGE) + "."));
        return true;
    }

    /** Refuses new requests, and waits up to {@code grace} for those in progress. */
    void drain(Duration grace) {
        draining = true;
        Instant end = Instant.now().plus(grace);
        try {
            for (Thread thread : running) if (!thread.join(Duration.between(Instant.now(), end))) return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

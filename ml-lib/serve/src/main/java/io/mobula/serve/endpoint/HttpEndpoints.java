package io.mobula.serve.endpoint;

import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.HttpHandler;
import io.mobula.serve.http.Request;
import io.mobula.serve.replica.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Answers the HTTP requests of a listener: the routes of deployments, the Open Inference Protocol under {@code /v2}, and the health check and list of routes under {@code /-}. */
public final class HttpEndpoints implements HttpHandler {

    private static final Answer NO_TABLE =
            Answer.unavailable("This listener does not know yet what is deployed: the controller has not answered");

    private final Supplier<Catalog> catalogs;
    private final Inferences inferences;

    public HttpEndpoints(Supplier<Catalog> catalogs) {
        this.catalogs = catalogs;
        this.inferences = new Inferences(catalogs);
    }

    @Override
    public void handle(Request request, Exchange exchange) {
        Catalog catalog = catalogs.get();
        String path = request.path();
        if (path.startsWith("/v2") && (path.length() == 3 || path.charAt(3) == '/'))
            inferences.handle(request, exchange);
        else if (path.equals("/-/healthz")) exchange.answer(health(catalog));
        else if (path.equals("/-/routes")) exchange.answer(routes(catalog));
        else route(catalog, request, exchange);
    }

    @Override
    public void handleGrpc(Request call, Exchange exchange) {
        new GrpcInferences(catalogs).handle(call, exchange);
    }

    /** Answers the health checks of load balancers: whether any deployment can answer requests, and which ones cannot. */
    private static Answer health(Catalog catalog) {
        if (catalog.version() == 0) return NO_TABLE;
        List<String> down = catalog.deployments().values().stream()
                .filter(deployment -> !deployment.isReady())
                .map(ServedDeployment::name)
                .sorted()
                .toList();
        if (down.size() == catalog.deployments().size())
            return Answer.unavailable(
                    down.isEmpty() ? "Nothing is deployed" : "No replica is ready. Deployments: " + down);
        if (down.isEmpty()) return Answer.json(200, "{\"status\":\"ok\"}");
        var status = new TreeMap<String, Object>(Map.of("status", "degraded", "notReady", down));
        return Answer.json(200, Json.write(status));
    }

    private static Answer routes(Catalog catalog) {
        var routes = new TreeMap<String, String>();
        catalog.routes()
                .forEach((path, target) -> routes.put(path, target.deployment().name()));
        return Answer.json(200, Json.write(routes));
    }

    private static void route(Catalog catalog, Request request, Exchange exchange) {
        Catalog.JsonPath route = catalog.routes().get(request.path());
        if (route == null) {
            String unknown = "No deployment has a route " + request.path() + "; GET /-/routes lists all routes";
            exchange.answer(catalog.version() == 0 ? NO_TABLE : Answer.error(404, unknown));
            return;
        }
        Optional<Answer> refusal = route.deployment().refusal(request);
        if (refusal.isPresent()) exchange.answer(refusal.get());
        else if (!request.method().equals("POST")) exchange.answer(wrongMethod(request, "POST"));
        else if (isJson(request)) route.post().accept(request, exchange);
        else
            exchange.answer(Answer.error(
                    415,
                    request.path() + " takes application/json, not "
                            + request.header("Content-Type").orElse("")));
    }

    static Answer wrongMethod(Request request, String allowed) {
        return Answer.error(405, request.path() + " takes " + allowed + ", not " + request.method())
                .with("Allow", allowed);
    }

    /** Whether the body is JSON. A request without a media type counts as JSON. */
    private static boolean isJson(Request request) {
        Optional<String> given = request.header("Content-Type");
        if (given.isEmpty()) return true;
        String type = given.get();
        int end = type.indexOf(';');
        String media = (end < 0 ? type : type.substring(0, end)).trim().toLowerCase(Locale.ROOT);
        return media.equals("application/json") || media.endsWith("+json");
    }
}

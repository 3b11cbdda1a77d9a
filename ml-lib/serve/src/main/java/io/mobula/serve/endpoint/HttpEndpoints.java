package io.mobula.serve.endpoint;

import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.HeaderValue;
import io.mobula.serve.http.HttpHandler;
import io.mobula.serve.http.InferencePaths;
import io.mobula.serve.http.Request;
import io.mobula.serve.http.RequestTarget;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.replica.Json;
import io.mobula.serve.routing.Demands;
import io.mobula.serve.routing.SubmittedRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Answers the HTTP requests of a listener: the routes of deployments, the Open Inference Protocol under {@code /v2}, and the health check, the list of routes and the OpenAPI documents under {@code /-}. */
public final class HttpEndpoints implements HttpHandler {

    private static final Answer NO_TABLE =
            Answer.unavailable("This listener does not know yet what is deployed: the controller has not answered");

    private static final String OPENAPI = "/-/openapi/";
    private static final String JSON_FILE = ".json";

    private final Supplier<Catalog> catalogs;
    private final Inferences inferences;
    private final SubmittedRequests submitted;

    public HttpEndpoints(Supplier<Catalog> catalogs, SubmittedRequests submitted) {
        this.submitted = submitted;
        this.catalogs = catalogs;
        this.inferences = new Inferences(catalogs);
    }

    @Override
    public void handle(Request request, Exchange exchange) {
        Catalog catalog = catalogs.get();
        String path = request.path();
        if (InferencePaths.isReserved(path)) inferences.handle(request, exchange);
        else if (path.equals("/-/healthz")) exchange.answer(health(catalog));
        else if (path.equals("/-/routes")) exchange.answer(routes(catalog));
        else if (path.startsWith(OPENAPI) && path.endsWith(JSON_FILE)) document(catalog, request, exchange);
        else if (path.startsWith(SubmittedRequest.PATH)) later(catalog, request, exchange);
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
        for (Catalog.Target route : catalog.routes().all())
            routes.putIfAbsent(
                    RequestTarget.decoded(route.key().path()),
                    route.deployment().name());
        return Answer.json(200, Json.write(routes));
    }

    private static void document(Catalog catalog, Request request, Exchange exchange) {
        String name = request.path().substring(OPENAPI.length(), request.path().length() - JSON_FILE.length());
        admitted(catalog, name, request, exchange).ifPresent(deployment -> {
            if (request.method().equals("GET")) deployment.describe(request, exchange);
            else exchange.answer(wrongMethod(request, "GET"));
        });
    }

    /** Answers a request for {@code /-/requests/DEPLOYMENT/ID}. */
    private void later(Catalog catalog, Request request, Exchange exchange) {
        String[] parts =
                request.path().substring(SubmittedRequest.PATH.length()).split("/", 2);
        String id = parts.length > 1 ? parts[1] : "";
        admitted(catalog, parts[0], request, exchange).ifPresent(deployment -> {
            switch (request.method()) {
                case "GET" -> submitted.fetch(deployment, id, request, exchange);
                case "DELETE" -> submitted.delete(deployment, id, exchange);
                default -> exchange.answer(wrongMethod(request, "DELETE, GET"));
            }
        });
    }

    /** Finds a deployment by its name and checks its token. Returns empty if it has refused the request. */
    private static Optional<ServedDeployment> admitted(
            Catalog catalog, String name, Request request, Exchange exchange) {
        Optional<ServedDeployment> deployment = catalog.deployment(name);
        Optional<Answer> refusal = deployment.isPresent()
                ? deployment.get().refusal(request)
                : Optional.of(
                        catalog.version() == 0 ? NO_TABLE : Answer.error(404, "No deployment has the name " + name));
        refusal.ifPresent(exchange::answer);
        return refusal.isPresent() ? Optional.empty() : deployment;
    }

    private void route(Catalog catalog, Request request, Exchange exchange) {
        List<RouteTable.Match> found = catalog.routes().find(request);
        if (found.isEmpty()) {
            String unknown = "No deployment has a route " + request.path() + "; GET /-/routes lists all routes";
            exchange.answer(catalog.version() == 0 ? NO_TABLE : Answer.error(404, unknown));
            return;
        }
        RouteTable.Match match = forMethod(found, request.method());
        Catalog.Target route = match.route();
        if (route.key().kind() == RouteKey.Kind.OPENAI) {
            OpenAiEndpoints.handle(
                    catalog, submitted, request.withRoute(route.key().path(), match.parameters()), exchange);
            return;
        }
        Optional<Answer> refusal = route.deployment().refusal(request);
        if (refusal.isPresent()) exchange.answer(refusal.get());
        else if (!route.key().takes(request.method())) exchange.answer(wrongMethod(request, methods(found)));
        else if (!takesType(route.key().kind(), request))
            exchange.answer(wrongType(route.key().kind(), request));
        else if (match.parameters().isEmpty()) send(route, request, exchange);
        else if (match.parameters().values().stream().anyMatch(HttpEndpoints::hasDotSegment))
            exchange.answer(Answer.error(400, "The path " + request.rawPath() + " has a segment . or .."));
        else if (hasAbsoluteValue(match))
            exchange.answer(Answer.error(400, "A parameter in the path " + request.rawPath() + " begins with a slash"));
        else send(route, request.withRoute(route.key().path(), match.parameters()), exchange);
    }

    private void send(Catalog.Target route, Request request, Exchange exchange) {
        if (!submitted.submit(route.deployment(), route.key(), Demands.NONE, request, exchange))
            route.send().accept(request, exchange);
    }

    /** The narrowest route that takes the method, or else the narrowest one. */
    private static RouteTable.Match forMethod(List<RouteTable.Match> found, String method) {
        for (RouteTable.Match match : found) if (match.route().key().takes(method)) return match;
        return found.getFirst();
    }

    private static String methods(List<RouteTable.Match> found) {
        return found.stream()
                .map(match -> match.route().key().method())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** Such a value would lead out of a folder, or out of the prefix of a server behind the route. */
    static boolean hasDotSegment(String value) {
        String framed = "/" + value + "/";
        return framed.contains("/../") || framed.contains("/./");
    }

    /** {@code Path.resolve} would ignore its folder for such a value. A server gets the path, and no values. */
    private static boolean hasAbsoluteValue(RouteTable.Match match) {
        return !match.route().key().kind().isOfServer()
                && match.parameters().values().stream().anyMatch(value -> value.startsWith("/"));
    }

    private static Answer wrongType(RouteKey.Kind kind, Request request) {
        String wanted = kind == RouteKey.Kind.JSON ? "application/json" : "a media type such as image/png";
        return Answer.error(
                415,
                request.path() + " takes " + wanted + ", not "
                        + request.header("Content-Type").orElse(""));
    }

    static Answer wrongMethod(Request request, String allowed) {
        return Answer.error(405, request.path() + " takes " + allowed + ", not " + request.method())
                .with("Allow", allowed);
    }

    /** A request without a media type fits every route. */
    private static boolean takesType(RouteKey.Kind kind, Request request) {
        Optional<String> given = request.header("Content-Type");
        return given.isEmpty()
                || switch (kind) {
                    case JSON -> HeaderValue.parse(given.get()).isJson();
                    case MEDIA -> HeaderValue.isMediaType(given.get());
                    case QUERY, TYPED, WHOLE, SERVER, OPENAI -> true;
                };
    }
}

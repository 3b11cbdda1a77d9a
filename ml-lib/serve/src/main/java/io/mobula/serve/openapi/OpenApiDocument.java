package io.mobula.serve.openapi;

import static io.mobula.serve.openapi.JsonSchemas.map;

import io.mobula.serve.http.PathTemplate;
import io.mobula.serve.http.RouteKey;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the document of one deployment in OpenAPI 3.1. */
public final class OpenApiDocument {

    static final String JSON = "application/json";

    private static final List<String> METHODS = List.of("GET", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final Map<String, Object> TEXT = Map.of("type", "string");

    /**
     * The facts of a deployment that only its listeners know. They are the JSON body of the question for the document.
     *
     * @param answersAt the path below which clients fetch the answers to submitted requests; empty if it takes none
     */
    public record Access(boolean needsToken, Optional<String> answersAt) {}

    private final String deployment;
    private final Access access;
    private final JsonSchemas schemas = new JsonSchemas();
    private final Map<String, Map<String, Object>> paths = new TreeMap<>();
    private final Set<String> operationIds = new HashSet<>();

    /** OpenAPI allows only one path of each form, so routes that differ only in the names of their parameters share the first one's. */
    private final Map<String, PathTemplate> firstOfForm = new HashMap<>();

    public OpenApiDocument(String deployment, Access access) {
        this.deployment = deployment;
        this.access = access;
    }

    /** @param source describes routes in place of their Java types */
    public OpenApiDocument withRoutes(List<JavaRoute> routes, RouteSchema.Source source) {
        var narrowestFirst = Comparator.<JavaRoute, PathTemplate>comparing(
                        route -> route.key().template())
                .thenComparing(route -> route.key().method().equals(RouteKey.ANY));
        for (JavaRoute route : routes.stream().sorted(narrowestFirst).toList())
            add(route, source.schemaOf(route.key()).orElseGet(() -> route.schema(schemas)));
        return this;
    }

    /** Adds the path of the Open Inference Protocol. */
    public OpenApiDocument withInference() {
        String text = "Inference by the Open Inference Protocol. GET /v2/models/" + deployment + " lists the tensors.";
        Map<String, Object> content = content(Map.of(JSON, map("type", "object")));
        Map<String, Object> responses = map("200", map("description", "The outputs", "content", content));
        responses.put("default", error());
        Map<String, Object> post = map("operationId", "infer", "description", text);
        post.put("requestBody", map("content", content));
        post.put("responses", responses);
        paths.put("/v2/models/" + deployment + "/infer", map("post", post));
        return this;
    }

    private void add(JavaRoute route, RouteSchema schema) {
        PathTemplate own = route.key().template();
        PathTemplate shown = firstOfForm.computeIfAbsent(text(own).replaceAll("\\{\\w+}", "{}"), _ -> own);
        Map<String, Object> item = paths.computeIfAbsent(text(shown), _ -> new LinkedHashMap<>());
        for (String method : route.key().method().equals(RouteKey.ANY)
                ? METHODS
                : List.of(route.key().method())) {
            String field = (METHODS.contains(method) ? "" : "x-") + method.toLowerCase(Locale.ROOT);
            if (item.containsKey(field)) continue;
            Map<String, Object> operation = map("operationId", newOperationId(method, shown));
            schema.description().ifPresent(text -> operation.put("description", text));
            List<Object> parameters = parameters(route, schema, shown);
            if (!parameters.isEmpty()) operation.put("parameters", parameters);
            if (!schema.body().isEmpty() && !RouteKey.readsQuery(method))
                operation.put("requestBody", map("content", content(schema.body())));
            operation.put("responses", responses(route, schema));
            item.put(field, operation);
        }
    }

    /** Returns a name such as {@code get_notes_id}, with a number if another operation has that name. */
    private String newOperationId(String method, PathTemplate path) {
        String name = (method.toLowerCase(Locale.ROOT) + text(path))
                .replaceAll("[^A-Za-z0-9]+", "_")
                .replaceAll("_$", "");
        String id = name;
        for (int number = 2; !operationIds.add(id); number++) id = name + "_" + number;
        return id;
    }

    private static String text(PathTemplate template) {
        return template.segments().stream()
                .map(segment -> segment.kind() == PathTemplate.Kind.LITERAL
                        ? URLEncoder.encode(segment.text(), StandardCharsets.UTF_8)
                                .replace("+", "%20")
                                .replace("%3A", ":")
                        : "{" + segment.text() + "}")
                .collect(Collectors.joining("/", "/", ""));
    }

    private List<Object> parameters(JavaRoute route, RouteSchema schema, PathTemplate shown) {
        var parameters = new ArrayList<Object>();
        PathTemplate own = route.key().template();
        List<String> names = own.names();
        for (int i = 0; i < names.size(); i++) {
            Map<String, Object> parameter =
                    parameter(shown.names().get(i), "path", schema.parameters().getOrDefault(names.get(i), TEXT));
            parameter.put("required", true);
            if (i == names.size() - 1 && own.segments().getLast().kind() == PathTemplate.Kind.REST)
                parameter.put("description", "The rest of the path. It may contain slashes");
            parameters.add(parameter);
        }
        schema.parameters().forEach((name, type) -> {
            if (names.contains(name)) return;
            Map<String, Object> parameter = parameter(name, "query", type);
            parameter.put("required", schema.required().contains(name));
            parameters.add(parameter);
        });
        if (canBeSubmitted(route)) parameters.add(prefer("respond-async submits the request"));
        return parameters;
    }

    private boolean canBeSubmitted(JavaRoute route) {
        return access.answersAt.isPresent() && !route.streamed();
    }

    private static Map<String, Object> parameter(String name, String place, Object schema) {
        return map("name", name, "in", place, "schema", schema);
    }

    private static Map<String, Object> prefer(String description) {
        Map<String, Object> parameter = parameter("Prefer", "header", TEXT);
        parameter.put("description", description);
        return parameter;
    }

    private Map<String, Object> responses(JavaRoute route, RouteSchema schema) {
        Map<String, Object> responses = map();
        Object json = schema.result().get(JSON);
        if (route.streamed() && json != null) {
            Map<String, Object> content = content(map("application/x-ndjson", json, "text/event-stream", json));
            responses.put("200", map("description", "A stream. The schema is that of one element", "content", content));
        } else if (!schema.result().isEmpty()) {
            responses.put("200", map("description", "The result", "content", content(schema.result())));
        } else {
            responses.put("200", map("description", "The result", "content", map("*/*", map())));
        }
        if (canBeSubmitted(route)) responses.put("202", notEnded());
        responses.put("default", schema.result().isEmpty() ? anyAnswer() : error());
        return responses;
    }

    private static Map<String, Object> content(Map<String, Object> schemasByType) {
        Map<String, Object> content = map();
        schemasByType.forEach((type, schema) -> content.put(type, map("schema", schema)));
        return content;
    }

    private static Map<String, Object> anyAnswer() {
        return map("description", "The answer of the route, or an error", "content", map("*/*", map()));
    }

    private static Map<String, Object> notEnded() {
        return map(
                "description",
                "The request is submitted and has no answer yet. Fetch the answer from Location",
                "headers",
                map("Location", map("schema", TEXT)));
    }

    private static Map<String, Object> error() {
        Map<String, Object> schema = map("type", "object", "properties", map("error", TEXT));
        return map("description", "An error", "content", content(Map.of(JSON, schema)));
    }

    private static Map<String, Object> submittedRequest() {
        Map<String, Object> id = parameter("id", "path", TEXT);
        id.put("required", true);
        Map<String, Object> get = map(
                "description", "Fetches the answer to a submitted request",
                "parameters", List.of(prefer("wait=N waits up to N seconds for the answer")),
                "responses", map("202", notEnded(), "default", anyAnswer()));
        Map<String, Object> delete = map(
                "description",
                "Cancels a submitted request, or deletes one that has ended",
                "responses",
                map("204", map("description", "Done"), "default", error()));
        get.put("operationId", "fetch_submitted_request");
        delete.put("operationId", "cancel_submitted_request");
        return map("parameters", List.of(id), "get", get, "delete", delete);
    }

    /** The document as maps and lists. Its version is a hash of its paths and schemas. */
    public Map<String, Object> json() {
        access.answersAt.ifPresent(start -> paths.put(start + "{id}", submittedRequest()));
        Map<String, Object> components = map("schemas", schemas.named());
        String version = "%08x".formatted(List.of(paths, components).hashCode());
        Map<String, Object> document = map("openapi", "3.1.0", "info", map("title", deployment, "version", version));
        if (access.needsToken) {
            components.put("securitySchemes", map("token", map("type", "http", "scheme", "bearer")));
            document.put("security", List.of(map("token", List.of())));
        }
        document.put("paths", paths);
        document.put("components", components);
        return document;
    }
}

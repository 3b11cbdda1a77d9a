package io.mobula.serve.endpoint;

import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.Request;
import io.mobula.serve.infer.ModelMetadata;
import io.mobula.serve.infer.RequestTimeout;
import io.mobula.serve.replica.Json;
import io.mobula.serve.routing.Demands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Answers the requests of the Open Inference Protocol. Health and metadata are answered here; the bodies of inference requests go to replicas unchanged. */
public final class Inferences {
    public static final String HEADER_LENGTH = "Inference-Header-Content-Length";

    private final Supplier<Catalog> catalogs;

    Inferences(Supplier<Catalog> catalogs) {
        this.catalogs = catalogs;
    }

    public void handle(Request request, Exchange exchange) {
        List<String> path = parts(request.path());
        switch (path.isEmpty() ? "" : path.getFirst()) {
            case "" -> get(request, exchange, () -> json(ModelMetadata.server()));
            case "health" -> get(request, exchange, () -> health(path));
            case "repository" -> exchange.answer(index(path, request));
            case "models" -> model(path, request, exchange);
            default -> exchange.answer(unknown(request));
        }
    }

    private static List<String> parts(String path) {
        var parts = new ArrayList<String>();
        for (String part : path.substring("/v2".length()).split("/", -1)) {
            if (!part.isEmpty()) parts.add(part);
        }
        return parts;
    }

    private static void get(Request request, Exchange exchange, Supplier<Answer> answer) {
        if (request.method().equals("GET")) exchange.answer(answer.get());
        else exchange.answer(HttpEndpoints.wrongMethod(request, "GET"));
    }

    private static Answer json(Object value) {
        return Answer.json(200, Json.write(value));
    }

    private static Answer unknown(Request request) {
        return Answer.error(
                404, request.path() + " is not a path of the Open Inference Protocol that this server supports");
    }

    private Answer health(List<String> path) {
        if (path.equals(List.of("health", "live"))) return json(Map.of("live", true));
        if (!path.equals(List.of("health", "ready")))
            return Answer.error(404, "Unknown health check: use /v2/health/live or /v2/health/ready");
        return catalogs.get().isReady()
                ? json(Map.of("ready", true))
                : notReady(Map.of("ready", false, "error", "Some deployments have no replica that is ready"));
    }

    private static Answer notReady(Map<String, Object> body) {
        return Answer.json(503, Json.write(new TreeMap<>(body))).retryAfter(Answer.RETRY_AFTER_SECONDS);
    }

    private static Answer modelReady(NamedModel model) {
        String name = model.name();
        if (model.isReady()) return json(new TreeMap<>(Map.of("name", name, "ready", true)));
        return notReady(
                Map.of("name", name, "ready", false, "error", "Model \"" + name + "\" has no replica that is ready"));
    }

    private Answer index(List<String> path, Request request) {
        if (!path.equals(List.of("repository", "index")))
            return Answer.error(404, "Unknown repository path: use /v2/repository/index");
        JsonNode onlyReady;
        try {
            onlyReady = JsonMapper.shared().readTree(request.body()).path("ready");
        } catch (JacksonException malformed) {
            return Answer.error(400, "The body is not JSON: send none, or {\"ready\": true}");
        }
        if (!onlyReady.isMissingNode() && !onlyReady.isBoolean())
            return Answer.error(400, "\"ready\" must be true or false");
        return json(catalogs.get().models(onlyReady.asBoolean(false)).stream()
                .map(model -> Map.of(
                        "name",
                        model.name(),
                        "version",
                        model.version(),
                        "state",
                        model.ready() ? "READY" : "UNAVAILABLE",
                        "reason",
                        ""))
                .toList());
    }

    private void model(List<String> path, Request request, Exchange exchange) {
        if (path.size() < 2) {
            exchange.answer(unknown(request));
            return;
        }
        String name = path.get(1);
        List<String> rest = path.subList(2, path.size());
        Optional<String> version = Optional.empty();
        if (rest.size() >= 2 && rest.getFirst().equals("versions")) {
            version = Optional.of(rest.get(1));
            rest = rest.subList(2, rest.size());
        }
        Optional<NamedModel> found = NamedModel.find(catalogs.get(), name, version);
        if (found.isEmpty()) {
            exchange.answer(unknownModel(name, version));
            return;
        }
        Optional<Answer> refusal = rest.equals(List.of("ready"))
                ? Optional.empty()
                : found.get().deployment().refusal(request);
        if (refusal.isPresent()) exchange.answer(refusal.get());
        else action(found.get(), rest, request, exchange);
    }

    private Answer unknownModel(String name, Optional<String> version) {
        List<String> versions = NamedModel.find(catalogs.get(), name, Optional.empty())
                .map(NamedModel::versions)
                .orElse(List.of());
        if (versions.isEmpty() || version.isEmpty())
            return Answer.error(404, "Model \"" + name + "\" is unknown; POST /v2/repository/index lists all models");
        return Answer.error(
                404, "Model \"" + name + "\" has version " + String.join(" and ", versions) + ", not " + version.get());
    }

    private static void action(NamedModel model, List<String> action, Request request, Exchange exchange) {
        String name = model.name();
        switch (action.size() > 1 ? "?" : action.isEmpty() ? "" : action.getFirst()) {
            case "" -> get(request, exchange, () -> json(ModelMetadata.of(name, model.signature(), model.versions())));
            case "config" -> get(request, exchange, () -> json(ModelMetadata.config(name, model.signature())));
            case "ready" -> get(request, exchange, () -> modelReady(model));
            case "infer" -> infer(model, request, exchange);
            default -> exchange.answer(unknown(request));
        }
    }

    private static void infer(NamedModel model, Request request, Exchange exchange) {
        if (!request.method().equals("POST")) {
            exchange.answer(HttpEndpoints.wrongMethod(request, "POST"));
            return;
        }
        Optional<String> given = request.header(HEADER_LENGTH);
        int headerBytes = request.body().length;
        if (given.isPresent()) {
            try {
                headerBytes = Integer.parseInt(given.get().trim());
            } catch (NumberFormatException e) {
                exchange.answer(
                        Answer.error(400, HEADER_LENGTH + " is \"" + given.get() + "\": it must be a number of bytes"));
                return;
            }
        }
        var demands = new Demands(model.version(), RequestTimeout.of(request.body(), headerBytes));
        model.deployment().infer(headerBytes, demands, request, exchange);
    }
}

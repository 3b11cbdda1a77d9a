package io.mobula.serve.endpoint;

import io.mobula.api.spi.SubmitLimit;
import io.mobula.serve.Media;
import io.mobula.serve.core.RoutingKey;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Chunks;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.Request;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.openai.ModelRequest;
import io.mobula.serve.openai.OpenAiErrors;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.replica.Forms;
import io.mobula.serve.replica.Json;
import io.mobula.serve.routing.Demands;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/** Answers OpenAI's API under {@code /v1}: lists the deployments that take it, and sends each request to the one that its {@code model} names. */
final class OpenAiEndpoints {
    private static final String MODELS = "/v1/models";

    /** Larger bodies are read on a thread of their own, because the event loop also serves other connections. */
    private static final int READ_AT_ONCE_BYTES = 64 << 10;

    private static final ThreadFactory READERS =
            SubmitLimit.exempt(Thread.ofVirtual().name("mobula-serve-openai").factory());

    private final Map<String, ServedDeployment> models = new TreeMap<>();
    private final SubmittedRequests submitted;

    private OpenAiEndpoints(Catalog catalog, SubmittedRequests submitted) {
        this.submitted = submitted;
        for (Catalog.Target route : catalog.routes().all())
            if (route.key().kind() == RouteKey.Kind.OPENAI)
                for (String name : route.deployment().modelNames()) models.put(name, route.deployment());
    }

    static void handle(Catalog catalog, SubmittedRequests submitted, Request request, Exchange client) {
        var endpoints = new OpenAiEndpoints(catalog, submitted);
        var exchange = new WithOpenAiErrors(client);
        if (!request.method().equals("POST")) exchange.answer(endpoints.describe(request));
        else if (request.body().length <= READ_AT_ONCE_BYTES) endpoints.send(request, exchange);
        else READERS.newThread(() -> endpoints.send(request, exchange)).start();
    }

    private Answer describe(Request request) {
        String path = request.path();
        if (!request.method().equals("GET") || !(path.equals(MODELS) || path.startsWith(MODELS + "/")))
            return Answer.error(
                    404,
                    request + " names no model. Under /v1, a listener takes GET " + MODELS
                            + ", and POST with the field \"model\"");
        if (path.equals(MODELS)) {
            List<?> all = models.keySet().stream().map(OpenAiEndpoints::model).toList();
            return Answer.json(200, Json.write(new TreeMap<>(Map.of("object", "list", "data", all))));
        }
        String name = path.substring(MODELS.length() + 1);
        return models.containsKey(name) ? Answer.json(200, Json.write(model(name))) : unknown();
    }

    private static Map<String, Object> model(String name) {
        return new TreeMap<>(Map.of("id", name, "object", "model", "created", 0, "owned_by", "mobula"));
    }

    private Answer unknown() {
        return OpenAiErrors.unknownModel(
                "No deployment has the name of this model. The models are: " + String.join(", ", models.keySet()));
    }

    private void send(Request request, Exchange exchange) {
        ModelRequest wanted;
        try {
            wanted = parse(request);
        } catch (RuntimeException malformed) {
            exchange.answer(Failures.of(request.path(), malformed));
            return;
        }
        ServedDeployment deployment = models.get(wanted.model());
        if (deployment == null) {
            exchange.answer(unknown());
            return;
        }
        Demands demands = Demands.NONE.withKey(wanted.key().map(RoutingKey::of));
        Optional<Answer> refusal = deployment.refusal(request);
        if (refusal.isPresent()) exchange.answer(refusal.get());
        else if (!submitted.submit(deployment, RouteKey.OPENAI, demands, request, exchange))
            deployment.generate(demands, request, exchange);
    }

    private static ModelRequest parse(Request request) {
        if (request.pathParameters().values().stream().anyMatch(HttpEndpoints::hasDotSegment))
            throw new BadRequest("The path " + request.rawPath() + " has a segment . or ..");
        String type = request.header("Content-Type").orElse("");
        if (!type.toLowerCase(Locale.ROOT).startsWith("multipart/form-data")) return ModelRequest.parse(request.body());
        return new ModelRequest(Forms.read(new Media(type, request.body())).text("model"), Optional.empty());
    }

    private record WithOpenAiErrors(Exchange inner) implements Exchange {
        @Override
        public void answer(Answer answer) {
            inner.answer(OpenAiErrors.converted(answer));
        }

        @Override
        public Executor writer() {
            return inner.writer();
        }

        @Override
        public Chunks stream(Answer head) {
            return inner.stream(head);
        }

        @Override
        public Optional<Client> client() {
            return inner.client();
        }

        @Override
        public void onGone(Runnable action) {
            inner.onGone(action);
        }
    }
}

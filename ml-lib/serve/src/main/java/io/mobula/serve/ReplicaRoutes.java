package io.mobula.serve;

import io.mobula.api.Emitter;
import io.mobula.api.spi.Body;
import io.mobula.serve.Batches.Repeat;
import io.mobula.serve.JsonRoute.Applied;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.openapi.JavaRoute;
import io.mobula.serve.openapi.OpenApiDocument;
import io.mobula.serve.openapi.RouteSchema;
import io.mobula.serve.replica.DecodingMemory;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.replica.Json;
import io.mobula.serve.replica.JsonStream;
import io.mobula.serve.replica.RouteInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs the requests of a replica on its routes, which are named by their {@link RouteKey#methodAndPath}. A request first waits for {@link DecodingMemory}.
 *
 * <p>Thread safety: any thread.
 */
final class ReplicaRoutes {
    private static final int MIB = 1 << 20;
    private static final String INFERENCE = "for inference";

    private final String replica;
    private final String deployment;
    private final List<RouteSpec> specs;
    private final Object user;
    private final ClassLoader loader;
    private final Map<String, JsonRoute> routes = new HashMap<>();
    private final Map<String, JsonStream> streams = new HashMap<>();
    private @Nullable InferenceRoute inference;

    ReplicaRoutes(String replica, Blueprints blueprints, Object user, ClassLoader loader) {
        this.replica = replica;
        this.deployment = blueprints.deployment();
        this.specs = blueprints.routes();
        this.user = user;
        this.loader = loader;
        for (RouteSpec spec : specs) add(spec, spec.body().body(loader));
    }

    private void add(RouteSpec spec, Body code) {
        switch (spec) {
            case RouteSpec.Single(RouteKey key, Class<?> input, Blueprint _) ->
                routes.put(key.methodAndPath(), new JsonRoute.Single(key, RouteInput.of(key, input), applied(code)));
            case RouteSpec.Batched(RouteKey key, Class<?> input, Blueprint _) ->
                routes.put(key.methodAndPath(), new JsonRoute.Batched(key, RouteInput.of(key, input), applied(code)));
            case RouteSpec.Streamed(RouteKey key, Class<?> input, Blueprint _) ->
                streams.put(key.methodAndPath(), JsonStream.of(key, input, code, user));
            case RouteSpec.Inference model ->
                inference = new InferenceRoute(model.model(), model.signature(), applied(code), false);
            case RouteSpec.BatchedInference model ->
                inference = new InferenceRoute(model.model(), model.signature(), applied(code), true);
        }
    }

    private Applied applied(Body code) {
        return Applied.of(code.as(Route.class), user);
    }

    Answer answer(String name, RouteRequest request) throws InterruptedException {
        JsonRoute route = routes.get(name);
        if (route == null) return unknown(name);
        long decoded = DecodingMemory.decodedBytes(route.key(), request);
        if (!DecodingMemory.OF_PROCESS.canHold(decoded)) return tooLarge(decoded);
        try (var _ = DecodingMemory.OF_PROCESS.take(decoded)) {
            return route.one(request);
        }
    }

    /** Answers a batch. Its requests run one after another if the memory does not suffice for all of them at once. */
    List<Answer> answerAll(String name, List<RouteRequest> requests, Repeat repeat) throws InterruptedException {
        JsonRoute route = routes.get(name);
        if (route == null) return requests.stream().map(_ -> unknown(name)).toList();
        long decoded = 0;
        for (RouteRequest request : requests) decoded += DecodingMemory.decodedBytes(route.key(), request);
        if (!DecodingMemory.OF_PROCESS.canHold(decoded)) {
            var answers = new ArrayList<Answer>(requests.size());
            for (RouteRequest request : requests) answers.add(answer(name, request));
            return answers;
        }
        try (var _ = DecodingMemory.OF_PROCESS.take(decoded)) {
            return route.many(requests, repeat);
        }
    }

    /** See {@link JsonStream#run}. */
    Optional<Answer> stream(String name, RouteRequest request, Emitter<Object> out) throws InterruptedException {
        JsonStream route = streams.get(name);
        if (route == null) return Optional.of(unknown(name));
        long decoded = DecodingMemory.decodedBytes(route.key(), request);
        if (!DecodingMemory.OF_PROCESS.canHold(decoded)) return Optional.of(tooLarge(decoded));
        try (var _ = DecodingMemory.OF_PROCESS.take(decoded)) {
            return route.run(request, out);
        }
    }

    Answer infer(int headerBytes, byte[] body) throws InterruptedException {
        if (inference == null) return unknown(INFERENCE);
        long decoded = DecodingMemory.decodedBytes(body, Math.clamp(headerBytes, 0, body.length));
        if (!DecodingMemory.OF_PROCESS.canHold(decoded)) return tooLarge(decoded);
        try (var _ = DecodingMemory.OF_PROCESS.take(decoded)) {
            return inference.one(headerBytes, body);
        }
    }

    List<Answer> inferAll(List<InferCalls.Call> calls, Repeat repeat) throws InterruptedException {
        if (inference == null)
            return calls.stream().map(_ -> unknown(INFERENCE)).toList();
        return new InferCalls(inference, repeat).answer(calls);
    }

    Answer unknown(String route) {
        return Answer.error(404, "The version of this deployment on replica " + replica + " has no route " + route);
    }

    static Answer tooLarge(long decodedBytes) {
        return Answer.error(
                413,
                "The body would take about " + decodedBytes / MIB
                        + " MiB when decoded, which is more than half of the heap of the replica's JVM. Send smaller"
                        + " requests, or send numbers as binary tensors");
    }

    /** Answers with the OpenAPI document of these routes. */
    Answer describe(OpenApiDocument.Access access) {
        return Failures.answered("The OpenAPI document", () -> {
            var document = new OpenApiDocument(deployment, access);
            var typed = new ArrayList<JavaRoute>();
            for (RouteSpec spec : specs)
                RouteTypes.of(spec, loader).ifPresentOrElse(typed::add, document::withInference);
            RouteSchema.Source schemas = user instanceof RouteSchema.Source source ? source : _ -> Optional.empty();
            return Answer.json(
                    200, Json.write(document.withRoutes(typed, schemas).json()));
        });
    }
}

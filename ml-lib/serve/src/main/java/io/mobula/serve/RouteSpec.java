package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.serve.infer.ModelSignature;

/** The description of a route from which replicas create a {@link JsonRoute}. Its body is a {@link Route} stored as data. */
sealed interface RouteSpec {
    String path();

    Blueprint body();

    /** Applies {@link Blueprint#withRefs} to the body. */
    default RouteSpec withRefs(Mobula mobula) {
        Blueprint filled = body().withRefs(mobula);
        return switch (this) {
            case Single route -> new Single(route.path, route.input, filled);
            case Batched route -> new Batched(route.path, route.input, filled);
            case Streamed route -> new Streamed(route.path, route.input, filled);
            case Inference route -> new Inference(route.path, route.model, route.signature, filled);
            case BatchedInference route -> new BatchedInference(route.path, route.model, route.signature, filled);
        };
    }

    /** A route whose function takes one input. */
    record Single(String path, Class<?> input, Blueprint body) implements RouteSpec {}

    /** A route whose function takes a list of inputs and returns a list of results. Each HTTP request still carries one input. */
    record Batched(String path, Class<?> input, Blueprint body) implements RouteSpec {}

    /** A route whose function is a {@link StreamRoute}. */
    record Streamed(String path, Class<?> input, Blueprint body) implements RouteSpec {}

    /** The route of a model of the Open Inference Protocol. Its path is {@value #PATH}; JSON routes cannot have it, because their paths begin with a slash. */
    record Inference(String path, String model, ModelSignature signature, Blueprint body) implements RouteSpec {
        static final String PATH = "infer";
    }

    /** Like {@link Inference}, for a model that takes the rows of several requests at once. */
    record BatchedInference(String path, String model, ModelSignature signature, Blueprint body) implements RouteSpec {}
}

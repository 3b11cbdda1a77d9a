package io.mobula.serve;

import io.mobula.api.Mobula;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.ModelSignature;

/** The description of a route from which replicas create a {@link JsonRoute}. Its body is a {@link Route} stored as data. */
sealed interface RouteSpec {
    Blueprint body();

    /** Applies {@link Blueprint#withRefs} to the body. */
    default RouteSpec withRefs(Mobula mobula) {
        Blueprint filled = body().withRefs(mobula);
        return switch (this) {
            case Single route -> new Single(route.key, route.input, filled);
            case Batched route -> new Batched(route.key, route.input, filled);
            case Streamed route -> new Streamed(route.key, route.input, filled);
            case Inference route -> new Inference(route.model, route.signature, filled);
            case BatchedInference route -> new BatchedInference(route.model, route.signature, filled);
        };
    }

    /** A route whose function takes one input. */
    record Single(RouteKey key, Class<?> input, Blueprint body) implements RouteSpec {}

    /** A route whose function takes a list of inputs and returns a list of results. Each HTTP request still carries one input. */
    record Batched(RouteKey key, Class<?> input, Blueprint body) implements RouteSpec {}

    /** A route whose function is a {@link StreamRoute}. */
    record Streamed(RouteKey key, Class<?> input, Blueprint body) implements RouteSpec {}

    /** The route of a model of the Open Inference Protocol.  */
    record Inference(String model, ModelSignature signature, Blueprint body) implements RouteSpec {}

    /** Like {@link Inference}, for a model that takes the rows of several requests at once. */
    record BatchedInference(String model, ModelSignature signature, Blueprint body) implements RouteSpec {}
}

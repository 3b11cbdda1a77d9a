package io.mobula.serve;

import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.ModelSignature;

/** The description of a route from which replicas create a {@link JsonRoute}. Its body is a {@link Route} stored as data. */
sealed interface RouteSpec {
    Blueprint body();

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

package io.mobula.serve;

import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.infer.TensorSpec;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/** A route with the user's function, before the function is converted for sending. */
sealed interface RouteDraft {
    /** The text of a {@link RouteKey}, or {@link RouteSpec.Inference#PATH}. */
    String key();

    Serializable body();

    record Single(String key, Class<?> input, Route<?, ?, ?> body) implements RouteDraft {}

    record Batched(String key, Class<?> input, Route<?, ?, ?> body) implements RouteDraft {}

    record Streamed(String key, Class<?> input, StreamRoute<?, ?, ?> body) implements RouteDraft {}

    record Inference(String key, ModelSignature signature, Route<?, ?, ?> body, boolean batched) implements RouteDraft {
        public Inference {
            for (List<TensorSpec> specs : List.of(signature.inputs(), signature.outputs()))
                for (TensorSpec spec : specs)
                    if (batched && (spec.shape().isEmpty() || spec.shape().getFirst() != TensorSpec.ANY))
                        throw new IllegalArgumentException("Tensor " + spec.name() + " has the shape " + spec.shape()
                                + ". In a batched model, the first dimension counts the rows and must be -1");
        }
    }

    default boolean batched() {
        return this instanceof Batched;
    }

    /** Whether both would answer the same requests. */
    default boolean collidesWith(RouteDraft other) {
        return RouteKey.parse(key()).collidesWith(RouteKey.parse(other.key()));
    }

    default IllegalArgumentException collision(String deployment, RouteDraft earlier) {
        RouteKey own = RouteKey.parse(key());
        RouteKey other = RouteKey.parse(earlier.key());
        String start = "Deployment " + deployment + " already has a route ";
        if (own.path().equals(other.path()))
            return new IllegalArgumentException(start + (own.kind().isPacked() ? own.methodAndPath() : key()));
        return new IllegalArgumentException(start + other.methodAndPath() + ". Some requests would also fit "
                + own.methodAndPath() + ", and neither path is narrower than the other. Change one of them");
    }

    /** The route as replicas get it. */
    default RouteSpec spec(String deployment) {
        Blueprint code = Blueprint.of(body());
        return switch (this) {
            case Single route -> new RouteSpec.Single(route.key, route.input, code);
            case Batched route -> new RouteSpec.Batched(route.key, route.input, code);
            case Streamed route -> new RouteSpec.Streamed(route.key, route.input, code);
            case Inference route
            when route.batched -> new RouteSpec.BatchedInference(route.key, deployment, route.signature, code);
            case Inference route -> new RouteSpec.Inference(route.key, deployment, route.signature, code);
        };
    }

    /** The route as listeners get it; empty for a model without batches, whose paths follow from its name. */
    default Optional<Facts.Path> path(String deployment) {
        if (this instanceof Inference)
            return batched() ? Optional.of(Facts.batchedInference(deployment)) : Optional.empty();
        return Optional.of(new Facts.Path(key(), batched(), this instanceof Streamed));
    }

    default Optional<ModelSignature> model() {
        return this instanceof Inference route ? Optional.of(route.signature) : Optional.empty();
    }
}

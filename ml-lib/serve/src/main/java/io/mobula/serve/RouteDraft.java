package io.mobula.serve;

import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.infer.TensorSpec;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;

/** A route with the user's function, before the function is converted for sending. */
sealed interface RouteDraft {
    Serializable body();

    record Single(RouteKey key, Class<?> input, Route<?, ?, ?> body) implements RouteDraft {}

    record Batched(RouteKey key, Class<?> input, Route<?, ?, ?> body) implements RouteDraft {}

    record Streamed(RouteKey key, Class<?> input, StreamRoute<?, ?, ?> body) implements RouteDraft {}

    record Inference(ModelSignature signature, Route<?, ?, ?> body, boolean batched) implements RouteDraft {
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

    /** Throws {@code IllegalArgumentException} if both would answer the same requests. */
    default void refuseCollision(String deployment, RouteDraft added) {
        String start = "Deployment " + deployment + " already has a route ";
        if (this instanceof Inference && added instanceof Inference)
            throw new IllegalArgumentException(start + "for inference");
        if (path().isEmpty() || added.path().isEmpty()) return;
        RouteKey own = path().get().key();
        RouteKey other = added.path().get().key();
        if (!other.collidesWith(own)) return;
        if (own.path().equals(other.path())) throw new IllegalArgumentException(start + other.name());
        throw new IllegalArgumentException(start + own.methodAndPath() + ". Some requests would also fit "
                + other.methodAndPath() + ", and neither path is narrower than the other. Change one of them");
    }

    /** The route as replicas get it. */
    default RouteSpec spec(String deployment) {
        Blueprint code = Blueprint.of(body());
        return switch (this) {
            case Single route -> new RouteSpec.Single(route.key, route.input, code);
            case Batched route -> new RouteSpec.Batched(route.key, route.input, code);
            case Streamed route -> new RouteSpec.Streamed(route.key, route.input, code);
            case Inference route
            when route.batched -> new RouteSpec.BatchedInference(deployment, route.signature, code);
            case Inference route -> new RouteSpec.Inference(deployment, route.signature, code);
        };
    }

    /** The route as listeners get it; empty for a model, whose paths follow from its name. */
    default Optional<Facts.Path> path() {
        return switch (this) {
            case Single route -> Optional.of(new Facts.Path(route.key, false, false));
            case Batched route -> Optional.of(new Facts.Path(route.key, true, false));
            case Streamed route -> Optional.of(new Facts.Path(route.key, false, true));
            case Inference _ -> Optional.empty();
        };
    }

    default Optional<ModelSignature> model() {
        return this instanceof Inference route ? Optional.of(route.signature) : Optional.empty();
    }
}

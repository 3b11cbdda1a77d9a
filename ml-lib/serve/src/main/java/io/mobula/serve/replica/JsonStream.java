package io.mobula.serve.replica;

import io.mobula.api.Emitter;
import io.mobula.api.TaskContext;
import io.mobula.api.spi.Body;
import io.mobula.serve.StreamRoute;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import java.util.Optional;

/** A {@link StreamRoute} as a replica runs it, with the user's object. */
public record JsonStream(RouteKey key, RouteInput type, StreamRoute<Object, Object, Object> route, Object user) {
    @SuppressWarnings("unchecked") // the builder's types have checked it
    public static JsonStream of(RouteKey key, Class<?> input, Body body, Object user) {
        return new JsonStream(key, RouteInput.of(key, input), body.as(StreamRoute.class), user);
    }

    /** Emits the {@link StreamElements}. Returns the last answer, if the route failed or has chosen one; a client that has left is no failure. */
    public Optional<Answer> run(RouteRequest request, Emitter<Object> out) {
        var elements = new StreamElements(out);
        try {
            Object input = type.read(request);
            route.on(KeyedObjects.resolve(user), input, elements::emit);
            return elements.end();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            if (TaskContext.current().isCancelled()) return Optional.empty();
            return Optional.of(Failures.of(key, type, request, e));
        }
    }
}

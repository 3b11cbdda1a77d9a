package io.mobula.serve.replica;

import io.mobula.api.Emitter;
import io.mobula.api.TaskContext;
import io.mobula.api.spi.Body;
import io.mobula.serve.Media;
import io.mobula.serve.StreamRoute;
import io.mobula.serve.http.Answer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A {@link StreamRoute} as a replica runs it, with the user's object. */
public record JsonStream(String path, RouteInput type, StreamRoute<Object, Object, Object> route, Object user) {
    @SuppressWarnings("unchecked") // the builder's types have checked it
    public static JsonStream of(String path, Class<?> input, Body body, Object user) {
        return new JsonStream(path, RouteInput.of(path, input), body.as(StreamRoute.class), user);
    }

    /** Emits each element as the bytes of its JSON, or as an {@link Answer} with status 200 if it is {@link Media}. Returns the error answer if the route failed; a client that has left is no failure. */
    public Optional<Answer> run(byte[] body, Emitter<Object> out) {
        var firstType = new AtomicReference<@Nullable String>();
        try {
            route.on(user, type.read(body), element -> out.emit(encoded(element, firstType)));
            return Optional.empty();
        } catch (Exception | LinkageError | AssertionError | StackOverflowError e) {
            if (TaskContext.current().isCancelled()) return Optional.empty();
            return Optional.of(Failures.of(path, type, body, e));
        }
    }

    /** @param firstType the media type of the first element; null before it */
    private static Object encoded(@Nullable Object element, AtomicReference<@Nullable String> firstType) {
        String type = element instanceof Media media ? media.type() : "JSON";
        String first = firstType.compareAndExchange(null, type);
        if (first != null && !first.equals(type))
            throw new IllegalStateException("The stream began with " + first + " and goes on with " + type
                    + ". All its elements must have one type");
        return element instanceof Media ? Results.answer(element) : Json.write(element);
    }
}

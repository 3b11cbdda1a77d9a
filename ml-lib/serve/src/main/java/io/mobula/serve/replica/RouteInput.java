package io.mobula.serve.replica;

import io.mobula.serve.Form;
import io.mobula.serve.http.PackedRequest;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.TypedBody;
import io.mobula.serve.infer.BadRequest;
import java.util.Optional;

/** Converts the bytes that a listener has sent to the input of a route. */
@FunctionalInterface
public interface RouteInput {
    /** @param key the text of a {@link RouteKey} */
    static RouteInput of(String key, Class<?> type) {
        RouteKey route = RouteKey.parse(key);
        return switch (route.kind()) {
            case WHOLE, SERVER, OPENAI -> PackedRequest::unpack;
            case TYPED -> TypedInput.of(route, type);
            case JSON -> new JsonInput(type);
            case QUERY -> new QueryInput(type);
            case MEDIA -> type == Form.class ? body -> Forms.read(TypedBody.unpack(body)) : TypedBody::unpack;
        };
    }

    /** Failure: {@link BadRequest} or {@link WrongMediaType} if the request does not fit. */
    Object read(byte[] body);

    /** Returns an error that names the missing fields, if they caused the exception. */
    default Optional<BadRequest> missing(NullPointerException thrown, byte[] body) {
        return Optional.empty();
    }
}

package io.mobula.serve.replica;

import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.WebRequest;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.infer.BadRequest;
import java.util.Optional;

/** Converts a request to the input of a route. */
@FunctionalInterface
public interface RouteInput {
    static RouteInput of(RouteKey key, Class<?> type) {
        if (type == WebRequest.class) return RouteRequest::toWebRequest;
        if (type == Media.class) return request -> request.toWebRequest().media();
        if (type == Form.class) return request -> request.toWebRequest().form();
        return new TypedInput(key, type);
    }

    /** Failure: {@link BadRequest} or {@link WrongMediaType} if the request does not fit. */
    Object read(RouteRequest request);

    /** Returns an error that names the missing fields, if they caused the exception. */
    default Optional<BadRequest> missing(NullPointerException thrown, RouteRequest request) {
        return Optional.empty();
    }
}

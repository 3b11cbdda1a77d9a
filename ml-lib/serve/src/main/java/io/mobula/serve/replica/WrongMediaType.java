package io.mobula.serve.replica;

import io.mobula.serve.http.HeaderValue;
import java.util.Optional;

/** Thrown when a route cannot read a body of this media type. The client gets status 415. */
public final class WrongMediaType extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public WrongMediaType(String wanted, String given) {
        super("This route takes " + wanted + ", not " + given, null, false, false);
    }

    /** A request without a media type counts as JSON. */
    public static void requireJson(Optional<String> type) {
        if (type.isPresent() && !HeaderValue.parse(type.get()).isJson())
            throw new WrongMediaType("application/json", type.get());
    }
}

package io.mobula.python.serve;

import io.mobula.python.values.Fields;
import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.WebRequest;
import io.mobula.serve.http.HeaderValue;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.replica.Forms;
import io.mobula.serve.replica.WrongMediaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a request that a Python method takes, as Python's {@code Binding.parts} names them.
 *
 * @param body empty if the method takes none
 */
record RequestParts(boolean request, boolean query, Optional<Body> body, boolean isBodyOptional) {
    enum Body {
        JSON,
        BYTES,
        MEDIA,
        FORM
    }

    /** @param byRoute the result of Python's {@code Replica.parts} */
    static Map<String, RequestParts> ofRoutes(Map<?, ?> byRoute) {
        var all = new HashMap<String, RequestParts>();
        byRoute.forEach((route, given) -> {
            var parts = new Fields((Map<?, ?>) given);
            all.put(
                    (String) route,
                    new RequestParts(
                            parts.flag("request"),
                            parts.flag("query"),
                            parts.findText("body").map(Body::valueOf),
                            parts.flag("isBodyOptional")));
        });
        return all;
    }

    /** Returns the argument of Python's {@code Binding.arguments}. Failure: an exception that gives the client status 400 or 415. */
    Map<String, Object> select(WebRequest whole) {
        var given = new HashMap<String, Object>();
        given.put("path", whole.pathParameters());
        if (query && !whole.rawQuery().isEmpty()) given.put("query", whole.query(Map.class));
        if (body.isPresent() && !(isBodyOptional && whole.body().length == 0))
            given.put("body", bodyParts(body.get(), whole.media()));
        if (request)
            given.put(
                    "request",
                    Map.of(
                            "method",
                            whole.method(),
                            "rawPath",
                            whole.rawPath(),
                            "rawQuery",
                            whole.rawQuery(),
                            "headers",
                            whole.headers(),
                            "body",
                            whole.body()));
        else if (query && body.isEmpty()) RouteKey.refuseUnreadBody(whole.body());
        return given;
    }

    /** A body that is no form travels as a single part. Only Python parses JSON. */
    private static List<?> bodyParts(Body wanted, Media sent) {
        if (wanted == Body.FORM)
            return Forms.read(sent).parts().stream().map(RequestParts::fields).toList();
        if (wanted == Body.JSON
                && !sent.type().equals(Media.UNKNOWN)
                && !HeaderValue.parse(sent.type()).isJson()) throw new WrongMediaType("application/json", sent.type());
        return List.of(Map.of("type", sent.type(), "data", sent.bytes()));
    }

    private static Map<String, @Nullable Object> fields(Form.Part part) {
        var fields = new HashMap<String, @Nullable Object>();
        fields.put("name", part.name());
        fields.put("fileName", part.fileName().orElse(null));
        fields.put("type", part.content().type());
        fields.put("data", part.content().bytes());
        return fields;
    }
}

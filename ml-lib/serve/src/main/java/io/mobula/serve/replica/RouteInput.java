package io.mobula.serve.replica;

import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.WebRequest;
import io.mobula.serve.http.PackedRequest;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.TypedBody;
import io.mobula.serve.infer.BadRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts the bytes that a listener has sent to the input of a route. */
@FunctionalInterface
public interface RouteInput {
    /** @param key the text of a {@link RouteKey} */
    static RouteInput of(String key, Class<?> type) {
        RouteKey route = RouteKey.parse(key);
        if (type == WebRequest.class) return sent -> whole(route, sent);
        return switch (route.kind()) {
            case TYPED, WHOLE, SERVER, OPENAI -> TypedInput.of(route, type);
            case JSON -> new JsonInput(type);
            case QUERY -> new QueryInput(type);
            case MEDIA -> type == Form.class ? body -> Forms.read(TypedBody.unpack(body)) : TypedBody::unpack;
        };
    }

    /** During an update, the listener may send only the part that the other version's route takes. */
    private static WebRequest whole(RouteKey route, byte[] sent) {
        WebRequest bare = WebRequest.of(route.method(), route.path());
        return switch (route.kind()) {
            case TYPED, WHOLE, SERVER, OPENAI -> PackedRequest.unpack(sent);
            case JSON -> bare.withBody(sent);
            case QUERY ->
                WebRequest.of(route.method(), route.path() + "?" + new String(sent, StandardCharsets.ISO_8859_1));
            case MEDIA -> {
                Media body = TypedBody.unpack(sent);
                yield bare.withHeaders(Map.of("content-type", List.of(body.type())))
                        .withBody(body.bytes());
            }
        };
    }

    /** Failure: {@link BadRequest} or {@link WrongMediaType} if the request does not fit. */
    Object read(byte[] body);

    /** Returns an error that names the missing fields, if they caused the exception. */
    default Optional<BadRequest> missing(NullPointerException thrown, byte[] body) {
        return Optional.empty();
    }
}

package io.mobula.serve.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mobula.run.exec.JsonShape;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.infer.BadRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Converts a request to the user's type: the parameters of the path are fields of the input, beside those of the query or of the JSON body. */
final class TypedInput implements RouteInput {
    /** @param takesAll whether the type is a map, which declares no fields */
    private record Fields(Set<String> declared, boolean takesAll) {
        static Fields of(Class<?> type) {
            JsonShape shape = JsonShape.ofInput(type);
            JsonShape.Node root = Objects.requireNonNull(shape.types().get(shape.root()));
            Set<String> declared = switch (root.kind()) {
                case OBJECT -> root.parts().keySet();
                case ANY ->
                    type == Object.class ? Set.of() : MissingFields.fields(type).keySet();
                case MAP, SCALAR, ENUM, LIST -> Set.of();
            };
            return new Fields(declared, type == Object.class || root.kind() == JsonShape.Kind.MAP);
        }
    }

    private final RouteKey key;
    private final Class<?> type;
    private final JsonInput json;

    /** Null if the input comes from the body. */
    private final @Nullable QueryInput query;

    /** Null until a request needs them. Most routes never do, and their analysis would delay the replica's start. */
    private volatile @Nullable Fields fields;

    TypedInput(RouteKey key, Class<?> type) {
        this.key = key;
        this.type = type;
        this.json = new JsonInput(type);
        this.query = key.readsQuery() ? new QueryInput(type) : null;
    }

    private Fields fields() {
        Fields known = fields;
        if (known == null) fields = known = Fields.of(type);
        return known;
    }

    @Override
    public Object read(RouteRequest request) {
        if (query != null) {
            RouteKey.refuseUnreadBody(request.body());
            return query.read(rawQuery(request), pathFields(request));
        }
        byte[] body = bodyWithPathFields(request);
        Object input = json.read(body);
        if (!request.query().isEmpty()) UnreadQuery.check(rawQuery(request), body, fields().declared);
        return input;
    }

    @Override
    public Optional<BadRequest> missing(NullPointerException thrown, RouteRequest request) {
        if (query != null) return query.missing(thrown, rawQuery(request), pathFields(request));
        return json.missing(thrown, bodyWithPathFields(request));
    }

    private static byte[] rawQuery(RouteRequest request) {
        return request.query().getBytes(ISO_8859_1);
    }

    private byte[] bodyWithPathFields(RouteRequest request) {
        if (key.kind() == RouteKey.Kind.JSON && request.query().isEmpty()) return request.body();
        return PathFields.addedToBody(pathFields(request), request);
    }

    /** The parameters of the path for which the input has a field. The others only choose the route. */
    private Map<String, String> pathFields(RouteRequest request) {
        var taken = new HashMap<String, String>();
        for (RouteRequest.Field parameter : request.pathParameters())
            if (fields().takesAll || fields().declared.contains(parameter.name()))
                taken.put(parameter.name(), parameter.value());
        return taken;
    }
}

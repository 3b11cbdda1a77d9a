package io.mobula.serve.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mobula.run.exec.JsonShape;
import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.WebRequest;
import io.mobula.serve.http.PackedRequest;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.BadRequest;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts a packed request to the user's type: the parameters of the path are fields of the input, beside those of the query or of the JSON body. */
final class TypedInput implements RouteInput {
    private final boolean readsQuery;
    private final QueryInput query;
    private final JsonInput json;

    /** The parameters of the path for which the input has a field. The others only choose the route. */
    private final List<String> names;

    /** Empty for a map. */
    private final Set<String> declaredFields;

    private TypedInput(RouteKey key, Class<?> type) {
        this.readsQuery = key.readsQuery();
        this.query = new QueryInput(type);
        this.json = new JsonInput(type);
        JsonShape shape = JsonShape.ofInput(type);
        JsonShape.Node root = Objects.requireNonNull(shape.types().get(shape.root()));
        this.declaredFields = switch (root.kind()) {
            case OBJECT -> root.parts().keySet();
            case ANY ->
                type == Object.class ? Set.of() : MissingFields.fields(type).keySet();
            case MAP, SCALAR, ENUM, LIST -> Set.of();
        };
        boolean takesAll = type == Object.class || root.kind() == JsonShape.Kind.MAP;
        this.names = key.template().names().stream()
                .filter(name -> takesAll || declaredFields.contains(name))
                .toList();
    }

    private WebRequest unpack(byte[] packed) {
        WebRequest request = PackedRequest.unpack(packed);
        if (request.pathParameters().size() == names.size()) return request;
        return request.withPathParameters(
                names.stream().collect(Collectors.toMap(name -> name, request::pathParameter)));
    }

    static RouteInput of(RouteKey key, Class<?> type) {
        if (type == Media.class) return packed -> PackedRequest.unpack(packed).media();
        if (type == Form.class) return packed -> PackedRequest.unpack(packed).form();
        return new TypedInput(key, type);
    }

    @Override
    public Object read(byte[] packed) {
        WebRequest request = unpack(packed);
        byte[] rawQuery = request.rawQuery().getBytes(ISO_8859_1);
        if (readsQuery) {
            RouteKey.refuseUnreadBody(request);
            return query.read(rawQuery, request.pathParameters());
        }
        byte[] body = PathFields.addedToBody(request);
        Object input = json.read(body);
        if (rawQuery.length > 0) UnreadQuery.check(rawQuery, body, declaredFields);
        return input;
    }

    @Override
    public Optional<BadRequest> missing(NullPointerException thrown, byte[] packed) {
        WebRequest request = unpack(packed);
        if (readsQuery) return query.missing(thrown, request.rawQuery().getBytes(ISO_8859_1), request.pathParameters());
        return json.missing(thrown, PathFields.addedToBody(request));
    }
}

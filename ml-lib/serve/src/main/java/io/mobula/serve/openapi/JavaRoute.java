package io.mobula.serve.openapi;

import io.mobula.run.exec.JsonShape;
import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.WebRequest;
import io.mobula.serve.WebResponse;
import io.mobula.serve.http.RouteKey;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A route with its Java types.
 *
 * @param result the type of one result, or of one element of a stream; {@code Object} if it is not known
 */
public record JavaRoute(RouteKey key, boolean streamed, Class<?> input, Type result) {
    private static final Map<String, Object> ANY_BODY = Map.of("*/*", Map.of());

    RouteSchema schema(JsonSchemas schemas) {
        var parameters = new TreeMap<String, Object>();
        List<String> required = List.of();
        Map<String, Object> body = Map.of();
        if (input == WebRequest.class || input == Media.class) {
            body = ANY_BODY;
        } else if (input == Form.class) {
            Map<String, String> fields = Map.of("type", "object");
            body = JsonSchemas.map("multipart/form-data", fields, "application/x-www-form-urlencoded", fields);
        } else {
            JsonShape shape = JsonShape.ofInput(input);
            JsonShape.Node type = JsonSchemas.node(shape, shape.root());
            List<String> ofPath = key.template().names();
            boolean isSplit = type.kind() == JsonShape.Kind.OBJECT && (key.readsQuery() || !ofPath.isEmpty());
            if (isSplit) {
                type.parts().forEach((name, part) -> {
                    if (key.readsQuery() || ofPath.contains(name)) parameters.put(name, schemas.of(shape, part));
                });
                required = JsonSchemas.required(type);
            }
            if (!key.readsQuery()
                    && !(isSplit && ofPath.containsAll(type.parts().keySet())))
                body = Map.of(
                        OpenApiDocument.JSON,
                        isSplit ? schemas.object(shape, shape.root(), ofPath) : schemas.of(shape, shape.root()));
        }
        return new RouteSchema(Optional.empty(), parameters, required, body, result(schemas));
    }

    private Map<String, Object> result(JsonSchemas schemas) {
        if (result == WebResponse.class || result == Object.class) return Map.of();
        if (result == Media.class) return ANY_BODY;
        JsonShape shape = JsonShape.ofInput(result);
        return Map.of(OpenApiDocument.JSON, schemas.of(shape, shape.root()));
    }
}

package io.mobula.serve.replica;

import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.infer.BadRequest;
import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Adds the parameters of a request's path to the fields of its JSON body. */
final class PathFields {
    static final JsonFactory FACTORY = new JsonFactory();

    private PathFields() {}

    /** The parameters go to the end of the object, so that errors name the places that the client knows. A body that is no object is returned unchanged, and its reader refuses it. */
    static byte[] addedToBody(Map<String, String> parameters, RouteRequest request) {
        byte[] body = request.body();
        if (body.length == 0) return Json.write(parameters);
        WrongMediaType.requireJson(request.contentType());
        if (parameters.isEmpty()) return body;
        Map<String, String> added = new TreeMap<>(parameters);
        boolean hasFields = false;
        long end;
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), body)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) return body;
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                hasFields = true;
                boolean isScalar = parser.nextToken().isScalarValue();
                String ofPath = added.remove(name);
                if (ofPath != null && !(isScalar && ofPath.equals(parser.getString()))) throw differs(name);
                parser.skipChildren();
            }
            end = parser.currentTokenLocation().getByteOffset();
        } catch (JacksonException malformed) {
            return body;
        }
        if (end < 0) throw new BadRequest("The body must be JSON in UTF-8");
        if (added.isEmpty()) return body;
        byte[] fields = Json.write(added);
        var whole = new ByteArrayOutputStream(body.length + fields.length);
        whole.write(body, 0, (int) end);
        if (hasFields) whole.write(',');
        whole.write(fields, 1, fields.length - 2);
        whole.write(body, (int) end, body.length - (int) end);
        return whole.toByteArray();
    }

    static BadRequest differs(String name) {
        return new BadRequest("The path gives \"" + name + "\" a value, and the request gives it another one");
    }
}

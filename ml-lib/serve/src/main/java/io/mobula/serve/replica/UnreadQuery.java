package io.mobula.serve.replica;

import io.mobula.serve.infer.BadRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/** Refuses a query that tries to set a field of an input which comes from the body, as {@code ?dry=true} does. */
final class UnreadQuery {
    private UnreadQuery() {}

    /** @param body well-formed JSON */
    static void check(byte[] query, byte[] body, Set<String> declaredFields) {
        Map<String, List<String>> unmatched = QueryInput.valuesByName(query);
        try (JsonParser parser = PathFields.FACTORY.createParser(ObjectReadContext.empty(), body)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) return;
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                parser.nextToken();
                List<String> ofQuery = unmatched.remove(name);
                if (ofQuery == null) parser.skipChildren();
                else if (!hasValues(parser, ofQuery)) throw refusal(name);
            }
        }
        for (String name : unmatched.keySet()) if (declaredFields.contains(name)) throw refusal(name);
    }

    private static boolean hasValues(JsonParser parser, List<String> wanted) {
        if (parser.currentToken().isScalarValue()) return wanted.equals(List.of(parser.getString()));
        var elements = new ArrayList<String>();
        while (parser.nextToken().isScalarValue()) elements.add(parser.getString());
        return parser.currentToken() == JsonToken.END_ARRAY && wanted.equals(elements);
    }

    private static BadRequest refusal(String name) {
        return new BadRequest("This route does not read the query. Send \"" + name + "\" only in the body");
    }
}

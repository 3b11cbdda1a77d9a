package io.mobula.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/** Joins the fields of inputs in JSON. It copies their text, so that numbers keep their digits. */
final class InputFields {
    private InputFields() {}

    /** Adds each field that {@code given} lacks, and that all others have with one value. */
    static String complete(String given, List<String> others) {
        Optional<Map<String, String>> own = fieldsOf(given);
        if (own.isEmpty() || others.isEmpty()) return given;
        Map<String, String> added = fieldsOf(others.getFirst()).orElseGet(LinkedHashMap::new);
        for (String other : others)
            added.entrySet().retainAll(fieldsOf(other).orElse(Map.of()).entrySet());
        added.keySet().removeAll(own.get().keySet());
        if (added.isEmpty()) return given;
        added.putAll(own.get());
        return added.entrySet().stream()
                .map(field -> JsonMapper.shared().writeValueAsString(field.getKey()) + ":" + field.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** Empty unless the text is one object with different keys. The check of the input then says what is wrong. */
    private static Optional<Map<String, String>> fieldsOf(String json) {
        var fields = new LinkedHashMap<String, String>();
        try (JsonParser parser = JsonMapper.shared().createParser(json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) return Optional.empty();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                var _ = parser.nextToken();
                int start = (int) parser.currentTokenLocation().getCharOffset();
                parser.skipChildren().finishToken();
                String value =
                        json.substring(start, (int) parser.currentLocation().getCharOffset());
                if (fields.put(name, value) != null) return Optional.empty();
            }
            return parser.nextToken() == null ? Optional.of(fields) : Optional.empty();
        } catch (JacksonException invalid) {
            return Optional.empty();
        }
    }
}

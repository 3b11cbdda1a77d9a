package io.mobula.run.view;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** JSON that a person has typed. */
public final class JsonText {
    private JsonText() {}

    /** Returns the text if it is valid JSON. Half of a surrogate pair comes back as an escape, because UTF-8 would lose it. */
    public static String check(String what, String json) {
        try {
            JsonMapper.shared().readValue(json, Object.class);
            return escaped(json);
        } catch (JacksonException malformed) {
            throw new IllegalArgumentException(
                    "The " + what + " is not JSON. Write, for example: true, 5, '\"text\"' or '{\"by\": \"ops\"}'",
                    malformed);
        }
    }

    private static String escaped(String json) {
        var text = new StringBuilder(json.length());
        json.codePoints().forEach(code -> {
            if (Character.getType(code) == Character.SURROGATE)
                text.append("\\u").append(Integer.toHexString(code));
            else text.appendCodePoint(code);
        });
        return text.toString();
    }
}

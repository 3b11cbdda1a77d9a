package io.mobula.serve.infer;

import io.mobula.json.JsonErrors;
import tools.jackson.core.JacksonException;

/**
 * Describes errors in JSON for the client that sent it, with their position.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class JsonPlace {
    private JsonPlace() {}

    /** Returns a message such as {@code Malformed JSON at line 3, column 7: Unexpected character …}. */
    public static String of(JacksonException malformed) {
        return JsonErrors.ofMalformed(malformed);
    }

    /** Returns the first line of Jackson's message, without the Java packages and parser options in it. */
    public static String words(JacksonException said) {
        return JsonErrors.words(said);
    }

    /** Returns the position, such as {@code " at line 3, column 7"}; empty if unknown. */
    public static String at(JacksonException malformed) {
        return JsonErrors.at(malformed);
    }
}

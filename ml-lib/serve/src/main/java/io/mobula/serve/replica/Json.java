package io.mobula.serve.replica;

import io.mobula.api.spi.ThisProgram;
import io.mobula.json.Jackson2Annotations;
import io.mobula.json.JsonErrors;
import io.mobula.json.JsonRules;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/** The JSON of routes. */
public final class Json {
    static final JsonRules RULES = JsonRules.ofRoutes();

    static {
        ThisProgram.resetAtEachEnd(RULES.mapper()::clearCaches);
    }

    /** A result that is already JSON. {@link #write} returns its bytes. */
    @SuppressWarnings("ArrayRecordComponent") // bytes are handed over, never compared
    public record Written(byte[] bytes) {}

    private Json() {}

    /** See {@link Jackson2Annotations}. */
    public static void checkAnnotations(Type input, Type result) {
        Jackson2Annotations.checkInput(RULES, input);
        Jackson2Annotations.checkOutput(RULES, result);
    }

    /**
     * Writes a value as JSON.
     *
     * <p>Failure: {@code IllegalStateException} if JSON cannot represent the value; the message names the field.
     */
    public static byte[] write(@Nullable Object value) {
        if (value instanceof Written(byte[] bytes)) return bytes;
        try {
            return RULES.write(value);
        } catch (JacksonException e) {
            String field = JsonErrors.path(e);
            throw new IllegalStateException(
                    (field.isEmpty() ? "The answer" : "Field \"" + field + "\" of the answer")
                            + " cannot be written as JSON: " + JsonErrors.words(e),
                    e.getCause());
        }
    }
}

package io.mobula.data.value;

import io.mobula.data.TableException;
import org.jspecify.annotations.Nullable;

/** A value that a type cannot hold. The code that knows the column turns it into the user's error. */
public final class Mismatch extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_SHOWN_CHARS = 60;

    /** @param message the cause without a capital letter, and then the remedy */
    public Mismatch(String message) {
        super(message, null, false, false);
    }

    static Mismatch of(@Nullable Object value, String problem) {
        String text = String.valueOf(value);
        if (text.length() > MAX_SHOWN_CHARS) text = text.substring(0, MAX_SHOWN_CHARS) + "…";
        if (value instanceof String) text = "'" + text + "'";
        else if (value != null && value.getClass().isArray())
            text = "of type " + value.getClass().getSimpleName();
        return new Mismatch("the value " + text + " " + problem);
    }

    /** @param target the Java side, such as {@code Flight.delay (int)} */
    public TableException reading(String column, String target) {
        return new TableException(
                TableException.Code.TABLE_BAD_VALUE,
                "Cannot read the column '" + column + "' as " + target + ": " + getMessage() + ".");
    }

    /** @param source the Java side, such as {@code Scored.price (BigDecimal)} */
    public TableException writing(String source, String column) {
        return new TableException(
                TableException.Code.TABLE_BAD_VALUE,
                "Cannot write " + source + " to the column '" + column + "': " + getMessage() + ".");
    }

    Mismatch inField(String name) {
        return new Mismatch("in its field " + name + ", " + getMessage());
    }
}

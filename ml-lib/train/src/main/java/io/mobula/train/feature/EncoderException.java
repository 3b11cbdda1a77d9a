package io.mobula.train.feature;

import io.mobula.api.error.CodedException;
import io.mobula.train.RestartAdvice;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An encoder cannot be fitted or read, or it refuses a row; the message names the column, the value and the remedy. */
public final class EncoderException extends CodedException implements RestartAdvice {
    private static final long serialVersionUID = 1L;

    /** The kind of failure. Each kind has its own remedy. */
    public enum Code {
        /** The row lacks a column of the encoder. */
        ENCODER_COLUMN_MISSING,
        /** A value is null or NaN, and its column has no rule for that. */
        ENCODER_VALUE_MISSING,
        /** A value has the wrong type, or is too large for a {@code float}. */
        ENCODER_BAD_VALUE,
        /** The encoder was fitted without this category, and the column has no rule for that. */
        ENCODER_UNKNOWN_CATEGORY,
        /** A column has no values, or too many categories. */
        ENCODER_CANNOT_FIT,
        /** The file is not an encoder, or a later release wrote it. */
        ENCODER_FILE_INVALID
    }

    private final Code code;

    EncoderException(Code code, String message) {
        this(code, message, null);
    }

    EncoderException(Code code, String message, @Nullable Throwable cause) {
        super(code.name(), message, Map.of(), cause);
        this.code = code;
    }

    public Code code() {
        return code;
    }

    @Override
    public String codeName() {
        return code.name();
    }

    @Override
    public boolean restartMayHelp() {
        return false;
    }
}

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
        /** A row lacks a column of the encoder. Remedy: Add it. A missing value is {@code null}. */
        ENCODER_COLUMN_MISSING,
        /**
         * A label is null or NaN, or a feature is and has no rule for that. Remedy: Supply the value, filter out the
         * row, or fit the encoder with the option that the message names.
         */
        ENCODER_VALUE_MISSING,
        /**
         * A value has the wrong type or is too large for a {@code float}, or two ids or times become the same
         * {@code float}. Remedy: Convert or correct it.
         */
        ENCODER_BAD_VALUE,
        /**
         * The encoder was fitted without this category, and the column has no rule for that. Remedy: Correct the value,
         * or fit with {@code unknownAsMissing()}.
         */
        ENCODER_UNKNOWN_CATEGORY,
        /**
         * A column has no values, infinite ones, or more than 10,000 categories. Remedy: Leave it out, filter its rows,
         * or set {@code mostFrequent(n)}.
         */
        ENCODER_CANNOT_FIT,
        /** {@code encoder.json} is damaged, or has an unknown format. Remedy: Save it again. */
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

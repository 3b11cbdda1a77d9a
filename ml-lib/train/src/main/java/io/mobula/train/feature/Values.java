package io.mobula.train.feature;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.log.ShortText;
import io.mobula.train.feature.EncoderException.Code;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads the values of tables, records and JSON as numbers or categories, so that all three encode alike. */
final class Values {
    private static final int MAX_QUOTED_CHARS = 80;

    private Values() {}

    /** Returns NaN for a missing value. */
    static double number(String column, @Nullable Object value) {
        double number = switch (value) {
            case null -> Double.NaN;
            case Number given -> given.doubleValue();
            case Boolean truth -> truth ? 1 : 0;
            case Optional<?> optional -> number(column, optional.orElse(null));
            default -> throw bad(column, value, "is not a number. Convert it, or use Features.categories");
        };
        if (Double.isInfinite(number)) throw bad(column, number, "is not finite. Correct it, or make it null");
        return number;
    }

    /** Returns a {@code String}, a {@code Long} or a {@code Boolean}, or null for a missing value. */
    static @Nullable Object category(String column, @Nullable Object value) {
        return switch (value) {
            case null -> null;
            case String _, Long _, Boolean _ -> value;
            case Integer _, Short _, Byte _ -> ((Number) value).longValue();
            case Number number -> Double.isNaN(number.doubleValue()) ? null : whole(column, number);
            case Enum<?> constant -> constant.name();
            case CharSequence _, Character _, LocalDate _, UUID _ -> value.toString();
            case Optional<?> optional -> category(column, optional.orElse(null));
            default -> throw bad(column, value, "cannot be a category. Convert it to text");
        };
    }

    private static Long whole(String column, Number number) {
        try {
            return new BigDecimal(number.toString()).longValueExact();
        } catch (ArithmeticException | NumberFormatException _) {
            throw bad(column, number, "is not a whole number of 64 bits. Convert it to text, or use Features.numbers");
        }
    }

    /** The text {@code "7"} among numbers is a mistake, and must not pass as an unknown category. */
    static void checkSameType(String column, Object category, Object other) {
        if (category.getClass() != other.getClass())
            throw bad(
                    column, category, "has another type than its categories, such as " + quote(other) + ". Convert it");
    }

    /** Orders categories of one type; text by its code points, as SQL and Python do. */
    static int compare(Object first, Object second) {
        return switch (first) {
            case Long number -> number.compareTo((Long) second);
            case Boolean truth -> truth.compareTo((Boolean) second);
            default ->
                Arrays.compare(
                        first.toString().codePoints().toArray(),
                        second.toString().codePoints().toArray());
        };
    }

    static EncoderException missing(String column, String options) {
        return new EncoderException(
                Code.ENCODER_VALUE_MISSING,
                "The column " + quote(column) + " has a missing value. Supply it, or fit the encoder with " + options);
    }

    private static EncoderException bad(String column, Object value, String problem) {
        return new EncoderException(Code.ENCODER_BAD_VALUE, describe(column, value) + ", which " + problem);
    }

    static String describe(String column, Object value) {
        return "The column " + quote(column) + " has the value " + quote(value);
    }

    static String quote(Object value) {
        String text = ShortText.of(value.toString(), MAX_QUOTED_CHARS);
        return value instanceof CharSequence ? '"' + PrintableText.of(text) + '"' : PrintableText.of(text);
    }
}

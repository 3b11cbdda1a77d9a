package io.mobula.json;

import io.mobula.api.spi.SecretMask;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;

/** Describes errors in JSON for its sender. The texts name the field that is wrong, and no Java classes or parser options. */
public final class JsonErrors {
    private static final int SHOWN_CHARACTERS = 40;

    /** Hints to programmers in Jackson's messages, such as {@code : enable `JsonReadFeature.…` to allow} or {@code , from `StreamReadConstraints.…`}. They are removed. */
    private static final Pattern HINTS = Pattern.compile(
            ", from `[^`]*`|: enable `.*| \\((?:set|enable|disable|to avoid|but could|start marker) .*");

    private JsonErrors() {}

    /** Returns a message such as {@code Malformed JSON at line 3, column 7: Unexpected character …}. */
    public static String ofMalformed(JacksonException malformed) {
        return "Malformed JSON" + at(malformed) + ": " + words(malformed);
    }

    /** Returns the first line of Jackson's message, without the Java packages and parser options in it. */
    public static String words(JacksonException said) {
        String line = said.getOriginalMessage().lines().findFirst().orElse("");
        return HINTS.matcher(line)
                .replaceAll("")
                .replaceAll("`(?:[a-zA-Z0-9_]+[.$])*([A-Za-z0-9_]+(?:\\[\\])*)`", "$1");
    }

    /** Returns the position, such as {@code " at line 3, column 7"}; empty if unknown. */
    public static String at(JacksonException malformed) {
        TokenStreamLocation place = malformed.getLocation();
        if (place == null || place.getLineNr() < 1) return "";
        return " at line " + place.getLineNr() + ", column " + place.getColumnNr();
    }

    /** Describes a wrong body of a request, such as {@code Field "age" at line 1, column 9 does not fit: …}. */
    public static String ofBody(JacksonException misfit) {
        String field = path(misfit);
        return describe(misfit, field.isEmpty() ? "The body" : "Field \"" + field + "\"", at(misfit));
    }

    /** Describes a wrong value within a sentence, such as {@code the field "age" does not fit: …}. */
    public static String ofValue(JacksonException misfit) {
        String field = path(misfit);
        return describe(misfit, field.isEmpty() ? "the value" : "the field \"" + field + "\"", "");
    }

    private static String describe(JacksonException misfit, String name, String position) {
        if (isAbsent(misfit)) return name + " is missing";
        String where = name + position;
        return switch (misfit) {
            case InputCoercionException number -> where + " is out of range: it must be " + range(number);
            case StreamReadException malformed -> ofMalformed(malformed);
            case UnrecognizedPropertyException unknown ->
                where + " is unknown: the input has " + unknown.getKnownPropertyIds();
            case ValueInstantiationException refused
            when refused.getCause() != null ->
                where + " is refused: " + refused.getCause().getMessage();
            case InvalidFormatException format ->
                where + " does not fit: it is " + shown(format.getValue()) + ", and must be " + kind(format);
            case MismatchedInputException mismatch -> where + " does not fit: it must be " + kind(mismatch);
            default -> where + " does not fit: " + words(misfit);
        };
    }

    /** Whether a required field is missing. In that case the parser has already left the object of the field; otherwise it is still at the field. */
    public static boolean isAbsent(JacksonException misfit) {
        if (!(misfit instanceof MismatchedInputException) || misfit instanceof InvalidFormatException) return false;
        if (misfit instanceof UnrecognizedPropertyException || !(misfit.processor() instanceof JsonParser json))
            return false;
        int depth = 0;
        for (TokenStreamContext at = json.streamReadContext(); at != null && !at.inRoot(); at = at.getParent()) {
            if (at.hasCurrentName() || at.inArray()) depth++;
        }
        return depth < misfit.getPath().size();
    }

    private static String kind(MismatchedInputException misfit) {
        Class<?> wanted = misfit.getTargetType();
        if (wanted == null) return "of another type";
        // For a wrong element of a primitive array, Jackson reports the type of the array.
        boolean isElement = wanted.isArray()
                && !misfit.getPath().isEmpty()
                && wanted.equals(classOf(misfit.getPath().getLast().from()));
        return kind(isElement ? wanted.getComponentType() : wanted);
    }

    private static @Nullable Class<?> classOf(@Nullable Object container) {
        return container == null ? null : container.getClass();
    }

    private static String kind(Class<?> wanted) {
        if (CharSequence.class.isAssignableFrom(wanted)) return "text";
        if (wanted == boolean.class || wanted == Boolean.class) return "true or false";
        if (wanted.isEnum()) return "one of " + Arrays.toString(wanted.getEnumConstants());
        if (wanted == byte[].class) return "text in Base64";
        if (wanted.isArray() || Collection.class.isAssignableFrom(wanted)) return "a list";
        if (wanted == LocalDate.class) return "a date such as 2026-03-01";
        if (wanted == LocalDateTime.class) return "a time without a zone, such as 2026-03-01T12:00:00";
        if (wanted == LocalTime.class) return "a time of day such as 12:00:00";
        if (wanted == Instant.class || wanted == OffsetDateTime.class || wanted == ZonedDateTime.class)
            return "a time such as 2026-03-01T12:00:00Z, or a number of seconds since 1970";
        if (wanted == Duration.class) return "a duration such as PT10M, or a number of seconds below 9.2e18";
        if (isWhole(wanted)) return "a whole number";
        if (wanted.isPrimitive() || Number.class.isAssignableFrom(wanted)) return "a number";
        if (wanted.isRecord() || Map.class.isAssignableFrom(wanted)) return "an object";
        return "a " + wanted.getSimpleName();
    }

    private static boolean isWhole(Class<?> type) {
        return List.of(
                        int.class,
                        Integer.class,
                        long.class,
                        Long.class,
                        short.class,
                        Short.class,
                        byte.class,
                        Byte.class,
                        BigInteger.class)
                .contains(type);
    }

    private static String range(InputCoercionException number) {
        Class<?> type = number.getTargetType();
        if (type == byte.class) return "from " + Byte.MIN_VALUE + " to " + Byte.MAX_VALUE;
        if (type == short.class) return "from " + Short.MIN_VALUE + " to " + Short.MAX_VALUE;
        if (type == int.class) return "from " + Integer.MIN_VALUE + " to " + Integer.MAX_VALUE;
        if (type == long.class) return "from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE;
        if (type == float.class) return "from " + -Float.MAX_VALUE + " to " + Float.MAX_VALUE;
        if (type == double.class) return "from " + -Double.MAX_VALUE + " to " + Double.MAX_VALUE;
        return kind(type);
    }

    private static String shown(@Nullable Object value) {
        // Masks before it cuts, so that no part of a secret is left.
        String text = SecretMask.ofProcess().apply(String.valueOf(value));
        String part = text.length() <= SHOWN_CHARACTERS ? text : text.substring(0, SHOWN_CHARACTERS) + "…";
        return value instanceof CharSequence ? "\"" + part + "\"" : part;
    }

    /** The path of the field that has failed, such as {@code orders[2].price}. */
    public static String path(JacksonException failure) {
        var path = new StringBuilder();
        for (JacksonException.Reference reference : failure.getPath()) {
            if (reference.getPropertyName() != null) {
                if (!path.isEmpty()) path.append('.');
                path.append(reference.getPropertyName());
            } else {
                path.append('[').append(reference.getIndex()).append(']');
            }
        }
        return path.toString();
    }
}

package io.mobula.run.progress;

import io.mobula.api.resource.Resources;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.SecretMask;
import io.mobula.run.log.ShortText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InaccessibleObjectException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Converts the user's values to a {@code Long}, a finite {@code Double} or a short {@code String}. */
public final class PlainValues {
    /** Further metrics of a report are not recorded. */
    public static final int MOST_METRICS = 32;

    private static final int MOST_PARAMETERS = 64;
    private static final int MOST_VALUE_CHARS = 200;
    private static final int MOST_MESSAGE_CHARS = 2_000;
    private static final int MOST_STACK_CHARS = 8_000;

    private PlainValues() {}

    /** The components of a configuration, by the names of {@link RecordFields}. */
    public static Map<String, Object> parameters(Object config) {
        Map<String, Object> plain = new LinkedHashMap<>();
        fields(config).forEach((name, value) -> {
            if (plain.size() < MOST_PARAMETERS) plain.put(name, of(value));
        });
        return plain;
    }

    /** The numbers, texts, booleans and enums of a report. Other components, such as arrays, are left out. */
    public static Map<String, Object> metrics(Object report) {
        Map<String, Object> plain = new LinkedHashMap<>();
        fields(report).forEach((name, value) -> {
            boolean simple = value instanceof Number
                    || value instanceof String
                    || value instanceof Boolean
                    || value instanceof Enum;
            if (simple && plain.size() < MOST_METRICS) plain.put(name, of(value));
        });
        return plain;
    }

    private static Map<String, Object> fields(Object value) {
        try {
            return RecordFields.of(value);
        } catch (InaccessibleObjectException closedModule) {
            return Map.of();
        }
    }

    private static Object of(Object value) {
        return switch (value) {
            case Long _, Integer _, Short _, Byte _ -> ((Number) value).longValue();
            // Widening would turn 0.1f into 0.10000000149011612.
            case Float number when Float.isFinite(number) -> Double.valueOf(number.toString());
            case Number number when Double.isFinite(number.doubleValue()) -> number.doubleValue();
            default -> text(value);
        };
    }

    private static String text(Object value) {
        try {
            return shorten(String.valueOf(value.toString()), MOST_VALUE_CHARS);
        } catch (RuntimeException failure) {
            return "(" + failure.getClass().getName() + ")";
        }
    }

    /** For example {@code cpu=0.5, gpu=1}. */
    public static String resources(Resources resources) {
        String amounts = resources.withoutSelectors().amounts().entrySet().stream()
                .map(need -> need.getKey() + "="
                        + BigDecimal.valueOf(need.getValue())
                                .stripTrailingZeros()
                                .toPlainString())
                .collect(Collectors.joining(", "));
        String nodes = resources.selectors().isEmpty() ? "" : " where " + String.join(", ", resources.selectors());
        return message((amounts.isEmpty() ? "no resources" : amounts) + nodes);
    }

    public static String message(String text) {
        return shorten(text, MOST_MESSAGE_CHARS);
    }

    public static String stack(Throwable thrown) {
        var stack = new StringWriter();
        PrintableError.of(thrown).printStackTrace(new PrintWriter(stack));
        return shorten(stack.toString(), MOST_STACK_CHARS);
    }

    /** Secrets are masked first, because a cut could leave a part of one that the mask does not know. */
    private static String shorten(String given, int mostChars) {
        return ShortText.of(SecretMask.ofProcess().apply(given), mostChars);
    }
}

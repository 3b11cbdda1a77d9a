package io.mobula.run.exec;

import io.mobula.api.spi.ThisProgram;
import io.mobula.json.JsonBinder;
import io.mobula.json.JsonErrors;
import io.mobula.json.JsonRules;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts JSON text to the input of a workflow or the payload of a signal. It refuses what it would have to round or
 * guess. It needs the workflow's classes; {@link JsonShape} checks the same without them.
 */
public final class JsonInput {
    /** The name of the type of any JSON value whose decimals keep all their digits. */
    private static final String EXACT = "json";

    private static final int MOST_PROBLEM_CHARS = 300;
    private static final int MOST_EXAMPLE_DEPTH = 5;

    private static final Map<Class<?>, Object> EXAMPLES = Map.of(
            boolean.class,
            false,
            Boolean.class,
            false,
            double.class,
            0.0,
            Double.class,
            0.0,
            LocalDate.class,
            "2026-01-31",
            Instant.class,
            "2026-01-31T12:00:00Z",
            Duration.class,
            "PT10M");

    private static final JsonRules RULES = JsonRules.ofRuns();
    static final JsonMapper MAPPER = RULES.mapper();

    static {
        ThisProgram.resetAtEachEnd(MAPPER::clearCaches);
    }

    private final JavaType type;

    private final boolean keepsDecimals;

    private JsonInput(JavaType type, boolean keepsDecimals) {
        this.type = type;
        this.keepsDecimals = keepsDecimals;
    }

    public static JsonInput of(Type type) {
        return new JsonInput(MAPPER.constructType(type), false);
    }

    /** @param name a result of {@link #typeName} */
    public static JsonInput of(String name, ClassLoader classes) {
        if (name.equals(EXACT)) return of(Object.class).keepingDecimals();
        return new JsonInput(MAPPER.getTypeFactory().withClassLoader(classes).constructFromCanonical(name), false);
    }

    /** See {@link KeepsDecimals}. */
    public JsonInput keepingDecimals() {
        return new JsonInput(type, true);
    }

    /** Whether two valid JSON texts are the same input. Numbers count by their values, and null equals {@code {}}. */
    public static boolean areSame(String json, String other) {
        JsonNode left = MAPPER.readTree(json);
        JsonNode right = MAPPER.readTree(other);
        return (isNothing(left) && isNothing(right))
                || left.equals(
                        (a, b) -> a.isNumber() && b.isNumber()
                                ? a.decimalValue().compareTo(b.decimalValue())
                                : a.equals(b) ? 0 : 1,
                        right);
    }

    static boolean isNothing(JsonNode input) {
        return input.isNull() || (input.isObject() && input.isEmpty());
    }

    /** The name of the type with its arguments, such as {@code java.util.List<java.lang.Long>}. */
    public String typeName() {
        return keepsDecimals && type.isJavaLangObject() ? EXACT : type.toCanonical();
    }

    /** Throws {@link IllegalArgumentException} if the text does not describe a value of the type. */
    public @Nullable Object convert(String json) {
        boolean isAbsent = json.strip().equals("null");
        if (type.hasRawClass(Void.class)) {
            if (json.matches("\\s*(null|\\{\\s*})\\s*")) return null;
            throw new IllegalArgumentException("The workflow takes no input. Start a new run without one");
        }
        if (isAbsent && !type.isJavaLangObject()) throw misfit("it is missing");
        return read(json, this::misfit);
    }

    /** Converts the value of a field of this type, which may be null. */
    public @Nullable Object convertField(String json, String name) {
        return read(
                json,
                problem -> new IllegalArgumentException(
                        name + " is not of type " + type.getRawClass().getSimpleName() + ": " + shortened(problem)));
    }

    /** @param misfit makes the exception from a description of the problem */
    public @Nullable Object read(String json, Function<String, IllegalArgumentException> misfit) {
        try {
            JsonBinder binder = RULES.binder(type);
            return (keepsDecimals ? binder.keepingDecimals() : binder).read(json);
        } catch (JacksonException refused) {
            throw misfit.apply(shortened(JsonErrors.ofValue(refused)));
        }
    }

    private IllegalArgumentException misfit(String problem) {
        return new IllegalArgumentException("The input is not of type %s: %s. Start a new run with an input like %s"
                .formatted(type.getRawClass().getSimpleName(), shortened(problem), example()));
    }

    private static String shortened(String problem) {
        return problem.substring(0, Math.min(problem.length(), MOST_PROBLEM_CHARS));
    }

    /** JSON text with the fields of the type. */
    public String example() {
        return MAPPER.writeValueAsString(example(type, MOST_EXAMPLE_DEPTH));
    }

    private static @Nullable Object example(JavaType type, int depth) {
        Class<?> raw = type.getRawClass();
        if (depth == 0 || raw == Void.class || type.isReferenceType()) return null;
        if (EXAMPLES.containsKey(raw)) return EXAMPLES.get(raw);
        if (raw.isPrimitive() || Number.class.isAssignableFrom(raw)) return 0;
        if (raw.isEnum()) return raw.getEnumConstants().length == 0 ? null : raw.getEnumConstants()[0];
        if (type.isArrayType() || type.isCollectionLikeType())
            return Collections.singletonList(example(type.getContentType(), depth - 1));
        if (!raw.isRecord()) return type.isMapLikeType() || !raw.getName().startsWith("java.") ? Map.of() : "";
        var fields = new LinkedHashMap<String, @Nullable Object>();
        try {
            // Annotations may rename the components of the record.
            if (MAPPER._deserializationContext().findRootValueDeserializer(type) instanceof BeanDeserializer bean)
                bean.properties()
                        .forEachRemaining(field -> fields.put(field.getName(), example(field.getType(), depth - 1)));
        } catch (JacksonException unusable) {
            // The run reports it, if it ever gets JSON.
        }
        return fields;
    }
}

package io.mobula.run.exec;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/** Converts JSON text to the input of a workflow. It needs the workflow's classes, so only its own program uses it. */
public final class JsonInput {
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

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(
                    DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .build();

    private final JavaType type;

    private JsonInput(JavaType type) {
        this.type = type;
    }

    public static JsonInput of(Type type) {
        return new JsonInput(MAPPER.constructType(type));
    }

    /** @param name a result of {@link #typeName} */
    public static JsonInput of(String name, ClassLoader classes) {
        return new JsonInput(MAPPER.getTypeFactory().withClassLoader(classes).constructFromCanonical(name));
    }

    /** The name of the type with its arguments, such as {@code java.util.List<java.lang.Long>}. */
    public String typeName() {
        return type.toCanonical();
    }

    /** Throws {@link IllegalArgumentException} if the text does not describe a value of the type. */
    public @Nullable Object convert(String json) {
        boolean isAbsent = json.strip().equals("null");
        if (type.hasRawClass(Void.class)) {
            if (isAbsent) return null;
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

    private @Nullable Object read(String json, Function<String, IllegalArgumentException> misfit) {
        try {
            return MAPPER.readValue(json, type);
        } catch (UnrecognizedPropertyException unknown) {
            throw misfit.apply("it has the unknown field " + place(unknown));
        } catch (JacksonException refused) {
            // Jackson's advice about its own settings is of no use to the sender.
            String problem = refused.getOriginalMessage()
                    .replaceFirst("(?s)(; `|: Failed to | \\((set|but|index|token|although) |\n).*", "");
            problem = problem.replace("Missing creator property", "Missing field");
            throw misfit.apply((refused.getPath().isEmpty() ? "" : "at " + place(refused) + ": ") + problem);
        }
    }

    private static String place(JacksonException failure) {
        return failure.getPath().stream()
                .map(part ->
                        part.getPropertyName() == null ? "[" + part.getIndex() + "]" : "." + part.getPropertyName())
                .collect(Collectors.joining())
                .replaceFirst("^\\.", "");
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
        for (RecordComponent field : raw.getRecordComponents()) {
            JavaType fieldType = MAPPER.getTypeFactory().resolveMemberType(field.getGenericType(), type.getBindings());
            fields.put(field.getName(), example(fieldType, depth - 1));
        }
        return fields;
    }
}

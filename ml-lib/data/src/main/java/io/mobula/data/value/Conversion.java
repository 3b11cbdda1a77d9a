package io.mobula.data.value;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts values to one Java type. It never rounds, cuts or parses numbers; it throws {@link Mismatch} instead. */
public final class Conversion {
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private static final ClassValue<Conversion> TO_CLASS = new ClassValue<>() {
        @Override
        protected Conversion computeValue(Class<?> type) {
            return new Conversion(type, type.isArray() ? List.of(to(type.componentType())) : List.of());
        }
    };

    private final Class<?> type;
    private final Class<?> boxed;

    /** The conversions of the elements of an array or list, or of the keys and values of a map. */
    private final List<Conversion> parts;

    private final Map<String, Object> constants = new LinkedHashMap<>();

    private Conversion(Class<?> type, List<Conversion> parts) {
        this.type = type;
        this.boxed = MethodType.methodType(type).wrap().returnType();
        this.parts = parts;
        if (type.isEnum()) for (Object each : type.getEnumConstants()) constants.put(((Enum<?>) each).name(), each);
    }

    /** @throws IllegalArgumentException for a type variable or a wildcard, whose values could not be checked */
    public static Conversion to(Type type) {
        if (type instanceof Class<?> plain) return TO_CLASS.get(plain);
        if (type instanceof ParameterizedType generic
                && (generic.getRawType() == List.class || generic.getRawType() == Map.class))
            return new Conversion(
                    (Class<?>) generic.getRawType(),
                    Arrays.stream(generic.getActualTypeArguments())
                            .map(Conversion::to)
                            .toList());
        throw new IllegalArgumentException("A column cannot have the type " + type.getTypeName()
                + ". Of the generic types, it can be a List or a Map of a class, such as List<String>");
    }

    public @Nullable Object apply(@Nullable Object value) {
        if (value != null) return present(value);
        if (!type.isPrimitive()) return null;
        throw new Mismatch("a value is null, which " + type + " cannot hold. Use " + boxed.getSimpleName()
                + ", or remove the nulls first, in SQL with IS NOT NULL or coalesce");
    }

    /** Converts a column: an array of primitives or of objects. The result may be the same array. */
    public Object applyToAll(Object column) {
        Object same = type.isPrimitive() ? Numbers.convertAll(column, type) : null;
        if (same != null) return same;
        int count = Array.getLength(column);
        Object converted = Array.newInstance(type, count);
        for (int i = 0; i < count; i++) AnyArray.set(converted, i, apply(AnyArray.get(column, i)));
        return converted;
    }

    private Object present(Object value) {
        if (boxed.isInstance(value) && (parts.isEmpty() || type.isArray())) return value;
        return switch (value) {
            case Number number when Numbers.TYPES.contains(boxed) -> Numbers.convert(number, boxed);
            case String name when type.isEnum() -> constant(name);
            case String text when boxed == Character.class && text.length() == 1 -> text.charAt(0);
            case String text when type == UUID.class && UUID_TEXT.matcher(text).matches() -> UUID.fromString(text);
            case Enum<?> constant when type == String.class -> constant.name();
            case Character _, UUID _ when type == String.class -> value.toString();
            case List<?> list when type.isArray() -> parts.getFirst().applyToAll(AnyArray.of(list));
            case List<?> list when type == List.class -> list(list);
            case Map<?, ?> map when type == Map.class -> map(map);
            case Fields fields when type.isRecord() -> RecordShape.of(type).from(fields);
            default -> throw otherKind(value);
        };
    }

    private Object constant(String name) {
        Object constant = constants.get(name);
        if (constant != null) return constant;
        throw Mismatch.of(
                name,
                "is none of the constants " + constants.keySet() + ". Add it to " + type.getSimpleName()
                        + ", or use String");
    }

    private List<?> list(List<?> values) {
        List<@Nullable Object> converted = new ArrayList<>(values.size());
        for (Object value : values) converted.add(parts.getFirst().apply(value));
        return Collections.unmodifiableList(converted);
    }

    private Map<?, ?> map(Map<?, ?> values) {
        Map<@Nullable Object, @Nullable Object> converted = new LinkedHashMap<>();
        values.forEach((key, value) ->
                converted.put(parts.getFirst().apply(key), parts.getLast().apply(value)));
        return Collections.unmodifiableMap(converted);
    }

    private Mismatch otherKind(Object value) {
        String kind = switch (value) {
            case Fields _ -> "record";
            case List<?> _ -> "List";
            case Map<?, ?> _ -> "Map";
            default -> value.getClass().getSimpleName();
        };
        boolean zone = (value instanceof Instant && type == LocalDateTime.class)
                || (value instanceof LocalDateTime && type == Instant.class);
        return Mismatch.of(
                value,
                "has the type " + kind + ", not " + type.getSimpleName() + ". Use " + kind
                        + ", or convert it first, in SQL with " + (zone ? "AT TIME ZONE" : "CAST"));
    }

    /** The name of a box's primitive type, or of another class. */
    static String name(Class<?> type) {
        return MethodType.methodType(type).unwrap().returnType().getSimpleName();
    }

    /** The position of a name, or -1. As in SQL, upper and lower case are the same. */
    public static int indexOf(List<String> names, String name) {
        int exact = names.indexOf(name);
        if (exact >= 0) return exact;
        for (int i = 0; i < names.size(); i++) if (names.get(i).equalsIgnoreCase(name)) return i;
        return -1;
    }
}

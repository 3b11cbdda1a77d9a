package io.mobula.serve.replica;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Finds out whether a {@link NullPointerException} in user code was caused by fields that are missing in the request.
 *
 * <p>Missing fields are not rejected earlier, because a field of a reference type may be optional: only the code that uses it can tell.
 */
final class MissingFields {
    /** The largest request body that is searched for missing fields. The exception for a larger body stays unchanged. */
    private static final int MOST_BYTES = 1 << 20;

    private static final Pattern UNNAMED = Pattern.compile("<(local|parameter)\\d+>");

    private static final int MAX_SHOWN_NAMES = 10;

    /** @param others names in the same object that are not fields of its class; one may be this field, misspelt */
    private record Absent(String path, String name, boolean isNull, List<String> others) {
        String words() {
            if (isNull) return "\"" + path + "\" is null";
            return "\"" + path + "\" is missing" + (others.isEmpty() ? "" : " (the request has " + others + ")");
        }
    }

    private MissingFields() {}

    /** An explanation such as {@code Field "area" is missing}; empty if the exception has another cause. */
    static Optional<String> explaining(NullPointerException thrown, Class<?> type, byte[] body) {
        List<Absent> blamed = blamed(thrown.getMessage(), absent(type, body));
        if (blamed.isEmpty()) return Optional.empty();
        return Optional.of("Field " + blamed.stream().map(Absent::words).collect(Collectors.joining(", field ")));
    }

    /** An explanation if the field is missing beside unknown ones. Jackson stops at the missing field and does not name them. */
    static Optional<String> misspelt(String path, Class<?> type, byte[] body) {
        return absent(type, body).stream()
                .filter(field -> field.path().equals(path) && !field.others().isEmpty())
                .findFirst()
                .map(field -> "Field " + field.words());
    }

    private static List<Absent> absent(Class<?> type, byte[] body) {
        if (body.length > MOST_BYTES) return List.of();
        var absent = new ArrayList<Absent>();
        try {
            collect(type, Json.RULES.mapper().readTree(body), "", absent);
            return absent;
        } catch (JacksonException e) {
            return List.of();
        }
    }

    /** The missing fields that the exception's message mentions. All of them if the code was compiled without variable names, because then the JVM cannot name what was null. */
    private static List<Absent> blamed(@Nullable String message, List<Absent> absent) {
        if (message == null) return absent;
        List<Absent> named = absent.stream()
                .filter(a -> Pattern.compile("\\b" + Pattern.quote(a.name()) + "\\b")
                        .matcher(message)
                        .find())
                .toList();
        return named.isEmpty() && UNNAMED.matcher(message).find() ? absent : named;
    }

    private static void collect(Type type, @Nullable JsonNode node, String path, List<Absent> into) {
        Class<?> raw = raw(type);
        if (node == null || raw == null) return;
        if (node.isArray()) {
            Type element = elementType(type, raw);
            for (int i = 0; element != null && i < node.size(); i++)
                collect(element, node.get(i), path + "[" + i + "]", into);
        } else if (node.isObject() && !Map.class.isAssignableFrom(raw)) {
            Map<String, Type> fields = fields(raw);
            List<String> others = node.propertyNames().stream()
                    .filter(name -> !fields.containsKey(name))
                    .limit(MAX_SHOWN_NAMES)
                    .toList();
            fields.forEach((name, fieldType) -> {
                JsonNode value = node.get(name);
                String at = path.isEmpty() ? name : path + "." + name;
                if (value == null || value.isNull())
                    into.add(new Absent(at, name, value != null, value == null ? others : List.of()));
                else collect(fieldType, value, at, into);
            });
        }
    }

    /** The names of the fields that are lists or arrays. */
    static Set<String> lists(Class<?> type) {
        var names = new LinkedHashSet<String>();
        fields(type).forEach((name, fieldType) -> {
            Class<?> raw = raw(fieldType);
            if (raw != null && raw != byte[].class && elementType(fieldType, raw) != null) names.add(name);
        });
        return names;
    }

    private static @Nullable Class<?> raw(Type type) {
        if (type instanceof Class<?> plain) return plain;
        return type instanceof ParameterizedType generic ? (Class<?>) generic.getRawType() : null;
    }

    private static @Nullable Type elementType(Type type, Class<?> raw) {
        if (raw.isArray()) return raw.getComponentType();
        boolean isList = Collection.class.isAssignableFrom(raw) && type instanceof ParameterizedType;
        return isList ? ((ParameterizedType) type).getActualTypeArguments()[0] : null;
    }

    static Map<String, Type> fields(Class<?> type) {
        var fields = new LinkedHashMap<String, Type>();
        if (type.isRecord()) {
            for (RecordComponent component : type.getRecordComponents())
                fields.put(component.getName(), component.getGenericType());
        } else if (!type.getName().startsWith("java.")) {
            for (Field field : type.getDeclaredFields())
                if (!Modifier.isStatic(field.getModifiers())) fields.put(field.getName(), field.getGenericType());
        }
        return fields;
    }
}

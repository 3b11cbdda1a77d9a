package io.mobula.serve.openapi;

import io.mobula.run.exec.JsonShape;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Converts Java types to JSON Schema, and collects the classes among them as the named schemas of one document. */
final class JsonSchemas {
    private static final Set<String> PRIMITIVES =
            Set.of("boolean", "byte", "char", "short", "int", "long", "float", "double");

    private final Map<String, Object> named = new TreeMap<>();

    /** The name of each class in the document, by the key of its type. */
    private final Map<String, String> names = new HashMap<>();

    Map<String, Object> named() {
        return named;
    }

    /** @param key one of the shape's types */
    Map<String, Object> of(JsonShape shape, String key) {
        JsonShape.Node type = node(shape, key);
        return switch (type.kind()) {
            case ANY -> key.equals("[B") ? map("type", "string", "contentEncoding", "base64") : map();
            case SCALAR -> scalar(key.substring(key.lastIndexOf('.') + 1));
            case ENUM -> map("type", "string", "enum", type.names());
            case LIST -> map("type", "array", "items", of(shape, items(type)));
            case MAP -> map("type", "object", "additionalProperties", of(shape, items(type)));
            case OBJECT -> map("$ref", "#/components/schemas/" + name(shape, key));
        };
    }

    static JsonShape.Node node(JsonShape shape, String key) {
        return Objects.requireNonNull(shape.types().get(key));
    }

    private static String items(JsonShape.Node type) {
        return Objects.requireNonNull(type.parts().get("items"));
    }

    private String name(JsonShape shape, String key) {
        String known = names.get(key);
        if (known != null) return known;
        String simple = key.replaceAll("[^<>,]*[.$]", "")
                .replaceAll("[^A-Za-z0-9]+", "_")
                .replaceAll("(?<=.)_$", "");
        String name = simple;
        for (int n = 2; named.putIfAbsent(name, Map.of()) != null; n++) name = simple + n;
        names.put(key, name); // before its fields, which may refer to it
        named.put(name, object(shape, key, List.of()));
        return name;
    }

    /** The schema of a class without some of its fields. */
    Map<String, Object> object(JsonShape shape, String key, List<String> without) {
        var fields = new TreeMap<String, Object>();
        node(shape, key).parts().forEach((field, type) -> {
            if (without.contains(field)) return;
            fields.put(field, PRIMITIVES.contains(type) ? of(shape, type) : orNull(of(shape, type)));
        });
        Map<String, Object> schema = map("type", "object", "properties", fields);
        List<String> required =
                required(node(shape, key)).stream().filter(fields::containsKey).toList();
        if (!required.isEmpty()) schema.put("required", required);
        return schema;
    }

    /** A route's input may lack every field that can be null. */
    static List<String> required(JsonShape.Node object) {
        return object.names().stream()
                .filter(field -> PRIMITIVES.contains(object.parts().get(field)))
                .toList();
    }

    private static Map<String, Object> orNull(Map<String, Object> schema) {
        if (schema.isEmpty()) return schema;
        if (!(schema.get("type") instanceof String type) || schema.containsKey("enum"))
            return map("anyOf", List.of(schema, map("type", "null")));
        schema.put("type", List.of(type, "null"));
        return schema;
    }

    private static Map<String, Object> scalar(String name) {
        return switch (name) {
            case "boolean", "Boolean" -> map("type", "boolean");
            case "byte", "Byte", "short", "Short", "BigInteger" -> map("type", "integer");
            case "int", "Integer" -> map("type", "integer", "format", "int32");
            case "long", "Long" -> map("type", "integer", "format", "int64");
            case "float", "Float", "double", "Double", "BigDecimal", "Number" -> map("type", "number");
            case "LocalDate" -> map("type", "string", "format", "date");
            case "Instant", "OffsetDateTime" -> map("type", "string", "format", "date-time");
            case "UUID" -> map("type", "string", "format", "uuid");
            case "Month", "Year" -> map(); // a number or a text
            default -> map("type", "string");
        };
    }

    /** A map that keeps the order of its keys, which alternate with their values. */
    static Map<String, Object> map(Object... keysAndValues) {
        var map = new LinkedHashMap<String, Object>();
        for (int i = 0; i < keysAndValues.length; i += 2) map.put((String) keysAndValues[i], keysAndValues[i + 1]);
        return map;
    }
}

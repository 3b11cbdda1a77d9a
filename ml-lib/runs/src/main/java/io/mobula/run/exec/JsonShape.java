package io.mobula.run.exec;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.SecretMask;
import io.mobula.run.log.ShortText;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Describes a Java type by JDK types alone, and checks JSON against it as {@link JsonInput} would. The checks in a
 * constructor are not known here, so the run may still refuse a value.
 *
 * @param title says in messages what the value is, and {@code typeName} what it should be
 * @param root the key of the type itself among the types
 */
public record JsonShape(String title, String typeName, String example, String root, Map<String, Node> types)
        implements JsonCheck {
    private static final int MAX_SHOWN_CHARS = 60;
    private static final int MAX_SHOWN_NAMES = 20;

    public enum Kind {
        /** A type with its own way to read JSON. */
        ANY,
        /** A JDK type whose name is its key. */
        SCALAR,
        ENUM,
        LIST,
        MAP,
        OBJECT
    }

    /**
     * One type.
     *
     * @param names the constants of an enum, or the fields that an object needs
     * @param parts the keys of the types of the fields, or of {@link #KEYS} and {@link #ITEMS}
     */
    public record Node(Kind kind, List<String> names, Map<String, String> parts) {
        static final String KEYS = "keys";
        static final String ITEMS = "items";
    }

    public static JsonShape ofInput(Type type) {
        return JsonShapes.describe("The input", type);
    }

    public static JsonShape ofSignal(String name, Type type) {
        return JsonShapes.describe("The payload of signal " + name, type);
    }

    @Override
    public FormField form() {
        return new ShapeForm(types).of(root);
    }

    @Override
    public void check(String json) {
        JsonNode value;
        try {
            value = JsonInput.MAPPER.readTree(json);
        } catch (JacksonException malformed) {
            throw misfit("", "is not valid JSON: " + malformed.getOriginalMessage());
        }
        if (root.equals(Void.class.getName())) {
            if (!JsonInput.isNothing(value))
                throw new IllegalArgumentException("The workflow takes no input. Start it without one");
        } else if (value.isNull() && !root.equals(Object.class.getName())) {
            throw misfit("", "is missing");
        } else {
            check(value, root, "");
        }
    }

    private void check(JsonNode value, String key, String field) {
        Node type = Objects.requireNonNull(types.get(key));
        if (value.isNull() && type.kind != Kind.SCALAR) return;
        switch (type.kind) {
            case ANY -> {
                if (!key.equals(Object.class.getName())) return;
                var _ = JsonInput.of(Object.class)
                        .read(value.toString(), _ -> misfit(field, "has a number beyond the range of a double"));
            }
            case SCALAR -> {
                if (!JsonShapes.isScalar(key)) return;
                var _ = JsonInput.of(key, ClassLoader.getPlatformClassLoader())
                        .read(value.toString(), _ -> wrong(field, JsonShapes.words(key), value));
            }
            case ENUM -> {
                if (!value.isString() || !type.names.contains(value.asString()))
                    throw wrong(field, "one of " + shown(type.names), value);
            }
            case LIST -> {
                if (!value.isArray()) throw wrong(field, "a list", value);
                for (int i = 0; i < value.size(); i++)
                    check(value.get(i), Objects.requireNonNull(type.parts.get(Node.ITEMS)), field + "[" + i + "]");
            }
            case MAP, OBJECT -> {
                if (!value.isObject()) throw wrong(field, "an object", value);
                checkFields(value, type, field.isEmpty() ? "" : field + ".");
            }
        }
    }

    private void checkFields(JsonNode object, Node type, String prefix) {
        for (Map.Entry<String, JsonNode> given : object.properties()) {
            String name = given.getKey();
            if (type.kind == Kind.MAP)
                check(
                        JsonInput.MAPPER.stringNode(name),
                        Objects.requireNonNull(type.parts.get(Node.KEYS)),
                        prefix + name);
            String part = type.parts.get(type.kind == Kind.MAP ? Node.ITEMS : name);
            if (part == null)
                throw misfit(prefix + name, "is unknown; there are " + shown(List.copyOf(type.parts.keySet())));
            check(given.getValue(), part, prefix + name);
        }
        for (String name : type.names) if (!object.has(name)) throw misfit(prefix + name, "is missing");
    }

    private IllegalArgumentException wrong(String field, String wanted, JsonNode value) {
        return misfit(field, "must be " + wanted + ", but it is " + shown(value.toString()));
    }

    private IllegalArgumentException misfit(String field, String problem) {
        String subject = field.isEmpty() ? "it" : "the field \"" + shown(field) + "\"";
        return new IllegalArgumentException(PrintableText.of("%s is not of type %s: %s %s. Send a value like %s"
                .formatted(title, typeName, subject, problem, example)));
    }

    /** Masks before it cuts, so that no part of a secret is left. */
    private static String shown(String plain) {
        return ShortText.of(SecretMask.ofProcess().apply(plain), MAX_SHOWN_CHARS);
    }

    private static String shown(List<String> names) {
        return String.join(", ", names.stream().limit(MAX_SHOWN_NAMES).toList())
                + (names.size() > MAX_SHOWN_NAMES ? ", …" : "");
    }
}

package io.mobula.workflow.file.expression;

import io.mobula.yaml.Mistake;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The type of a value, as far as it is known before a run.
 *
 * @param fields the known fields
 * @param others the shape of the items of a list, or of the fields of an object that may have any
 */
public record Shape(Kind kind, Map<String, Shape> fields, Optional<Shape> others) {
    public enum Kind {
        ANY("any value"),
        TEXT("a text"),
        NUMBER("a number"),
        BOOLEAN("true or false"),
        TIME("a time"),
        LIST("a list"),
        OBJECT("an object"),
        /** Has only the fields of a command, and no text. */
        ENTRY_POINT("the result of an entry point");

        private final String words;

        Kind(String words) {
            this.words = words;
        }
    }

    public static final Shape ANY = of(Kind.ANY);
    public static final Shape TEXT = of(Kind.TEXT);
    public static final Shape NUMBER = of(Kind.NUMBER);
    public static final Shape BOOLEAN = of(Kind.BOOLEAN);
    public static final Shape TIME = of(Kind.TIME);
    public static final Shape ANSWER = text(Map.of("status", NUMBER, "headers", mapOf(TEXT)));
    public static final Shape ARTIFACT = object(Map.of("name", TEXT, "location", TEXT, "sha256", TEXT, "size", NUMBER));

    private static Shape of(Kind kind) {
        return new Shape(kind, Map.of(), Optional.empty());
    }

    private static Shape text(Map<String, Shape> fields) {
        return new Shape(Kind.TEXT, fields, Optional.empty());
    }

    public static Shape listOf(Shape items) {
        return new Shape(Kind.LIST, Map.of(), Optional.of(items));
    }

    public static Shape mapOf(Shape values) {
        return new Shape(Kind.OBJECT, Map.of(), Optional.of(values));
    }

    public static Shape object(Map<String, Shape> fields) {
        return new Shape(Kind.OBJECT, fields, Optional.empty());
    }

    /** The result of a command that writes these files. */
    public static Shape command(Collection<String> outputs) {
        var files = new TreeMap<String, Shape>();
        outputs.forEach(name -> files.put(name, TEXT));
        return text(Map.of("files", object(files)));
    }

    /** Whether the value is the result of an entry point, or a list of such results. */
    boolean lacksText() {
        return kind == Kind.ENTRY_POINT || others.filter(Shape::lacksText).isPresent();
    }

    /** This shape with one more field. */
    public Shape with(String field, Shape shape) {
        var all = new TreeMap<>(fields);
        all.put(field, shape);
        return new Shape(kind, all, others);
    }

    public static Shape ofLiteral(Object value) {
        return value instanceof Boolean ? BOOLEAN : value instanceof Number ? NUMBER : TEXT;
    }

    /** Whether a value of this shape may be of that kind. */
    public boolean mayBe(Kind wanted) {
        return kind == Kind.ANY || wanted == Kind.ANY || kind == wanted;
    }

    /** Throws {@link IllegalArgumentException} unless a value of this shape may be of that kind. */
    public void require(Kind wanted, String title) {
        if (mayBe(wanted)) return;
        String remedy = kind != Kind.TEXT
                ? ""
                : switch (wanted) {
                    case LIST -> ". Add .lines or .json to a reference";
                    case NUMBER -> ". Convert it with number(…)";
                    case BOOLEAN -> ". Write true or false, or a comparison within ${{ }}";
                    case ANY, TEXT, TIME, OBJECT, ENTRY_POINT -> "";
                };
        throw new IllegalArgumentException(title + " must be " + wanted.words + ", but it is " + kind.words + remedy);
    }

    /** The shape of a field or an item. Throws {@link IllegalArgumentException} if there can be none. */
    Shape part(Object key, String title) {
        if (kind == Kind.ANY) return ANY;
        if (!(key instanceof String name)) {
            require(Kind.LIST, title);
            return others.orElseThrow();
        }
        var known = new TreeMap<>(fields);
        if (kind == Kind.TEXT) known.putAll(Map.of("text", TEXT, "json", ANY, "lines", listOf(TEXT)));
        if (known.containsKey(name)) return known.get(name);
        if (kind == Kind.OBJECT && others.isPresent()) return others.get();
        throw new IllegalArgumentException(title + " is " + kind.words + " and has no field " + Mistake.quote(name)
                + (known.isEmpty() ? "" : ". " + Names.advice(name, known.keySet(), "fields")));
    }

    /** A shape that fits the values of both. */
    public Shape or(Shape other) {
        if (kind != other.kind) return ANY;
        return switch (kind) {
            case LIST -> listOf(others.orElseThrow().or(other.others.orElseThrow()));
            case OBJECT ->
                fields.keySet().equals(other.fields.keySet()) && others.isEmpty() ? withAnyFields() : mapOf(ANY);
            case TEXT -> fields.keySet().equals(other.fields.keySet()) ? withAnyFields() : TEXT;
            case ENTRY_POINT -> withAnyFields();
            case ANY, NUMBER, BOOLEAN, TIME -> this;
        };
    }

    private Shape withAnyFields() {
        var any = new TreeMap<String, Shape>();
        fields.keySet().forEach(name -> any.put(name, ANY));
        return new Shape(kind, any, others);
    }
}

package io.mobula.run.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.PrintableText;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes settings and code for a {@link StoredFingerprint}, as one line of text that is the same in every process. A long part is replaced by its
 * hash. An object that is neither a record, a collection, an array nor a simple value counts only by its class.
 */
public final class ValueText {
    /** Stands in the description exactly as it is. */
    public record Verbatim(String text) {}

    private static final int MOST_CHARS = 200;
    private static final int MOST_DEPTH = 300;

    /** Reflection makes them anew for each call. */
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            return List.of(type.getRecordComponents());
        }
    };

    private final UnaryOperator<Object> standIns;
    private final IdentityHashMap<Object, String> known = new IdentityHashMap<>();
    private final Map<String, String> files = new TreeMap<>();
    private int depth;

    /** @param standIns gives the object that is described in place of each part of a value, or the part itself */
    public ValueText(UnaryOperator<Object> standIns) {
        this.standIns = standIns;
    }

    /** The hash of the contents of each named file that {@link #of} has met, such as a script of a command. */
    public Map<String, String> files() {
        return files;
    }

    public String of(@Nullable Object value) {
        if (value == null) return "null";
        if (known.containsKey(value)) return known.get(value);
        if (depth == MOST_DEPTH) return "…";
        known.put(value, "…"); // for a value that contains itself
        depth++;
        String text = describe(standIns.apply(value));
        depth--;
        if (text.length() > MOST_CHARS) text = hash(text);
        known.put(value, text);
        return text;
    }

    private String describe(Object value) {
        return switch (value) {
            case Verbatim(String text) -> text;
            case Body body ->
                Long.toHexString(CodeHash.of(body))
                        + list(Arrays.stream(body.captured()).map(this::of));
            case CharSequence text -> quoted(text.toString());
            case Duration time -> time.toString().substring(2).toLowerCase(Locale.ROOT);
            case Enum<?> constant -> constant.name();
            case Class<?> type -> type.getName();
            case Number _, OptionalInt _, Boolean _, TemporalAccessor _, TemporalAmount _, ZoneId _ -> value.toString();
            case Character _, URI _, Path _ -> quoted(value.toString());
            case Optional<?> optional -> optional.map(this::of).orElse("none");
            case byte[] bytes -> hash(bytes);
            case Set<?> items -> list(items.stream().map(this::of).sorted());
            case Collection<?> items -> list(items.stream().map(this::of));
            case Map<?, ?> map -> list(map.entrySet().stream().map(this::entry).sorted());
            case Record record ->
                parts(record).entrySet().stream()
                        .map(part -> part.getKey() + " " + of(part.getValue()))
                        .collect(Collectors.joining(", ", record.getClass().getSimpleName() + "(", ")"));
            case Serializable function when hasCode(function) -> of(Body.of(function));
            case Object array
            when array.getClass().isArray() ->
                list(IntStream.range(0, Array.getLength(array)).mapToObj(i -> of(Array.get(array, i))));
            default ->
                value.getClass().isHidden() ? "a function" : value.getClass().getName();
        };
    }

    /** A function that the JDK has made, such as a comparator, has no code of its own. */
    private static boolean hasCode(Serializable function) {
        return Body.isBody(function) && function.getClass().getClassLoader() != null;
    }

    private String entry(Map.Entry<?, ?> entry) {
        String text = of(entry.getValue());
        if (entry.getKey() instanceof String name && entry.getValue() instanceof byte[]) files.put(name, text);
        return of(entry.getKey()) + ": " + text;
    }

    /** The components of a record, without those that are empty or false. So a new, unused policy changes no hash. */
    public static Map<String, Object> parts(Record record) {
        var parts = new LinkedHashMap<String, Object>();
        var unset = new ArrayList<@Nullable Object>(
                List.of(Optional.empty(), OptionalInt.empty(), List.of(), Map.of(), false, ""));
        unset.add(null);
        for (RecordComponent component : COMPONENTS.get(record.getClass())) {
            try {
                var accessor = component.getAccessor();
                Object part = accessor.trySetAccessible() ? accessor.invoke(record) : null;
                if (!unset.contains(part)) parts.put(component.getName(), part);
            } catch (ReflectiveOperationException threw) {
                parts.put(component.getName(), "unreadable");
            }
        }
        return parts;
    }

    private static String list(Stream<String> items) {
        return items.collect(Collectors.joining(", ", "[", "]"));
    }

    private static String quoted(String text) {
        return '"' + PrintableText.of(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    public static String hash(String text) {
        return hash(text.getBytes(UTF_8));
    }

    /** A number sign and the first 128 bits of the SHA-256 hash. */
    private static String hash(byte[] bytes) {
        return "#" + HexFormat.of().formatHex(Digests.sha256(bytes), 0, 16);
    }
}

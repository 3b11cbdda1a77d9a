package io.mobula.workflow.file.expression;

import io.mobula.api.spi.SecretMask;
import io.mobula.json.JsonBinder;
import io.mobula.workflow.Artifact;
import io.mobula.workflow.Command;
import io.mobula.workflow.Content;
import io.mobula.workflow.HttpCall;
import io.mobula.workflow.io.Spool;
import io.mobula.workflow.spi.ForeignValue;
import io.mobula.yaml.Mistake;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.json.JsonMapper;

/** The rules by which a file sees the results of steps as JSON values and as text. */
public final class Data {
    private static final int MOST_PLAIN_ZEROS = 100;
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final JsonBinder ANY_KEYS =
            JsonBinder.of(JSON.readerFor(Object.class)).keepingDecimals();
    private static final JsonBinder UNIQUE_KEYS = JsonBinder.of(
                    JSON.readerFor(Object.class).with(StreamReadFeature.STRICT_DUPLICATE_DETECTION))
            .keepingDecimals();

    private static final Pattern LINE_END = Pattern.compile("\r?\n");

    private Data() {}

    /** The value as null, a boolean, a number, a text, a list or a map. A command and an HTTP call count as their text. */
    public static @Nullable Object plain(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case String _, Number _, Boolean _ -> value;
            case ZonedDateTime time -> Times.text(time);
            case Optional<?> optional -> plain(optional.orElse(null));
            case Command.Result result -> withoutLineEnds(result.text());
            case HttpCall.Answer answer -> answer.text();
            case byte[] bytes -> Content.of(bytes).text();
            case Content content -> content.text();
            case Artifact<?> saved ->
                new TreeMap<>(Map.of(
                        "name",
                        saved.name(),
                        "location",
                        saved.location(),
                        "sha256",
                        saved.sha256(),
                        "size",
                        saved.sizeBytes()));
            case ForeignValue object ->
                throw new IllegalArgumentException("A Python object of the type " + object.type()
                        + " can only be passed to a step \"python\", as a value in \"with\". For other uses, return"
                        + " numbers, texts, lists or dicts");
            case Collection<?> items -> items.stream().map(Data::plain).toList();
            case Map<?, ?> fields -> {
                var all = new LinkedHashMap<String, @Nullable Object>();
                fields.forEach((key, field) -> all.put(String.valueOf(key), plain(field)));
                yield all;
            }
            default -> JSON.convertValue(value, Object.class);
        };
    }

    /** The exact bytes of a command's output, an answer, a file or an artifact. Empty for any other value. */
    public static Optional<Content> content(@Nullable Object value) {
        return switch (value) {
            case Command.Result result -> Optional.of(result.output());
            case HttpCall.Answer answer -> Optional.of(answer.body());
            case Content content -> Optional.of(content);
            case Artifact<?> saved -> Optional.of(load(saved));
            case byte[] bytes -> Optional.of(Content.of(bytes));
            case null, default -> Optional.empty();
        };
    }

    private static Content load(Artifact<?> saved) {
        try {
            return saved.read(bytes -> Spool.read(bytes, "The artifact " + saved.name()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
    }

    private static String withoutLineEnds(String text) {
        int end = text.length();
        while (text.startsWith("\n", end - 1)) end -= text.startsWith("\r", end - 2) ? 2 : 1;
        return text.substring(0, end);
    }

    public static String json(@Nullable Object value) {
        return JSON.writeValueAsString(plain(value));
    }

    public static String text(Object value) {
        return switch (plain(value)) {
            case String text -> text;
            case Number number
            when !Double.isFinite(number.doubleValue()) || isNegativeZero(number) -> number.toString();
            case Number number
            when Math.abs(decimal(number).scale()) < MOST_PLAIN_ZEROS ->
                decimal(number).toPlainString();
            case null, default -> json(value);
        };
    }

    /** Whether this is {@code -0.0}, whose sign {@link #decimal} drops. */
    public static boolean isNegativeZero(Number number) {
        return number.equals(-0.0) || number.equals(-0.0f);
    }

    public static BigDecimal decimal(Number number) {
        return number instanceof BigDecimal exact ? exact : new BigDecimal(number.toString());
    }

    /** The beginning of a value with its type, for messages. */
    public static String describe(@Nullable Object value) {
        return switch (plain(value)) {
            case null -> "null";
            case String text ->
                "the text " + Mistake.quote(SecretMask.ofProcess().apply(text));
            case Number number -> "the number " + number;
            case List<?> _ -> "a list";
            case Map<?, ?> _ -> "an object";
            case Object other -> other.toString();
        };
    }

    /**
     * @param title names the value in messages
     * @param onRepeatedKey gets a message; unless it throws, the key has its last value
     */
    public static @Nullable Object parse(String json, String title, Consumer<String> onRepeatedKey) {
        try {
            return read(json, title, onRepeatedKey);
        } catch (StreamConstraintsException tooLarge) {
            throw new IllegalArgumentException(title + " cannot be read as JSON: "
                    + tooLarge.getOriginalMessage().replaceFirst(", from `.*", ")") + ". Read it in a script");
        } catch (JacksonException malformed) {
            throw new IllegalArgumentException(title + " is not JSON: it is " + describe(json));
        }
    }

    private static @Nullable Object read(String json, String title, Consumer<String> onRepeatedKey) {
        try {
            return UNIQUE_KEYS.read(json);
        } catch (StreamReadException repeated) {
            // This throws too if the text has any other mistake.
            Object value = ANY_KEYS.read(json);
            onRepeatedKey.accept(title + " has a key twice in one object: " + repeated.getOriginalMessage());
            return value;
        }
    }

    /** A field or an item of a value. */
    static @Nullable Object part(@Nullable Object value, Object key, String title) {
        return switch (value) {
            case Command.Result result when key.equals("files") -> files(result);
            case Command.Result result when key.equals("artifacts") -> result.artifacts();
            case HttpCall.Answer answer when key.equals("status") -> answer.status();
            case HttpCall.Answer answer when key.equals("headers") -> headers(answer);
            case Map<?, ?> fields when key instanceof String && hasKey(fields, key) -> fields.get(key);
            // The keys of a Java map may be numbers or constants.
            case Map<?, ?> fields
            when !fields.keySet().stream().allMatch(String.class::isInstance) -> part(plain(value), key, title);
            case Map<?, ?> fields
            when key instanceof Long && hasKey(fields, key.toString()) -> fields.get(key.toString());
            case List<?> items
            when key instanceof Long index && index < items.size() && index >= -items.size() ->
                items.get(Math.floorMod(index, items.size()));
            case String text when key.equals("text") -> text;
            case String text
            when key.equals("json") ->
                parse(text, title, repeated -> Doubts.warn(repeated + ". Only its last value counts"));
            case String text
            when key.equals("lines") ->
                LINE_END.splitAsStream(text).filter(line -> !line.isEmpty()).toList();
            case null -> throw new MissingValueException(title + " is null");
            case Map<?, ?> _, List<?> _, String _, Number _, Boolean _ ->
                throw new MissingValueException(title + " is " + describe(value) + " and has no "
                        + (key instanceof Long ? "item " : "field ") + key);
            default -> part(plain(value), key, title);
        };
    }

    private static boolean hasKey(Map<?, ?> fields, Object key) {
        // A sorted map throws for a key of another class.
        return fields.keySet().stream().limit(1).allMatch(String.class::isInstance) && fields.containsKey(key);
    }

    /** Small files are arrays, which a Java step can take. Large ones stay off the heap. */
    private static Map<String, Object> files(Command.Result result) {
        var files = new TreeMap<String, Object>();
        for (String name : result.fileNames()) {
            Content file = result.file(name);
            files.put(name, file.isSmall() ? file.bytes() : file);
        }
        return files;
    }

    private static Map<String, String> headers(HttpCall.Answer answer) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        answer.headers().forEach((name, values) -> headers.put(name, String.join(", ", values)));
        return headers;
    }
}

package io.mobula.yaml;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.api.error.MobulaException;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A value in a YAML file, with its place. Each method throws {@link Mistake} if the value does not have the form that it returns. */
public final class YamlNode {
    private static final Pattern TIME_PART = Pattern.compile("(\\d{1,9}) ?(ms|s|m|h|d) ?");
    private static final Pattern TIME = Pattern.compile("(?:" + TIME_PART + "){1,5}");
    private static final Map<String, ChronoUnit> TIME_UNITS = Map.of(
            "ms", ChronoUnit.MILLIS,
            "s", ChronoUnit.SECONDS,
            "m", ChronoUnit.MINUTES,
            "h", ChronoUnit.HOURS,
            "d", ChronoUnit.DAYS);
    private static final Duration LONGEST = Duration.ofDays(365_000);
    private static final Pattern SIZE = Pattern.compile("(\\d{1,9}) ?(MiB|GiB)");
    private static final Pattern WHOLE = Pattern.compile("\\+?0|[-+]?[1-9]\\d{0,17}");

    /** These would change as numbers: a month such as 07, a telephone number, and a hash such as 123e456. */
    private static final Pattern CODE = Pattern.compile("[-+]?0\\d.*|\\+\\d{7,}|(?=.{6})\\d+[eE]\\d{3,}");

    /** A key of a mapping with its value. */
    public record Field(YamlNode key, YamlNode value) {
        /** The one of these keys that the value has. */
        public String onlyKeyOf(List<String> keys) {
            List<String> given = keys.stream().filter(value::has).toList();
            if (given.size() == 1) return given.getFirst();
            throw key.mistake(quote(key.text()) + " needs exactly one of the keys " + String.join(", ", keys));
        }
    }

    /**
     * A single value.
     *
     * @param isPlain whether it has no quotation marks
     * @param start the place of its first character, if the file has the text unchanged
     */
    record Scalar(String text, boolean isPlain, Optional<Place> start) {}

    private final Place place;

    /** A scalar, a list of nodes, or a map from keys to fields. */
    private final Object value;

    YamlNode(Place place, Object value) {
        this.place = place;
        this.value = value;
    }

    public Place place() {
        return place;
    }

    public Mistake mistake(String problem) {
        return new Mistake(place, problem);
    }

    /** A mistake at this index of the {@link #text}. */
    public Mistake mistake(int index, String problem) {
        Place exact = scalar().start
                .map(start -> start.after(text().substring(0, index), start.column() - 1))
                .orElse(place);
        return new Mistake(exact, problem);
    }

    /** Runs work that uses this value, and reports its {@code IllegalArgumentException} at this place. */
    public <T extends @Nullable Object> T checked(Supplier<T> work) {
        try {
            return work.get();
        } catch (IllegalArgumentException refused) {
            throw mistake(String.valueOf(refused.getMessage()));
        } catch (MobulaException refused) {
            throw mistake(refused.detail());
        }
    }

    public boolean isSingle() {
        return value instanceof Scalar;
    }

    public boolean isMapping() {
        return value instanceof Map;
    }

    /** Whether a single value has no quotation marks. */
    public boolean isPlain() {
        return scalar().isPlain;
    }

    private Scalar scalar() {
        if (value instanceof Scalar scalar) return scalar;
        throw mistake("expected a single value, not " + (isMapping() ? "keys with values" : "a list")
                + ". Quote a text that has \": \" or begins with { or [");
    }

    public String text() {
        return scalar().text;
    }

    /**
     * A single value as null, a {@code Boolean}, a {@code Long}, a {@code BigDecimal} or else its text. Only
     * {@code -0.0} is a {@code Double}, so that it keeps its sign.
     */
    public @Nullable Object typed() {
        if (!isPlain()) return text();
        return switch (text()) {
            case "", "~", "null", "Null", "NULL" -> null;
            case "true", "True", "TRUE" -> true;
            case "false", "False", "FALSE" -> false;
            case String code when CODE.matcher(code).matches() -> code;
            case String digits when WHOLE.matcher(digits).matches() -> Long.valueOf(digits);
            case String zero when Decimals.isNegativeZero(zero) -> -0.0;
            case String other -> Decimals.parse(other).map(Object.class::cast).orElse(other);
        };
    }

    /** The value as lists, maps and {@linkplain #typed single values}. */
    public @Nullable Object data() {
        if (isSingle()) return typed();
        if (!isMapping()) return items().stream().map(YamlNode::data).toList();
        var all = new LinkedHashMap<String, @Nullable Object>();
        for (Field field : fields()) all.put(field.key.text(), field.value.data());
        return all;
    }

    public boolean flag() {
        if (typed() instanceof Boolean flag) return flag;
        throw mistake("expected true or false, not the text " + quote(text()));
    }

    public int whole() {
        if (text().matches("[-+]?\\d{1,9}")) return Integer.parseInt(text());
        throw mistake("expected a whole number, not " + quote(text()));
    }

    public double number() {
        return Decimals.parse(text())
                .map(BigDecimal::doubleValue)
                .filter(Double::isFinite)
                .orElseThrow(() -> mistake("expected a number, not " + quote(text())));
    }

    public Duration duration() {
        if (!TIME.matcher(text()).matches())
            throw mistake("expected a time such as 200ms, 10s, 5m, 1h30m or 2d, not " + quote(text()));
        Duration sum = Duration.ZERO;
        for (MatchResult part : TIME_PART.matcher(text()).results().toList())
            sum = sum.plus(Long.parseLong(part.group(1)), TIME_UNITS.get(part.group(2)));
        if (sum.compareTo(LONGEST) > 0) throw mistake("a time must be shorter than 1,000 years");
        return sum;
    }

    public Bytes size() {
        Matcher parts = SIZE.matcher(text());
        if (!parts.matches()) throw mistake("expected a size such as 512MiB or 2GiB, not " + quote(text()));
        long count = Long.parseLong(parts.group(1));
        return parts.group(2).equals("MiB") ? Bytes.mebi(count) : Bytes.gibi(count);
    }

    /** An amount for each key; that of {@code memory} is a size. A text under {@code where} is a selector of nodes. */
    public Resources resources() {
        Resources resources = Resources.none();
        for (Field field : fields()) {
            Resources before = resources;
            String name = field.key.text();
            YamlNode amount = field.value;
            resources = amount.checked(() -> switch (name) {
                case Resources.MEMORY -> before.memory(amount.size());
                case "where" ->
                    amount.text().matches("[\\d.]+") ? before.and(name, amount.number()) : before.where(amount.text());
                default -> before.and(name, amount.number());
            });
        }
        return resources;
    }

    /** A constant of an enum, written like {@code all-done}. */
    public <E extends Enum<E>> E constant(Class<E> type) {
        List<String> words = words(type);
        return type.getEnumConstants()[words.indexOf(choice(words))];
    }

    /** The names of the constants as a file has them. */
    public static List<String> words(Class<? extends Enum<?>> type) {
        return Stream.of(type.getEnumConstants()).map(YamlNode::word).toList();
    }

    /** A text that is one of these words. */
    public String choice(Collection<String> words) {
        if (words.contains(text())) return text();
        throw mistake(quote(text()) + " is unknown here. " + Spelling.advice(text(), words, "choices"));
    }

    /** The name of a constant as a file has it. */
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The items of a list. A single value counts as a list of one. */
    public List<YamlNode> items() {
        if (isMapping()) throw mistake("expected a list");
        return value instanceof List<?> items
                ? items.stream().map(YamlNode.class::cast).toList()
                : List.of(this);
    }

    private Map<?, ?> mapping() {
        if (value instanceof Map<?, ?> fields) return fields;
        throw mistake("expected keys with values" + (isSingle() ? "" : ", not a list"));
    }

    public List<Field> fields() {
        return mapping().values().stream().map(Field.class::cast).toList();
    }

    /** One mistake for each key of a mapping that is not among these. */
    public List<Mistake> otherKeys(Collection<String> keys) {
        return fields().stream()
                .map(Field::key)
                .filter(key -> !keys.contains(key.text()))
                .map(key -> key.mistake(
                        quote(key.text()) + " is unknown here. " + Spelling.advice(key.text(), keys, "keys")))
                .toList();
    }

    /** Refuses all keys of a mapping but these. */
    public void allow(Collection<String> keys) {
        for (Mistake first : otherKeys(keys)) throw first;
    }

    /** Refuses a mapping that has both keys. */
    public void exclude(String one, String other) {
        if (has(one) && has(other)) throw get(other).mistake("give either \"" + one + "\" or \"" + other + "\"");
    }

    public boolean has(String key) {
        return mapping().containsKey(key);
    }

    public Optional<Field> field(String key) {
        return Optional.ofNullable((Field) mapping().get(key));
    }

    public Optional<YamlNode> find(String key) {
        return field(key).map(Field::value);
    }

    public YamlNode get(String key) {
        return find(key).orElseThrow(() -> mistake("\"" + key + "\" is missing"));
    }
}

package io.mobula.serve;

import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.PrintableText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;

/** A value in a YAML file, with its place. Each method throws {@link Mistake} if the value does not have the form that it returns. */
final class YamlNode {
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}) ?(ms|s|m|h)");

    /** An error in the file. The message begins with the file, the line and the column. */
    static final class Mistake extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Mistake(String place, String problem) {
            super(PrintableText.of(place + ": " + problem));
        }
    }

    /** A key of a mapping with its value. */
    record Field(YamlNode key, YamlNode value) {}

    private final String place;

    /** A string, a list of nodes, or a map from keys to fields. */
    private final Object value;

    private YamlNode(String place, Object value) {
        this.place = place;
        this.value = value;
    }

    /** @param file the name for errors */
    static YamlNode parse(String file, String text) {
        try (JsonParser parser = new YAMLFactory().createParser(ObjectReadContext.empty(), text)) {
            if (parser.nextToken() == null) throw new Mistake(file + ":1:1", "the file is empty");
            YamlNode root = read(file, parser);
            if (parser.nextToken() != null)
                throw new Mistake(
                        place(file, parser.currentTokenLocation()), "the file must contain only one document");
            return root;
        } catch (JacksonException malformed) {
            throw notYaml(file, malformed);
        }
    }

    /** The parser's own location is that of the last good token; its message ends with the place of the error and a copy of that line. */
    private static Mistake notYaml(String file, JacksonException malformed) {
        String message = String.valueOf(malformed.getOriginalMessage());
        String place = Pattern.compile("line (\\d+), column (\\d+)")
                .matcher(message)
                .results()
                .map(found -> file + ":" + found.group(1) + ":" + found.group(2))
                .reduce((_, later) -> later)
                .orElseGet(() -> malformed.getLocation() == null ? file : place(file, malformed.getLocation()));
        return new Mistake(
                place,
                "this is not YAML: "
                        + message.lines()
                                .filter(line -> !line.isBlank() && !line.startsWith(" "))
                                .collect(Collectors.joining(", ")));
    }

    private static String place(String file, TokenStreamLocation location) {
        return file + ":" + location.getLineNr() + ":" + location.getColumnNr();
    }

    private static YamlNode read(String file, JsonParser parser) {
        String place = place(file, parser.currentTokenLocation());
        if (((YAMLParser) parser).isCurrentAlias())
            throw new Mistake(place, "aliases are not supported; repeat the value");
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            var items = new ArrayList<YamlNode>();
            while (parser.nextToken() != JsonToken.END_ARRAY) items.add(read(file, parser));
            return new YamlNode(place, items);
        }
        if (parser.currentToken() != JsonToken.START_OBJECT) return new YamlNode(place, parser.getString());
        var fields = new LinkedHashMap<String, Field>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            var key = new YamlNode(place(file, parser.currentTokenLocation()), parser.currentName());
            parser.nextToken();
            if (fields.put(key.text(), new Field(key, read(file, parser))) != null)
                throw key.mistake("\"" + key.text() + "\" is given twice");
        }
        return new YamlNode(place, fields);
    }

    Mistake mistake(String problem) {
        return new Mistake(place, problem);
    }

    /** Runs work that uses this value, and reports its {@code IllegalArgumentException} at this place. */
    <T> T checked(Supplier<T> work) {
        try {
            return work.get();
        } catch (IllegalArgumentException refused) {
            throw mistake(String.valueOf(refused.getMessage()));
        } catch (MobulaException refused) {
            throw mistake(refused.detail());
        }
    }

    String text() {
        if (value instanceof String text) return text;
        throw mistake("expected a single value");
    }

    int whole() {
        if (text().matches("-?\\d{1,9}")) return Integer.parseInt(text());
        throw mistake("expected a whole number, not \"" + text() + "\"");
    }

    double number() {
        if (text().matches("-?\\d+(\\.\\d+)?")) return Double.parseDouble(text());
        throw mistake("expected a number, not \"" + text() + "\"");
    }

    Duration duration() {
        Matcher parts = DURATION.matcher(text());
        if (!parts.matches()) throw mistake("expected a time such as 200ms, 10s, 5m or 1h, not \"" + text() + "\"");
        long count = Long.parseLong(parts.group(1));
        return switch (parts.group(2)) {
            case "ms" -> Duration.ofMillis(count);
            case "s" -> Duration.ofSeconds(count);
            case "m" -> Duration.ofMinutes(count);
            default -> Duration.ofHours(count);
        };
    }

    /** The items of a list. A single value counts as a list of one. */
    List<YamlNode> items() {
        if (value instanceof Map) throw mistake("expected a list");
        return value instanceof List<?> items
                ? items.stream().map(YamlNode.class::cast).toList()
                : List.of(this);
    }

    List<Field> fields() {
        if (value instanceof Map<?, ?> fields)
            return fields.values().stream().map(Field.class::cast).toList();
        throw mistake("expected keys with values");
    }

    /** Refuses all keys of a mapping but these. */
    void allow(Collection<String> keys) {
        for (Field field : fields())
            if (!keys.contains(field.key.text()))
                throw field.key.mistake(
                        "\"" + field.key.text() + "\" is unknown here. The keys are " + String.join(", ", keys));
    }

    /** Refuses a mapping that has both keys. */
    void exclude(String one, String other) {
        if (find(one).isPresent() && find(other).isPresent())
            throw get(other).mistake("give either \"" + one + "\" or \"" + other + "\"");
    }

    Optional<YamlNode> find(String key) {
        return fields().stream()
                .filter(field -> field.key.text().equals(key))
                .map(Field::value)
                .findFirst();
    }

    YamlNode get(String key) {
        return find(key).orElseThrow(() -> mistake("\"" + key + "\" is missing"));
    }
}

package io.mobula.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads single settings and checks their types and ranges. An invalid value is reported and replaced by the smallest allowed one, so that reading continues and finds further problems.
 */
final class SettingReader {
    private static final String AUTO = "auto";
    private static final Pattern HOME = Pattern.compile("(~|\\$HOME|\\$\\{HOME\\})(/+|$)");
    private static final Pattern VARIABLE = Pattern.compile("(^|/)\\$\\{?[A-Za-z_]");

    private final Config config;
    private final Problems problems;
    private final Machine machine;
    private final Set<String> refused = new HashSet<>();
    private final List<String> notes = new ArrayList<>();

    SettingReader(Config config, Problems problems, Machine machine) {
        this.config = config;
        this.problems = problems;
        this.machine = machine;
    }

    boolean isAuto(String key) {
        return is(key, AUTO);
    }

    /** Whether the value of the setting is this word, ignoring case. {@code true} and {@code yes} mean {@code on}; {@code false} and {@code no} mean {@code off}. */
    boolean is(String key, String word) {
        if (!isText(key)) return false;
        String typed = plain(key).toLowerCase(Locale.ROOT).replace('_', '-');
        return word.equals(
                switch (typed) {
                    case "true", "yes" -> "on";
                    case "false", "no" -> "off";
                    default -> typed;
                });
    }

    boolean isOn(String key) {
        if (is(key, "off")) return false;
        if (!is(key, "on")) refuse(key, "but must be on or off.");
        return true;
    }

    int integer(String key, Range<Integer> range) {
        return within(key, range, () -> new BigDecimal(plain(key)).intValueExact(), "a whole number");
    }

    double number(String key, Range<Double> range) {
        return within(key, range, () -> new BigDecimal(plain(key)).doubleValue(), "a number");
    }

    long bytes(String key, Range<Long> range) {
        Quantities.decimalNote(isText(key) ? plain(key) : "").ifPresent(text -> notes.add(key + ": " + text));
        return within(
                key,
                range,
                () -> Quantities.size(plain(key))
                        .orElseThrow(NumberFormatException::new)
                        .bytes(),
                "a size such as 64 MiB");
    }

    /** Reads a duration. A number without a unit means milliseconds. */
    Duration duration(String key, Range<Duration> range) {
        return within(
                key,
                range,
                () -> Quantities.time(plain(key))
                        .or(() -> Quantities.time(plain(key) + " ms"))
                        .orElseThrow(NumberFormatException::new),
                "a time such as 3 s");
    }

    /** Notes on settings whose meaning may surprise the user. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    String text(String key) {
        if (isText(key)) return plain(key);
        wrongType(key, "a text");
        return "";
    }

    private boolean isText(String key) {
        return switch (config.getValue(key).valueType()) {
            case STRING, NUMBER, BOOLEAN -> true;
            case LIST, OBJECT, NULL -> false;
        };
    }

    private String plain(String key) {
        if (!isText(key)) throw new NumberFormatException(key + " is not text");
        return unquoted(config.getString(key));
    }

    /** Removes quotes around a value, which some shells and file formats leave there. */
    private static String unquoted(String text) {
        String bare = text.strip();
        boolean quoted = bare.length() > 1
                && (bare.charAt(0) == '"' || bare.charAt(0) == '\'')
                && bare.charAt(bare.length() - 1) == bare.charAt(0);
        return quoted ? bare.substring(1, bare.length() - 1) : bare;
    }

    List<String> texts(String key) {
        try {
            return config.getStringList(key);
        } catch (ConfigException wrong) {
            wrongType(key, "a list of texts such as [\"a\", \"b\"]");
            return List.of();
        }
    }

    Path path(String key) {
        return path(key, text(key));
    }

    List<Path> paths(String key) {
        return texts(key).stream().map(text -> path(key, text)).toList();
    }

    /** Replaces {@code ~}, {@code $HOME} or {@code ${HOME}} at the beginning by the user's home folder. Other variables are reported as a problem. */
    private Path path(String key, String text) {
        Matcher home = HOME.matcher(text);
        if (home.lookingAt())
            return machine.home().resolve(text.substring(home.end())).normalize();
        if (text.startsWith("~") || VARIABLE.matcher(text).find())
            refuse(key, "but a path can contain only ~ or $HOME, at its beginning. Write the whole path.");
        if (text.indexOf('\0') >= 0) {
            refuse(key, "which is not a valid path.");
            return machine.workingDir();
        }
        Path folder = Origins.folder(config.getValue(key).origin()).orElse(machine.workingDir());
        return folder.resolve(text).normalize();
    }

    Map<String, Double> amounts(String key, Range<Double> range) {
        Map<String, Double> found = new TreeMap<>();
        if (config.getValue(key).valueType() != ConfigValueType.OBJECT) {
            wrongType(key, "a section such as { gpu = 2 }");
            return found;
        }
        for (String name : config.getObject(key).keySet()) {
            found.put(name, number(key + "." + ConfigUtil.joinPath(name), range));
        }
        return found;
    }

    /** Reads a section with names of the user's choice. Names and values must match {@code allowed}. */
    Map<String, String> named(String key, Pattern allowed, String refusal) {
        Map<String, String> found = new TreeMap<>();
        if (config.getValue(key).valueType() != ConfigValueType.OBJECT) {
            wrongType(key, "a section such as { zone = a }");
            return found;
        }
        for (String name : config.getObject(key).keySet()) {
            String full = key + "." + ConfigUtil.joinPath(name);
            String text = text(full);
            boolean valid =
                    allowed.matcher(name).matches() && allowed.matcher(text).matches();
            if (!valid && !isRefused(full)) refuse(full, refusal);
            found.put(name, text);
        }
        return found;
    }

    /** Whether the value of this setting was reported as invalid. Comparing other settings with it would report problems that do not exist. */
    boolean isRefused(String key) {
        return refused.contains(key);
    }

    /** Reports that the value of this setting is invalid. */
    void refuse(String key, String why) {
        refused.add(key);
        problems.add(config.getValue(key), key, "is " + shown(key) + ", " + why);
    }

    private <T extends Comparable<? super T>> T within(String key, Range<T> range, Supplier<T> reader, String type) {
        T value;
        try {
            value = reader.get();
        } catch (ArithmeticException | NumberFormatException wrong) {
            wrongType(key, type + ", from " + range);
            return range.least();
        }
        if (range.contains(value)) return value;
        refuse(key, "which is out of range. Allowed is " + range + ".");
        return range.least();
    }

    private void wrongType(String key, String type) {
        refuse(key, "which has the wrong type. Write " + type + ".");
    }

    private String shown(String key) {
        ConfigValue value = config.getValue(key);
        return value.unwrapped() instanceof String text ? "\"" + text + "\"" : value.render();
    }
}

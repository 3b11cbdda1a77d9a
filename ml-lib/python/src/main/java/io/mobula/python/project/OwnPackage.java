package io.mobula.python.project;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/**
 * Takes the package {@code mobula} and its parts out of requirements. Workers use the cluster's own copy, and in a package
 * index these names may belong to a stranger. A requirement with an address stays, since it asks no index.
 */
final class OwnPackage {
    private static final String NAME = "(?i:mobula(?:[-_]part[-_][a-z]+)?)";
    private static final Pattern LINE =
            Pattern.compile("(?m)^[ \\t]*" + NAME + " *(?:\\[[^]]*])? *(?:(?=[=<>!~;#(\\\\])(?:.*\\\\\\R)*.*)?$");

    private OwnPackage() {}

    /** A file such as {@code requirements.txt} without it. */
    static String outOfList(String list) {
        return LINE.matcher(list).replaceAll("");
    }

    /** A {@code pyproject.toml} or a script without it, unless {@code tool.uv.sources} gives its address. */
    static String outOfToml(String name, String text) {
        if (name.endsWith(".toml")) return outOfTables(name, text);
        Matcher header = Requirements.HEADER.matcher(text);
        if (!header.find()) return text;
        String toml = header.group(1).replaceAll("(?m)^# ?", "");
        String without = outOfTables("The header of " + name, toml);
        return without.equals(toml)
                ? text
                : text.substring(0, header.start(1))
                        + without.replaceAll("(?m)^", "# ")
                        + text.substring(header.end(1));
    }

    private static String outOfTables(String name, String text) {
        JsonNode toml = Toml.read(name, text);
        if (toml.path("tool").path("uv").path("sources").has("mobula")) return text;
        JsonNode without = toml.deepCopy();
        removeBelow(without, "");
        return without.equals(toml) ? text : Toml.write(without);
    }

    /** Lists of requirements have paths such as {@code dependency-groups.test} and {@code build-system.requires}. */
    private static void removeBelow(JsonNode value, String path) {
        if (value instanceof ArrayNode list && (path.contains("dependenc") || path.endsWith(".requires")))
            list.removeIf(
                    item -> item.isString() && LINE.matcher(item.asString()).matches());
        for (Map.Entry<String, JsonNode> inner : value.properties())
            removeBelow(inner.getValue(), path + "." + inner.getKey());
    }

    /** The names of those that a {@code uv.lock} takes from an index. */
    static List<String> namesIn(String name, String lock) {
        return Toml.read(name, lock)
                .path("package")
                .valueStream()
                .filter(entry -> entry.path("source").has("registry"))
                .map(entry -> entry.path("name").asString(""))
                .filter(found -> found.matches(NAME))
                .toList();
    }
}

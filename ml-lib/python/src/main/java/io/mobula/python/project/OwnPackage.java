package io.mobula.python.project;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Takes the package {@code mobula} and its parts out of requirements. Workers use the cluster's own copy, and in a package
 * index these names may belong to a stranger. A requirement with an address stays, since it asks no index.
 */
final class OwnPackage {
    private static final String NAME = "(?i:mobula(?:[-_]part[-_][a-z]+)?)";
    private static final String WITH_EXTRAS = NAME + " *(?:\\[[^]]*])? *";
    private static final Pattern LINE =
            Pattern.compile("(?m)^[ \\t]*" + WITH_EXTRAS + "(?:(?=[=<>!~;#(\\\\])(?:.*\\\\\\R)*.*)?$");
    private static final Pattern ITEM = Pattern.compile(
            "(?m)(^#?\\s*|[\\[,]\\s*)([\"'])" + WITH_EXTRAS + "(?:[=<>!~;(].*?)?\\2[ \\t]*(?:,|(?=]|#|$))");
    private static final Pattern SOURCE = Pattern.compile("(?m)^#?\\s*mobula\\s*=\\s*[{\\[]");
    private static final Pattern LOCKED =
            Pattern.compile("name = \"(" + NAME + ")\"\\Rversion = .*\\Rsource = \\{ registry");

    private OwnPackage() {}

    /** A file such as {@code requirements.txt} without it. */
    static String outOfList(String list) {
        return LINE.matcher(list).replaceAll("");
    }

    /** A {@code pyproject.toml} or a script's header without it, unless {@code tool.uv.sources} gives its address. */
    static String outOfToml(String toml) {
        return SOURCE.matcher(toml).find() ? toml : ITEM.matcher(toml).replaceAll("$1");
    }

    /** The names of those that a {@code uv.lock} takes from an index. */
    static List<String> namesIn(String lock) {
        return LOCKED.matcher(lock).results().map(found -> found.group(1)).toList();
    }
}

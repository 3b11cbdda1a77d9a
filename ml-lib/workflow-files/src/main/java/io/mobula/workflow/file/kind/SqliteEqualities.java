package io.mobula.workflow.file.kind;

import io.mobula.workflow.file.kind.SqlText.Parameter;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the parameters that are one whole side of an equality or an assignment, whose other side is one name or one call.
 * Examples are {@code price = :p} and {@code trim(price) NOT IN (:p, :q)}, but not {@code 2 * price = :p}.
 */
final class SqliteEqualities {
    private static final String START = "(?:[(,]|\\b(?:where|set|on|when|and|or|not)\\b)\\s*+";
    private static final String END = "\\s*+(?:[),;]|\\z|(?:and|or|then|from|where|group|order|limit|returning)\\b)";
    private static final String NAME_OR_CALL =
            "\\w++(?:\\s*+\\.\\s*+\\w++)*+(?:\\s*+\\((?:[^():]++|\\([^():]*+\\))*+\\))?";
    private static final String EQUALS = "\\s*+(?:==?|!=|<>|is(?:\\s++not)?\\b)\\s*+";
    private static final String IN_LIST = "\\s*+(?:not\\s++)?in\\s*+\\((?:\\s*+:?[\\w.]++\\s*+(?:,|(?=\\))))++\\)";
    private static final Pattern EQUALITY = Pattern.compile("(?iU)" + START + "(?=(?<sides>" + NAME_OR_CALL + "(?:"
            + EQUALS + ":\\w++|" + IN_LIST + ")|:\\w++" + EQUALS + NAME_OR_CALL + ")" + END + ")");

    private static final Pattern INNER_QUERY =
            Pattern.compile("(?i)\\S\\s*+\\bselect\\b|\\b(?:with|jsonb?_each|jsonb?_tree)\\b");

    private SqliteEqualities() {}

    /** The starts of these parameters. Empty if the statement has an inner query or rows from JSON, which can give a name another type. */
    static Set<Integer> in(SqlText text) {
        var starts = new HashSet<Integer>();
        if (INNER_QUERY.matcher(text.code()).find()) return starts;
        for (Matcher found = EQUALITY.matcher(text.unquoted()); found.find(); )
            for (Parameter parameter : text.parameters())
                if (parameter.start() >= found.start("sides") && parameter.start() < found.end("sides"))
                    starts.add(parameter.start());
        return starts;
    }
}

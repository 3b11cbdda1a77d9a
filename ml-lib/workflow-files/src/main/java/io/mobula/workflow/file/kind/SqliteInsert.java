package io.mobula.workflow.file.kind;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The target of an {@code INSERT} on SQLite, and the parameters that are whole values of its rows. Names are in lower case.
 *
 * @param columns empty if the statement names none
 * @param positions the position in its row, from 0, by the start of a parameter
 */
record SqliteInsert(@Nullable String schema, String table, List<String> columns, Map<Integer, Integer> positions) {
    private static final String NAME = "(?:'++|[\\w$\\P{ASCII}]++)";
    private static final Pattern COLUMN = Pattern.compile(NAME);
    private static final Pattern HEAD = Pattern.compile("(?i)\\b(?:insert|replace|or\\s++\\w++)\\s++into\\b\\s*+"
            + "(?:(?<schema>" + NAME + ")\\s*+\\.\\s*+)?(?<table>" + NAME + ")\\s*+(?:as\\b\\s*+" + NAME + "\\s*+)?"
            + "(?<columns>(?:\\([^()]*+\\))?)\\s*+(?:(?<values>values)|select(?:\\s++(?:distinct|all))?)\\b");

    /** After a star, positions are not known. */
    private static final Pattern TOKEN = Pattern.compile("(?i)[(),]|(?<end>\\z|\\*(?=\\s*+,)|(?<![:\\w$\\P{ASCII}])"
            + "(?:from|where|union|except|intersect|group|order|limit|on|returning)\\b)");

    private static final Pattern PARAMETER = Pattern.compile("\\s*+(?<parameter>:[\\p{L}\\p{N}_]++)\\s*+");

    static Optional<SqliteInsert> of(SqlText text) {
        Matcher head = HEAD.matcher(text.code());
        if (!head.find()) return Optional.empty();
        var columns = new ArrayList<String>();
        Matcher column = COLUMN.matcher(text.code()).region(head.start("columns"), head.end("columns"));
        while (column.find()) columns.add(name(text, column.start(), column.end()));
        return Optional.of(new SqliteInsert(
                head.group("schema") == null ? null : name(text, head.start("schema"), head.end("schema")),
                name(text, head.start("table"), head.end("table")),
                columns,
                positions(text.code(), head.end(), head.group("values") == null ? 0 : 1)));
    }

    /** @param rowDepth the number of parentheses around the values of a row */
    private static Map<Integer, Integer> positions(String code, int start, int rowDepth) {
        var positions = new HashMap<Integer, Integer>();
        Matcher parameter = PARAMETER.matcher(code);
        int depth = 0;
        int position = 0;
        int valueStart = start;
        for (Matcher token = TOKEN.matcher(code).region(start, code.length()); token.find(); ) {
            if (token.group().equals("(")) {
                if (++depth == rowDepth) {
                    position = 0;
                    valueStart = token.end();
                }
                continue;
            }
            boolean isEnd = token.group("end") != null;
            if (depth == rowDepth && (!isEnd || depth == 0)) {
                if (parameter.region(valueStart, token.start()).matches())
                    positions.put(parameter.start("parameter"), position);
                if (token.group().equals(",")) position++;
                valueStart = token.end();
            }
            if (isEnd && depth == 0) break;
            if (token.group().equals(")")) depth--;
        }
        return positions;
    }

    private static String name(SqlText text, int start, int end) {
        String written = text.text().substring(start, end).toLowerCase(Locale.ROOT);
        if (text.code().charAt(start) != '\'') return written;
        String mark = written.substring(written.length() - 1);
        return written.substring(1, written.length() - 1).replace(mark + mark, mark);
    }
}

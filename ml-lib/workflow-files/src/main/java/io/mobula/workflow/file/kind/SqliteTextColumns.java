package io.mobula.workflow.file.kind;

import io.mobula.workflow.file.kind.SqlScript.Part;
import io.mobula.workflow.file.kind.SqlText.Parameter;
import io.mobula.workflow.spi.SqliteNumbers;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Refuses a decimal beside a column of the type {@code TEXT} if SQLite would spell it differently: {@code 1.50} becomes
 * '1.5' there. SQLite does not tell the type of a parameter's place, so this finds only a column that stands directly
 * beside the operator.
 */
final class SqliteTextColumns {
    private static final String OPERATOR = "(?:[=<>!]++|\\b(?:is(?:\\s++not)?|(?:not\\s++)?(?:like|glob|between))\\b)";
    private static final Pattern COLUMN_BEFORE = Pattern.compile("(?iU)\\b(?<column>\\w++)\\s*+(?:" + OPERATOR
            + "|(?:not\\s++)?(?:in\\s*+\\([^()]*+|between\\s++\\S++\\s++and))\\s*+\\z");
    private static final Pattern COLUMN_AFTER =
            Pattern.compile("(?iU)\\s*+" + OPERATOR + "\\s*+(?:\\w++\\s*+\\.\\s*+)*+(?<column>\\w++)");

    /** The tables whose names are words of the statement, and SQLite's rule for the type of a column. */
    private static final String FIND_TEXT_COLUMN = """
            SELECT c.name FROM (
              SELECT name FROM sqlite_master
              WHERE type IN ('table', 'view') AND instr(?, ' ' || lower(name) || ' ') LIMIT -1 OFFSET 0
            ) t, pragma_table_info(t.name) c
            WHERE lower(c.name) = lower(?) AND c.type NOT LIKE '%int%'
              AND (c.type LIKE '%char%' OR c.type LIKE '%clob%' OR c.type LIKE '%text%')""";

    private SqliteTextColumns() {}

    static void check(Connection connection, SqlPlan plan, SqlSession.Work work) throws SQLException {
        for (SqlPlan.Group group : plan.groups())
            for (Part part : group.parts())
                for (Parameter parameter : part.text().parameters()) {
                    List<BigDecimal> decimals = decimals(parameter, work.parameters(), group.items(work));
                    if (decimals.isEmpty()) continue;
                    String words = part.text().unquoted();
                    for (String column : neighbours(words, parameter))
                        if (isText(connection, column, words))
                            checkSpelling(connection, decimals, ":" + parameter.name() + " in " + part.place(), column);
                }
    }

    private static List<BigDecimal> decimals(Parameter parameter, Map<?, ?> common, List<Map<?, ?>> items) {
        var decimals = new ArrayList<BigDecimal>();
        for (Map<?, ?> item : items)
            for (Object value : parameter.values(common, item))
                if (value instanceof BigDecimal decimal) decimals.add(decimal);
        return decimals;
    }

    private static List<String> neighbours(String words, Parameter parameter) {
        var columns = new ArrayList<String>();
        Matcher before = COLUMN_BEFORE.matcher(words).region(0, parameter.start());
        if (before.find()) columns.add(before.group("column"));
        Matcher after = COLUMN_AFTER.matcher(words).region(parameter.end(), words.length());
        if (after.lookingAt()) columns.add(after.group("column"));
        return columns;
    }

    private static boolean isText(Connection connection, String column, String words) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(FIND_TEXT_COLUMN)) {
            query.setString(1, " " + words.toLowerCase(Locale.ROOT).replaceAll("(?U)\\W++", " ") + " ");
            query.setString(2, column);
            try (ResultSet found = query.executeQuery()) {
                return found.next();
            }
        }
    }

    private static void checkSpelling(Connection connection, List<BigDecimal> decimals, String place, String column)
            throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT CAST(? AS TEXT)")) {
            for (BigDecimal decimal : decimals) {
                query.setObject(1, SqliteNumbers.exact(decimal));
                try (ResultSet text = query.executeQuery()) {
                    if (text.next() && !text.getString(1).equals(decimal.toString()))
                        throw SqlFailure.refusal(place + " is the number " + decimal + ", which SQLite turns into '"
                                + text.getString(1) + "' for the text column " + column
                                + ". Pass it as a text, or compare numbers with CAST(" + column + " AS REAL)");
                }
            }
        }
    }
}

package io.mobula.workflow.file.kind;

import io.mobula.workflow.file.kind.SqlText.Bound;
import io.mobula.workflow.file.kind.SqlText.Parameter;
import io.mobula.workflow.spi.jdbc.SqliteNumbers;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a column of the type {@code TEXT} from turning the number {@code 1.50} into '1.5'. SQLite does not tell the type
 * of a parameter's place, so this class reads it from the statement.
 *
 * <p>The column of an inserted value is certain, and gets the digits as a text. So does a {@linkplain SqliteEqualities
 * plain equality}. Any other name beside an operator is only likely to be the column, and a text in the wrong place would
 * be greater than every number. So there a decimal is refused if SQLite spells it differently.
 *
 * <p>An infinity has the opposite problem: rows carry it as a text, which a column for numbers would keep.
 */
final class SqliteTextColumns {
    private static final String OPERATOR = "(?:[=<>!]++|\\b(?:is(?:\\s++not)?|(?:not\\s++)?(?:like|glob|between))\\b)";
    private static final String OPERANDS = "(?=(?<operands>\\s*+"
            + "(?:(?:not\\s++)?(?:in\\s*+\\([^()]*+|between\\s++\\S++\\s++and\\s*+:?)|" + OPERATOR + "\\s*+:)))";
    private static final Pattern COLUMN_BEFORE = Pattern.compile("(?iU)(?<![:\\w])(?<column>\\w++)" + OPERANDS);
    private static final Pattern COLUMN_AFTER =
            Pattern.compile("(?iU)\\s*+" + OPERATOR + "\\s*+(?:\\w++\\s*+\\.\\s*+)*+(?<column>\\w++)(?!\\s*+[(.])");

    /** The call of a function that gives a text. Arithmetic beside the call makes a number of it. */
    private static final String TEXT_CALL = "\\b(?<function>[lr]?trim|lower|upper|substr(?:ing)?|replace|printf|format)"
            + "\\s*+\\((?:[^()]++|\\([^()]*+\\))*+\\)(?!\\s*+[-+*/%])";

    private static final Pattern CALL_BEFORE = Pattern.compile("(?i)(?<![-+*/%]\\s{0,9})" + TEXT_CALL + OPERANDS);
    private static final Pattern CALL_AFTER = Pattern.compile("(?i)\\s*+" + OPERATOR + "\\s*+" + TEXT_CALL);

    /** SQLite's rule for the type of a column. */
    private static final String IS_TEXT =
            "c.type NOT LIKE '%int%' AND (c.type LIKE '%char%' OR c.type LIKE '%clob%' OR c.type LIKE '%text%')";

    private static final String IS_REAL = "upper(substr(c.type, 1, 4)) IN ('REAL', 'FLOA', 'DOUB', 'NUME', 'DECI')";

    private static final String IS_DOUBLE = "upper(substr(c.type, 1, 4)) IN ('REAL', 'FLOA', 'DOUB')";
    private static final Set<String> INFINITIES = Set.of("Infinity", "-Infinity");

    /** The tables are those whose names are words of the statement. */
    private static final String COLUMNS_OF_STATEMENT = "SELECT c.name, " + IS_TEXT + """
             FROM (
              SELECT name FROM (SELECT name, type FROM sqlite_master UNION SELECT name, type FROM sqlite_temp_master)
              WHERE type IN ('table', 'view') AND instr(?, ' ' || lower(name) || ' ') LIMIT -1 OFFSET 0
            ) t, pragma_table_info(t.name) c""";

    /**
     * The parameters of a statement that meet a text column, each by its start.
     *
     * @param texts the parameters that are inserted into a text column
     * @param equalities the parameters that must equal a stored text
     * @param reals the parameters that are inserted into a column for fractions instead
     * @param doubles the part of {@code reals} whose column is declared to round
     * @param neighbours the name of the column beside the parameter
     * @param calls the name of the function beside the parameter, if that gives a text
     */
    private record Places(
            Set<Integer> texts,
            Set<Integer> equalities,
            Set<Integer> reals,
            Set<Integer> doubles,
            Map<Integer, String> neighbours,
            Map<Integer, String> calls) {}

    /** Names in lower case. */
    private record Columns(List<String> all, Set<String> matching) {}

    private final Connection connection;

    /** Kept from the check before the transaction: one that reads before it writes does not wait for other writers. */
    private final Map<String, Places> placesByText = new HashMap<>();

    SqliteTextColumns(Connection connection) {
        this.connection = connection;
    }

    Bound fit(SqlText text, Bound bound) throws SQLException {
        var values = new ArrayList<@Nullable Object>(bound.values());
        for (int index = 0; index < values.size(); index++) {
            Parameter source = bound.sources().get(index);
            if (values.get(index) instanceof String word
                    && INFINITIES.contains(word)
                    && places(text).reals.contains(source.start())) values.set(index, Double.valueOf(word));
            if (!(values.get(index) instanceof BigDecimal decimal)) continue;
            Places places = places(text);
            String neighbour = places.neighbours.get(source.start());
            String call = places.calls.get(source.start());
            boolean hasOneSpelling = decimal.toString().indexOf('E') < 0;
            if (places.texts.contains(source.start()) || (hasOneSpelling && places.equalities.contains(source.start())))
                values.set(index, decimal.toString());
            else if (places.doubles.contains(source.start()) && isFractionInRange(decimal))
                values.set(index, decimal.doubleValue());
            else if (call != null)
                throw SqlFailure.lasting("the parameter :" + source.name() + " is the number " + decimal
                        + ", which SQLite takes for smaller than every text from " + call
                        + "(…). Pass it as a text, or compare numbers with CAST(" + call + "(…) AS REAL)");
            else if (neighbour != null) checkSpelling(decimal, source, neighbour);
        }
        return new Bound(bound.sql(), values, bound.sources());
    }

    private static boolean isFractionInRange(BigDecimal decimal) {
        double magnitude = Math.abs(decimal.doubleValue());
        return decimal.scale() > 0 && magnitude >= Double.MIN_NORMAL && Double.isFinite(magnitude);
    }

    /** For a change of the schema. */
    void forget() {
        placesByText.clear();
    }

    private Places places(SqlText text) throws SQLException {
        Places places = placesByText.get(text.text());
        if (places == null) {
            places = findPlaces(text);
            placesByText.put(text.text(), places);
        }
        return places;
    }

    private Places findPlaces(SqlText text) throws SQLException {
        String spaced = " " + text.unquoted().toLowerCase(Locale.ROOT).replaceAll("(?U)\\W++", " ") + " ";
        Columns columns = columns(COLUMNS_OF_STATEMENT, spaced);
        Map<Integer, String> neighbours = neighbours(text, columns.matching);
        Map<Integer, String> calls = calls(text);
        var equalities = new HashSet<Integer>();
        for (int start : SqliteEqualities.in(text)) {
            String column = neighbours.get(start);
            boolean keepsDigits = calls.containsKey(start) && !calls.get(start).matches("(?i)printf|format");
            if (keepsDigits || (column != null && Collections.frequency(columns.all, column) == 1))
                equalities.add(start);
        }
        return new Places(
                inserted(text, IS_TEXT),
                equalities,
                inserted(text, IS_REAL),
                inserted(text, IS_DOUBLE),
                neighbours,
                calls);
    }

    private Set<Integer> inserted(SqlText text, String condition) throws SQLException {
        Optional<SqliteInsert> found = SqliteInsert.of(text);
        if (found.isEmpty()) return Set.of();
        SqliteInsert insert = found.get();
        String sql = "SELECT c.name, " + condition + " FROM pragma_table_info(?, ?) c ORDER BY c.cid";
        Columns table = columns(sql, insert.table(), insert.schema());
        List<String> row = insert.columns().isEmpty() ? table.all : insert.columns();
        var starts = new HashSet<Integer>();
        insert.positions().forEach((start, position) -> {
            if (position < row.size() && table.matching.contains(row.get(position))) starts.add(start);
        });
        return starts;
    }

    private static Map<Integer, String> neighbours(SqlText text, Set<String> texts) {
        String words = text.unquoted();
        var neighbours = new HashMap<Integer, String>();
        var starts = new TreeSet<Integer>();
        Matcher after = COLUMN_AFTER.matcher(words);
        for (Parameter parameter : text.parameters()) {
            starts.add(parameter.start());
            if (after.region(parameter.end(), words.length()).lookingAt() && texts.contains(column(after)))
                neighbours.put(parameter.start(), column(after));
        }
        for (Matcher before = COLUMN_BEFORE.matcher(words); before.find(); )
            if (texts.contains(column(before)))
                for (int start : starts.subSet(before.start("operands"), before.end("operands")))
                    neighbours.put(start, column(before));
        return neighbours;
    }

    /** Unlike a column, the result of a function does not turn the number beside it into a text. */
    private static Map<Integer, String> calls(SqlText text) {
        String words = text.unquoted();
        var calls = new HashMap<Integer, String>();
        Matcher after = CALL_AFTER.matcher(words);
        for (Parameter parameter : text.parameters())
            if (after.region(parameter.end(), words.length()).lookingAt())
                calls.put(parameter.start(), after.group("function"));
        for (Matcher before = CALL_BEFORE.matcher(words); before.find(); )
            for (Parameter parameter : text.parameters())
                if (parameter.start() >= before.start("operands") && parameter.start() < before.end("operands"))
                    calls.put(parameter.start(), before.group("function"));
        return calls;
    }

    private static String column(Matcher match) {
        return match.group("column").toLowerCase(Locale.ROOT);
    }

    private Columns columns(String sql, @Nullable String... arguments) throws SQLException {
        var columns = new Columns(new ArrayList<>(), new HashSet<>());
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int index = 0; index < arguments.length; index++) query.setString(index + 1, arguments[index]);
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    columns.all.add(rows.getString(1).toLowerCase(Locale.ROOT));
                    if (rows.getBoolean(2)) columns.matching.add(columns.all.getLast());
                }
            }
        }
        return columns;
    }

    private void checkSpelling(BigDecimal decimal, Parameter source, String column) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("SELECT CAST(? AS TEXT)")) {
            query.setObject(1, SqliteNumbers.exact(decimal));
            try (ResultSet text = query.executeQuery()) {
                if (text.next() && !text.getString(1).equals(decimal.toString()))
                    throw SqlFailure.lasting("the parameter :" + source.name() + " is the number " + decimal
                            + ", which SQLite turns into '" + text.getString(1) + "' for the text column " + column
                            + ". Pass it as a text, or compare numbers with CAST(" + column + " AS REAL)");
            }
        }
    }
}

package io.mobula.workflow.spi.jdbc;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Reads and binds the values of one connection, and changes none of them.
 *
 * <p>Thread safety: for one thread.
 */
public final class JdbcValues {
    private static final int ROWS_PER_TRIP = 1_000;
    private static final int MAX_DUCKDB_DIGITS = 38;
    private static final int MAX_SHOWN_CHARACTERS = 100;
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    private final SqlDialect dialect;
    private final MySqlZone zone;

    private JdbcValues(SqlDialect dialect, MySqlZone zone) {
        this.dialect = dialect;
        this.zone = zone;
    }

    /** Adds the settings that a driver needs before it connects. */
    public static void configure(String url, Properties settings) {
        // Else the text of a value, such as an array, changes its form once a statement has run five times.
        if (url.startsWith("jdbc:postgresql:")) settings.setProperty("binaryTransfer", "false");
        if (isMySql(url)) settings.setProperty("yearIsDateType", "false");
    }

    /** MySQL sends all digits of a {@code FLOAT} only for a statement that the server has prepared. */
    public static void prepareOnServer(String url, Properties settings) {
        if (isMySql(url)) settings.setProperty("useServerPrepStmts", "true");
    }

    public static boolean isMySql(String url) {
        return url.matches("(?s)jdbc:(mysql|mariadb)[:+].*");
    }

    /** Call it before the connection begins a transaction. */
    public static JdbcValues of(Connection connection) throws SQLException {
        SqlDialect dialect = SqlDialect.of(connection);
        if (dialect == SqlDialect.SNOWFLAKE)
            try (Statement statement = connection.createStatement()) {
                // The driver gives all digits of a TIME only as a text, which has no fraction by default.
                statement.execute("ALTER SESSION SET TIME_OUTPUT_FORMAT = 'HH24:MI:SS.FF9'");
            }
        var values = new JdbcValues(dialect, new MySqlZone(connection));
        values.beforeRunning("");
        return values;
    }

    public SqlDialect dialect() {
        return dialect;
    }

    /** Must be called before the values of a text are bound, if that text or an earlier one may set the session's zone. */
    public void beforeRunning(String sql) throws SQLException {
        if (dialect == SqlDialect.MYSQL) zone.follow(sql);
    }

    /** Only for a connection that runs no SQL of the user. Other databases need no such step. */
    public void moveMySqlToUtc() throws SQLException {
        if (dialect == SqlDialect.MYSQL) zone.set("SET time_zone = '+00:00'");
    }

    /** Asks for rows in portions, so that a large result does not fill the heap. */
    public static void stream(Statement statement) throws SQLException {
        // MySQL's own driver loads all rows at once with any other size.
        boolean isMySql = statement.getClass().getName().startsWith("com.mysql.");
        statement.setFetchSize(isMySql ? Integer.MIN_VALUE : ROWS_PER_TRIP);
    }

    public List<JdbcField> fields(ResultSet result) throws SQLException {
        return JdbcField.all(result.getMetaData(), dialect);
    }

    /** The value in the class of the field's {@link JdbcField.Kind}, or else the database's text. */
    public @Nullable Object read(ResultSet row, JdbcField field) throws SQLException {
        int index = field.index();
        Object value = switch (field.kind()) {
            case BOOLEAN -> row.getBoolean(index);
            case FLAG -> row.getLong(index);
            case INTEGER -> integer(row, field);
            case DECIMAL -> decimal(row, index);
            case FLOAT -> row.getFloat(index);
            case DOUBLE -> row.getDouble(index);
            case TEXT, OTHER -> row.getString(index);
            case BYTES -> row.getBytes(index);
            case DATE, TIME, TIMESTAMP, INSTANT -> JdbcTimes.read(row, field, dialect, zone);
            case ANY -> ofSqlite(row, field);
        };
        if (value == null || row.wasNull()) return null;
        return value instanceof Integer small ? (Object) small.longValue() : value;
    }

    /** SQLite stores any bytes as a text, and its driver replaces those that are not UTF-8. */
    private static @Nullable Object ofSqlite(ResultSet row, JdbcField field) throws SQLException {
        Object value = row.getObject(field.index());
        if (value instanceof String text
                && text.indexOf(REPLACEMENT_CHARACTER) >= 0
                && !Arrays.equals(row.getBytes(field.index()), text.getBytes(StandardCharsets.UTF_8)))
            throw new SQLDataException(
                    "the column " + field.name() + " has a text that is not UTF-8: '"
                            + text.substring(0, Math.min(text.length(), MAX_SHOWN_CHARACTERS))
                            + "'. Cast it to BLOB in the query",
                    "22021");
        return value;
    }

    private static @Nullable Object integer(ResultSet row, JdbcField field) throws SQLException {
        if (field.typeName().equals("year")) return row.getLong(field.index());
        if (field.typeName().equals("bit")) {
            byte[] bits = row.getBytes(field.index());
            return bits == null ? null : whole(new BigInteger(1, bits));
        }
        String digits = row.getString(field.index());
        if (digits == null) return null;
        try {
            return Long.valueOf(digits);
        } catch (NumberFormatException _) {
            return row.getBigDecimal(field.index());
        }
    }

    private static Number whole(BigInteger number) {
        return number.bitLength() < Long.SIZE ? (Number) number.longValue() : new BigDecimal(number);
    }

    private static @Nullable Object decimal(ResultSet row, int index) throws SQLException {
        return switch (row.getObject(index)) {
            case null -> null;
            case BigDecimal number -> number;
            case BigInteger number -> new BigDecimal(number);
            case Double special when !Double.isFinite(special) -> special.toString();
            default -> row.getBigDecimal(index);
        };
    }

    /** @param value null, a boolean, a number, a text, bytes, or a date or time of {@code java.time} */
    public void bind(PreparedStatement statement, int index, @Nullable Object value) throws SQLException {
        switch (value) {
            case null -> statement.setNull(index, Types.NULL);
            case Number number
            when dialect == SqlDialect.SQLITE -> statement.setObject(index, SqliteNumbers.exact(number));
            case BigInteger large -> bind(statement, index, new BigDecimal(large));
            case BigDecimal number when dialect == SqlDialect.DUCKDB -> statement.setObject(index, forDuckDb(number));
            case Long small
            when small == small.intValue() -> statement.setInt(index, small.intValue()); // fits more functions
            case Float real -> statement.setDouble(index, real); // drivers may send only its shortest digits
            // PostgreSQL does not convert a varchar to a date or to JSON, but it does convert a text without a type.
            case String text when dialect == SqlDialect.POSTGRES -> statement.setObject(index, text, Types.OTHER);
            case String text -> statement.setString(index, text);
            case byte[] bytes -> statement.setBytes(index, bytes);
            case OffsetDateTime instant
            when dialect == SqlDialect.MYSQL -> bind(statement, index, zone.localTime(instant));
            // DuckDB's driver would pass it through the Julian calendar.
            case LocalDate date when dialect == SqlDialect.DUCKDB -> statement.setString(index, date.toString());
            // MySQL's drivers shift or cut these classes, and Snowflake's driver refuses them.
            case Temporal time
            when dialect == SqlDialect.MYSQL || dialect == SqlDialect.SNOWFLAKE ->
                statement.setString(index, JdbcTimes.text(time));
            default -> statement.setObject(index, value);
        }
    }

    /** DuckDB's driver changes a decimal that its type {@code DECIMAL} cannot hold. */
    private static Number forDuckDb(BigDecimal number) throws SQLDataException {
        for (BigDecimal form : List.of(number, number.stripTrailingZeros())) {
            long digits = Math.max((long) form.precision() - form.scale(), 0) + Math.max(form.scale(), 0);
            if (digits <= MAX_DUCKDB_DIGITS) return form.setScale(Math.max(form.scale(), 0));
        }
        double real = number.doubleValue();
        if (Double.isFinite(real) && BigDecimal.valueOf(real).compareTo(number) == 0) return real;
        throw new SQLDataException(
                "DuckDB cannot hold the number " + number + " exactly: its decimals have " + MAX_DUCKDB_DIGITS
                        + " digits. Round the number, or pass it as a text",
                "22003");
    }
}

package io.mobula.data.jdbc;

import io.mobula.data.Column;
import io.mobula.data.text.Digits;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Gives the columns of a JDBC result their types in a table, and reads their values without the JVM's time zone. */
final class JdbcColumn {
    static final String INSTANT = "TIMESTAMP WITH TIME ZONE";

    /** The scale of decimals for which the database states none, such as sums. */
    private static final int OPEN_SCALE = 10;

    static final int MICRO_DIGITS = 6;
    private static final int NANOS_PER_MICRO = 1_000;

    private JdbcColumn() {}

    static List<Column> all(ResultSetMetaData result) throws SQLException {
        var columns = new ArrayList<Column>();
        for (int i = 1; i <= result.getColumnCount(); i++)
            columns.add(new Column(result.getColumnLabel(i), type(result, i)));
        return columns;
    }

    /** Types without a counterpart, such as arrays and intervals, are text. */
    private static String type(ResultSetMetaData result, int index) throws SQLException {
        String name = String.valueOf(result.getColumnTypeName(index)).toLowerCase(Locale.ROOT);
        if (name.equals("timestamptz") || name.equals("datetimeoffset")) return INSTANT;
        if (name.equals("uuid")) return "UUID";
        if (name.equals("timestamp_ns")) return "TIMESTAMP_NS";
        if (name.equals("timetz") || (name.equals("money") && result.getColumnType(index) == Types.DOUBLE))
            return "VARCHAR";
        boolean unsigned = name.contains("unsigned");
        return switch (result.getColumnType(index)) {
            case Types.BOOLEAN -> "BOOLEAN";
            case Types.BIT -> name.startsWith("bool") || result.getPrecision(index) == 1 ? "BOOLEAN" : "VARCHAR";
            case Types.TINYINT, Types.SMALLINT -> unsigned ? "INTEGER" : "SMALLINT";
            case Types.INTEGER -> unsigned ? "BIGINT" : "INTEGER";
            case Types.BIGINT -> unsigned ? "UBIGINT" : "BIGINT";
            case Types.REAL -> "FLOAT";
            case Types.FLOAT, Types.DOUBLE ->
                "java.lang.Float".equals(result.getColumnClassName(index)) ? "FLOAT" : "DOUBLE";
            case Types.NUMERIC, Types.DECIMAL -> decimal(result.getPrecision(index), result.getScale(index));
            case Types.DATE -> "DATE";
            case Types.TIME -> "TIME";
            case Types.TIMESTAMP -> result.getScale(index) > MICRO_DIGITS ? "TIMESTAMP_NS" : "TIMESTAMP";
            case Types.TIMESTAMP_WITH_TIMEZONE -> INSTANT;
            case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> "BLOB";
            default -> "VARCHAR";
        };
    }

    /** How many digits of a second's fraction a column of times keeps. DuckDB's driver does not say it. */
    static int digitsOfSecond(Connection connection, ResultSetMetaData result, int index) throws SQLException {
        if (!connection.getMetaData().getDatabaseProductName().equals("DuckDB")) return result.getScale(index);
        return switch (result.getColumnTypeName(index)) {
            case "TIMESTAMP_S" -> 0;
            case "TIMESTAMP_MS" -> 3;
            default -> MICRO_DIGITS;
        };
    }

    private static String decimal(int digits, int scale) {
        boolean isStated = digits > 0 && digits <= Digits.MAX_DECIMAL_DIGITS && scale >= 0 && scale <= digits;
        return "DECIMAL(" + (isStated ? digits + "," + scale : Digits.MAX_DECIMAL_DIGITS + "," + OPEN_SCALE) + ")";
    }

    /** The value as {@code PlainCsv} takes it. Failure: {@code SQLDataException} if the type would round it. */
    static @Nullable String text(ResultSet row, int index, Column column) throws SQLException {
        Object value = switch (column.type()) {
            case "BOOLEAN" -> row.getBoolean(index);
            case "FLOAT" -> row.getFloat(index);
            case "DOUBLE" -> row.getDouble(index);
            case "BLOB" -> row.getBytes(index);
            case "DATE" -> row.getObject(index, LocalDate.class);
            case "TIME" -> row.getObject(index, LocalTime.class);
            case "TIMESTAMP", "TIMESTAMP_NS" -> row.getObject(index, LocalDateTime.class);
            case INSTANT -> row.getObject(index, OffsetDateTime.class);
            default -> column.type().startsWith("DECIMAL") ? row.getBigDecimal(index) : row.getString(index);
        };
        if (value == null || row.wasNull()) return null;
        return switch (value) {
            case byte[] bytes -> HexFormat.of().formatHex(bytes);
            case BigDecimal number -> exact(number, column);
            case LocalTime time -> time(time, column);
            case LocalDateTime local -> local.toLocalDate() + " " + time(local.toLocalTime(), column);
            case OffsetDateTime instant -> {
                OffsetDateTime utc = instant.getYear() > 9999 || instant.getYear() < 1
                        ? instant
                        : instant.withOffsetSameInstant(ZoneOffset.UTC);
                yield utc.toLocalDate() + " " + time(utc.toLocalTime(), column) + utc.getOffset();
            }
            default -> value.toString();
        };
    }

    private static String exact(BigDecimal number, Column column) throws SQLDataException {
        String type = column.type();
        int scale = Integer.parseInt(type, type.indexOf(',') + 1, type.length() - 1, 10);
        if (number.scale() > scale && number.stripTrailingZeros().scale() > scale) throw rounded(number, column);
        return number.toPlainString();
    }

    private static String time(LocalTime time, Column column) throws SQLDataException {
        if (time.toNanoOfDay() % NANOS_PER_MICRO != 0 && !column.type().equals("TIMESTAMP_NS"))
            throw rounded(time, column);
        return DateTimeFormatter.ISO_LOCAL_TIME.format(time);
    }

    private static SQLDataException rounded(Object value, Column column) {
        return new SQLDataException("the column " + column + " would round " + value + ". Cast it in the query");
    }
}

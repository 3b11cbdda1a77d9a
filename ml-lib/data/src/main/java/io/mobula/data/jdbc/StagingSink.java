package io.mobula.data.jdbc;

import io.mobula.api.Mobula;
import io.mobula.data.Column;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Sink;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import io.mobula.workflow.spi.SqliteNumbers;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.CancellationException;

/**
 * Inserts the rows of one attempt into the staging table.
 *
 * @param targets the database's column for each column of the rows
 */
record StagingSink(Database database, String staging, List<Target> targets) implements Sink<StagingSink.Attempt> {
    private static final int BATCH_ROWS = 1_000;

    /** @param digitsOfSecond counts only for times */
    record Target(Column column, int digitsOfSecond) implements Serializable {}

    /** @param hash the sum of the rows' hashes, which depends neither on their order nor on the shards */
    record Attempt(String id, long hash) implements Serializable {}

    @Override
    public Output<Attempt> write(ShardRun run, Relation rows) throws IOException {
        Session session = run.session();
        String converted = session.newName();
        var values = new StringJoiner(", ");
        for (int i = 0; i < targets.size(); i++)
            values.add(convert(rows.schema().columns().get(i), targets.get(i)) + " AS c" + i);
        // DuckDB reports no cause for an error in a streamed result, so all is computed first.
        session.execute("CREATE TEMP TABLE " + converted + " AS SELECT " + values + rows.from());
        Object sum = session.rows("SELECT CAST(coalesce(sum(hash(t)), 0) AS VARCHAR) FROM " + converted + " t")
                .getFirst()
                .getFirst();
        String attempt = UUID.randomUUID().toString();
        long count = database.with(Mobula.current(), "insert rows", connection -> {
            try (Statement reading = session.handOver();
                    ResultSet result = reading.executeQuery("FROM " + converted)) {
                return insert(connection, result, attempt);
            }
        });
        return new Output<>(new Attempt(attempt, new BigInteger(String.valueOf(sum)).longValue()), count);
    }

    /** Databases round silently, so a value must come back unchanged from the type of its column. */
    private static String convert(Column source, Target target) {
        String type = target.column().type();
        String value = Sql.name(source.name());
        String cast = "CAST(" + value + " AS " + type + ")";
        var losses = new ArrayList<String>();
        if (!source.type().equals(type) && !type.equals("VARCHAR"))
            losses.add("TRY_CAST(TRY_" + cast + " AS " + source.type() + ") IS DISTINCT FROM " + value);
        int lostDigits = JdbcColumn.MICRO_DIGITS - target.digitsOfSecond();
        if (type.startsWith("TIME") && lostDigits > 0)
            losses.add("microsecond(TRY_" + cast + ") % 1" + "0".repeat(lostDigits) + " <> 0");
        if (!losses.isEmpty()) {
            String refusal = Sql.text("The database's column " + target.column() + " cannot hold exactly the value ");
            cast = "CASE WHEN " + String.join(" OR ", losses) + " THEN error(" + refusal + " || CAST(" + value
                    + " AS VARCHAR) || '. Cast or round it first.') ELSE " + cast + " END";
        }
        return type.equals("BLOB") ? cast : "CAST(" + cast + " AS VARCHAR)";
    }

    private long insert(Connection connection, ResultSet rows, String attempt) throws SQLException {
        String insert = "INSERT INTO " + Identifiers.table(connection, staging) + " ("
                + JdbcOutput.names(connection, targets) + ", " + JdbcOutput.ATTEMPT + ") VALUES ("
                + "?, ".repeat(targets.size()) + "'" + attempt + "')";
        String product = connection.getMetaData().getDatabaseProductName();
        // PostgreSQL converts text into types such as JSON only if the parameter has no type.
        boolean untyped = product.equals("PostgreSQL");
        long count = 0;
        try (PreparedStatement statement = connection.prepareStatement(insert)) {
            while (rows.next()) {
                if (Thread.currentThread().isInterrupted())
                    throw new CancellationException("The write was interrupted");
                for (int i = 1; i <= targets.size(); i++) {
                    String type = targets.get(i - 1).column().type();
                    if (type.equals("BLOB")) statement.setBytes(i, rows.getBytes(i));
                    else if (untyped) statement.setObject(i, rows.getString(i), Types.OTHER);
                    else if (rows.getString(i) == null) statement.setObject(i, null);
                    else statement.setObject(i, fitted(value(rows.getString(i), type), product));
                }
                statement.addBatch();
                if (++count % BATCH_ROWS == 0) statement.executeBatch();
            }
            if (count % BATCH_ROWS != 0) statement.executeBatch();
        }
        connection.commit();
        return count;
    }

    private static Object fitted(Object value, String product) throws SQLException {
        if (!product.equals(SqliteNumbers.PRODUCT)) return value;
        return switch (value) {
            // The zeros at the end come from the type of the column, and would turn an integer into a double.
            case BigDecimal padded ->
                SqliteNumbers.exact(new BigDecimal(padded.stripTrailingZeros().toPlainString()));
            case Number number -> SqliteNumbers.exact(number);
            default -> value;
        };
    }

    /** @param text as DuckDB writes it in the zone UTC */
    private static Object value(String text, String type) {
        return switch (type) {
            case "VARCHAR", "UUID" -> text;
            case "BOOLEAN" -> Boolean.valueOf(text);
            case "SMALLINT", "INTEGER", "BIGINT" -> Long.valueOf(text);
            case "FLOAT", "DOUBLE" ->
                Double.valueOf(text.replace("inf", "Infinity").replace("nan", "NaN"));
            case "DATE" -> LocalDate.parse(text);
            case "TIME" -> LocalTime.parse(text);
            case "TIMESTAMP", "TIMESTAMP_NS" -> LocalDateTime.parse(text.replace(' ', 'T'));
            case JdbcColumn.INSTANT ->
                LocalDateTime.parse(text.replace(' ', 'T').replace("+00", "")).atOffset(ZoneOffset.UTC);
            default -> new BigDecimal(text);
        };
    }
}

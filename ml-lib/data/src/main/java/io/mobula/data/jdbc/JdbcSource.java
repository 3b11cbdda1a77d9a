package io.mobula.data.jdbc;

import io.mobula.api.Mobula;
import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Shard;
import io.mobula.data.plan.Source;
import io.mobula.data.sql.Session;
import io.mobula.data.text.PlainCsv;
import java.io.IOException;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a query.
 *
 * @param splitColumn a column of whole numbers whose ranges are the shards, or null for one shard
 */
public record JdbcSource(
        Database database, String query, @Nullable String splitColumn, int shards) implements Source {
    private static final int MAX_SHARDS = 10_000;
    private static final int FETCH_ROWS = 2_000;
    private static final String ACTION = "run the query";

    public JdbcSource {
        if (shards < 1 || shards > MAX_SHARDS)
            throw new IllegalArgumentException("A query can have 1 to " + MAX_SHARDS + " shards, not " + shards);
        query = query.replaceFirst("[;\\s]+$", "");
    }

    @Override
    public Scan open(Job job) {
        Schema schema = ask(job, connection -> {
            try (Statement statement = connection.createStatement();
                    ResultSet none = statement.executeQuery("SELECT *" + from() + " WHERE 1 = 0")) {
                return new Schema(JdbcColumn.all(none.getMetaData()));
            }
        });
        if (splitColumn == null) return new Scan(schema, () -> List.of(part(job, query, schema)));
        Column column = schema.column(splitColumn);
        if (!column.type().matches(".*INT(EGER)?|DECIMAL\\(\\d+,0\\)"))
            throw new TableException(
                    TableException.Code.TABLE_BAD_COLUMN,
                    "A query is split by a column of whole numbers, but " + column + " is none.");
        return new Scan(
                schema,
                () -> ask(job, connection -> conditions(connection, column)).stream()
                        .map(condition -> part(job, "SELECT *" + from() + " WHERE " + condition, schema))
                        .toList());
    }

    /** Without {@code ORDER BY}, a database may return the rows in another order each time. */
    private Part part(Job job, String rows, Schema schema) {
        boolean isOrdered = query.matches("(?is).*\\bORDER\\s+BY\\b.*");
        return new Part(database, rows, schema, job.drawsByPosition() && !isOrdered);
    }

    /** The line break ends a comment at the end of the query. */
    private String from() {
        return " FROM (" + query + "\n) mobula_query";
    }

    private <R> R ask(Job job, Database.Use<R> use) {
        try {
            return database.with(job.mobula(), ACTION, use);
        } catch (IOException e) {
            throw database.failure(ACTION, e.toString());
        }
    }

    /** Conditions of which every row meets exactly one, even if its value is null or was added since. */
    private List<String> conditions(Connection connection, Column column) throws SQLException {
        String name = Identifiers.quote(connection, column.name());
        List<BigInteger> cuts;
        try (Statement statement = connection.createStatement();
                ResultSet range = statement.executeQuery("SELECT MIN(" + name + "), MAX(" + name + ")" + from())) {
            if (!range.next() || range.getString(1) == null || shards == 1) return List.of("1 = 1");
            BigInteger min = range.getBigDecimal(1).toBigInteger();
            BigInteger count =
                    range.getBigDecimal(2).toBigInteger().subtract(min).add(BigInteger.ONE);
            cuts = IntStream.range(1, shards)
                    .mapToObj(i -> min.add(count.multiply(BigInteger.valueOf(i)).divide(BigInteger.valueOf(shards))))
                    .distinct()
                    .toList();
        }
        var conditions = new ArrayList<>(List.of(name + " < " + cuts.getFirst() + " OR " + name + " IS NULL"));
        for (int i = 0; i < cuts.size(); i++)
            conditions.add(name + " >= " + cuts.get(i)
                    + (i + 1 < cuts.size() ? " AND " + name + " < " + cuts.get(i + 1) : ""));
        return conditions;
    }

    @Override
    public String describe() {
        return "read " + database.url() + ": " + query.replaceAll("\\s+", " ")
                + (splitColumn == null ? "" : " in " + shards + " ranges of " + splitColumn);
    }

    private record Part(Database database, String query, Schema schema, boolean sorts) implements Shard {
        @Override
        public String open(Session session) throws IOException {
            return database.with(Mobula.current(), ACTION, connection -> {
                try (var plain = new PlainCsv(session, schema);
                        Statement statement = connection.createStatement()) {
                    statement.setFetchSize(FETCH_ROWS);
                    try (ResultSet rows = statement.executeQuery(query)) {
                        copy(rows, plain);
                    }
                    return sorts ? "SELECT * FROM (" + plain.query() + ") ORDER BY ALL" : plain.query();
                }
            });
        }

        private void copy(ResultSet rows, PlainCsv plain) throws SQLException, IOException {
            List<Column> columns = JdbcColumn.all(rows.getMetaData());
            if (!columns.equals(schema.columns()))
                throw database.failure(ACTION, "its columns have changed from " + schema.columns() + " to " + columns);
            var values = new ArrayList<@Nullable String>();
            while (rows.next()) {
                if (Thread.currentThread().isInterrupted())
                    throw new CancellationException("The query was interrupted");
                values.clear();
                for (int i = 0; i < columns.size(); i++) values.add(JdbcColumn.text(rows, i + 1, columns.get(i)));
                plain.add(values);
            }
        }
    }
}

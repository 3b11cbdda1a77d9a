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
import io.mobula.workflow.spi.jdbc.JdbcField;
import io.mobula.workflow.spi.jdbc.JdbcValues;
import java.io.IOException;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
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
    private static final String ACTION = "run the query";

    public JdbcSource {
        if (shards < 1 || shards > MAX_SHARDS)
            throw new IllegalArgumentException("A query can have 1 to " + MAX_SHARDS + " shards, not " + shards);
        query = query.replaceFirst("[;\\s]+$", "");
    }

    @Override
    public Scan open(Job job) {
        Schema schema = ask(job, (connection, mapping) -> QuerySchema.find(connection, mapping, query));
        var whole = new Scan(schema, () -> List.of(part(job, query, schema)));
        if (splitColumn == null) return whole;
        Column column = schema.column(splitColumn);
        if (!column.type().matches(".*INT(EGER)?|DECIMAL\\(\\d+,0\\)"))
            throw new TableException(
                    TableException.Code.TABLE_BAD_COLUMN,
                    "A query is split by a column of whole numbers, but " + column + " is none.");
        // Ranges would mix the order, and each range could choose other rows for a LIMIT.
        if (isOrdered()) return whole;
        return new Scan(
                schema,
                () -> ask(job, (connection, _) -> conditions(connection, column)).stream()
                        .map(condition -> part(job, "SELECT *" + Queries.from(query) + " WHERE " + condition, schema))
                        .toList());
    }

    /** Without {@code ORDER BY}, a database may return the rows in another order each time. */
    private Part part(Job job, String rows, Schema schema) {
        return new Part(database, rows, schema, job.drawsByPosition() && !isOrdered());
    }

    private boolean isOrdered() {
        return query.matches("(?is).*\\bORDER\\s+BY\\b.*");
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
                ResultSet range =
                        statement.executeQuery("SELECT MIN(" + name + "), MAX(" + name + ")" + Queries.from(query))) {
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
                + (splitColumn == null || isOrdered() ? "" : " in " + shards + " ranges of " + splitColumn);
    }

    private record Part(Database database, String query, Schema schema, boolean sorts) implements Shard {
        @Override
        public String open(Session session) throws IOException {
            return database.with(Mobula.current(), ACTION, (connection, mapping) -> {
                try (var plain = new PlainCsv(session, schema)) {
                    long _ = Queries.streamLarge(connection, query, rows -> copy(rows, mapping, plain));
                    return sorts ? "SELECT * FROM (" + plain.query() + ") ORDER BY ALL" : plain.query();
                }
            });
        }

        private long copy(ResultSet rows, JdbcValues mapping, PlainCsv plain) throws SQLException, IOException {
            List<JdbcField> fields = mapping.fields(rows);
            checkNames(fields.stream().map(JdbcField::name).toList());
            List<ColumnType> types = schema.columns().stream()
                    .map(column -> ColumnType.of(column.type()))
                    .toList();
            long count = 0;
            for (; Queries.next(rows); count++) {
                for (int i = 0; i < fields.size(); i++) {
                    Object value = mapping.read(rows, fields.get(i));
                    String text = value == null ? null : types.get(i).exactText(value);
                    if (value != null && text == null)
                        throw database.failure(
                                ACTION,
                                "the column " + schema.columns().get(i) + " cannot hold exactly the value "
                                        + SameValue.describe(value) + ". Cast or round it in the query");
                    plain.addValue(text);
                }
                plain.endRow();
            }
            return count;
        }

        /** Types may differ from those of a subquery, so each value is checked instead. MySQL renames a long expression there. */
        private void checkNames(List<String> names) {
            List<String> expected = schema.names();
            boolean areSame = names.size() == expected.size()
                    && IntStream.range(0, names.size())
                            .allMatch(i -> names.get(i).equals(expected.get(i))
                                    || expected.get(i).startsWith("Name_exp_"));
            if (!areSame) throw database.failure(ACTION, "its columns have changed from " + expected + " to " + names);
        }
    }
}

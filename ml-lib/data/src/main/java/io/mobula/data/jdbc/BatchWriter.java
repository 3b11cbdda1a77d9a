package io.mobula.data.jdbc;

import io.mobula.data.TableException;
import io.mobula.workflow.spi.jdbc.JdbcField;
import io.mobula.workflow.spi.jdbc.JdbcValues;
import io.mobula.workflow.spi.jdbc.SqlDialect;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Inserts batches into the staging table, and reads each one back. Databases round, cut and pad values without an error,
 * and no driver tells all such rules.
 */
final class BatchWriter {
    /** PostgreSQL's types that travel as texts, and whose columns can limit the precision. An underscore marks an array. */
    private static final Set<String> ROUNDING_TYPES =
            Set.of("interval", "timetz", "_interval", "_timetz", "_time", "_timestamp", "_timestamptz");

    private final Connection connection;
    private final JdbcValues mapping;
    private final String staging;
    private final List<Target> targets;
    private final String attempt;
    private long writtenRows;

    /** @param staging the quoted name of the table */
    BatchWriter(Connection connection, JdbcValues mapping, String staging, List<Target> targets, String attempt) {
        this.connection = connection;
        this.mapping = mapping;
        this.staging = staging;
        this.targets = targets;
        this.attempt = attempt;
    }

    /** Commits the rows. They count only if the attempt does. */
    void write(List<List<@Nullable Object>> rows) throws SQLException, IOException {
        try {
            insert(targets, rows);
        } catch (SQLException refused) {
            throw explain(refused, rows);
        }
        // Otherwise SQL Server would wait for the open batches of other tasks.
        String hint = mapping.dialect() == SqlDialect.SQL_SERVER ? " WITH (NOLOCK)" : "";
        String query = "SELECT " + JdbcOutput.names(connection, targets) + " FROM " + staging + hint + " WHERE "
                + JdbcOutput.ATTEMPT + " = '" + attempt + "' AND " + JdbcOutput.ROW + " >= " + writtenRows
                + " ORDER BY " + JdbcOutput.ROW;
        writtenRows += Queries.stream(connection, query, stored -> compare(rows, stored));
        connection.commit();
    }

    private void insert(List<Target> columns, List<List<@Nullable Object>> rows) throws SQLException {
        String insert = "INSERT INTO " + staging + " (" + JdbcOutput.names(connection, columns) + ", " + JdbcOutput.ROW
                + ", " + JdbcOutput.ATTEMPT + ") VALUES (" + "?, ".repeat(columns.size() + 1) + "'" + attempt + "')";
        try (PreparedStatement statement = connection.prepareStatement(insert)) {
            long number = writtenRows;
            for (List<@Nullable Object> row : rows) {
                for (int i = 0; i < columns.size(); i++) bind(statement, i + 1, row.get(i), columns.get(i));
                statement.setLong(columns.size() + 1, number++);
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    /** A null has the type of its column, because some drivers want one type for a parameter in all rows of a batch. */
    private void bind(PreparedStatement statement, int index, @Nullable Object value, Target target)
            throws SQLException {
        if (value == null && target.form() == Target.Form.BYTES) statement.setBytes(index, null);
        else if (mapping.dialect() == SqlDialect.POSTGRES && value instanceof Boolean truth)
            mapping.bind(statement, index, truth ? "1" : "0"); // this fits bit(1) too
        else mapping.bind(statement, index, value);
    }

    /** Returns the number of rows. */
    private int compare(List<List<@Nullable Object>> rows, ResultSet stored) throws SQLException {
        List<JdbcField> fields = mapping.fields(stored);
        var respelled = new LinkedHashMap<Target, Map<String, String>>();
        for (List<@Nullable Object> row : rows) {
            if (!stored.next()) throw new SQLException("the database has lost a row of the table " + staging);
            for (int i = 0; i < fields.size(); i++) {
                Object found = mapping.read(stored, fields.get(i));
                if (!SameValue.isSame(row.get(i), found, targets.get(i).field()))
                    throw changed(targets.get(i), row.get(i), found);
                if (found != null && isJudgedByServer(targets.get(i)))
                    respelled
                            .computeIfAbsent(targets.get(i), _ -> new LinkedHashMap<>())
                            .put(String.valueOf(row.get(i)), found.toString());
            }
        }
        for (var column : respelled.entrySet()) compareOnServer(column.getKey(), column.getValue());
        return rows.size();
    }

    private boolean isJudgedByServer(Target target) {
        return mapping.dialect() == SqlDialect.POSTGRES
                && ROUNDING_TYPES.contains(target.field().typeName());
    }

    /** A cast to the bare type keeps all fields and digits, which a column such as {@code interval day} cuts. */
    private void compareOnServer(Target target, Map<String, String> storedBySent) throws SQLException {
        String type = target.field().typeName();
        String query = "SELECT sent, kept FROM unnest(?, ?) t(sent, kept) WHERE CAST(sent AS " + type
                + ") <> CAST(kept AS " + type + ") LIMIT 1";
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            statement.setArray(
                    1, connection.createArrayOf("text", storedBySent.keySet().toArray()));
            statement.setArray(
                    2, connection.createArrayOf("text", storedBySent.values().toArray()));
            try (ResultSet differing = statement.executeQuery()) {
                if (differing.next()) throw changed(target, differing.getString(1), differing.getString(2));
            }
        }
    }

    private static TableException changed(Target target, @Nullable Object sent, @Nullable Object stored) {
        return new TableException(
                TableException.Code.TABLE_QUERY_FAILED,
                target.refusal(SameValue.describe(sent)) + ", and would store " + SameValue.describe(stored)
                        + ". Cast or round it first.");
    }

    /** The error of a batch seldom names the column and the value, so they are searched for by trial. */
    private SQLException explain(SQLException refused, List<List<@Nullable Object>> rows) {
        try {
            connection.rollback();
            for (int i = 0; i < targets.size(); i++) {
                int column = i;
                Target target = targets.get(i);
                List<List<@Nullable Object>> values = rows.stream()
                        .<List<@Nullable Object>>map(row -> row.subList(column, column + 1))
                        .toList();
                if (refusal(target, List.of(Collections.<@Nullable Object>singletonList(null)))
                        .isPresent()) return refused; // the cause is no value
                if (refusal(target, values).isEmpty()) continue;
                while (values.size() > 1) {
                    List<List<@Nullable Object>> half = values.subList(0, values.size() / 2);
                    values = refusal(target, half).isPresent() ? half : values.subList(half.size(), values.size());
                }
                Optional<String> cause = refusal(target, values);
                if (cause.isPresent())
                    return new SQLException(
                            target.refusal(SameValue.describe(values.getFirst().getFirst())) + ". " + cause.get());
            }
        } catch (SQLException _) {
            // The connection is lost.
        }
        return refused;
    }

    /** Tries to insert these values of one column, and takes them back. */
    private Optional<String> refusal(Target target, List<List<@Nullable Object>> values) throws SQLException {
        try {
            insert(List.of(target), values);
            return Optional.empty();
        } catch (SQLException refused) {
            return Optional.of(String.valueOf(Objects.requireNonNullElse(refused.getNextException(), refused)
                    .getMessage()));
        } finally {
            connection.rollback();
        }
    }
}

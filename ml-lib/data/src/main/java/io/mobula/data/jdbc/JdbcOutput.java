package io.mobula.data.jdbc;

import io.mobula.data.Column;
import io.mobula.data.Jdbc;
import io.mobula.data.Schema;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.LoggerFactory;

/**
 * Writes a table of a database. Each attempt of a task fills a staging table with rows that carry its id. Then one
 * transaction moves the rows of the attempts that count, so a repeated task doubles no row.
 */
public final class JdbcOutput {
    static final String ATTEMPT = "mobula_attempt";

    /** Oracle accepts no longer lists. */
    private static final int MAX_LISTED_ATTEMPTS = 1_000;

    private final Job job;
    private final Database database;
    private final String table;
    private final String staging;

    public JdbcOutput(Job job, Database database, String table) {
        this.job = job;
        this.database = database;
        this.table = table;
        this.staging = table.substring(0, table.lastIndexOf('.') + 1) + "mobula_staging_"
                + UUID.randomUUID().toString().substring(24);
    }

    /** Returns the number of rows. */
    public long write(Stage stage, Jdbc.Mode mode) {
        List<Column> targets = run(connection -> createStaging(connection, stage.schema()));
        try {
            List<Sink.Output<String>> attempts =
                    job.run("write " + table, stage, new StagingSink(database, staging, targets));
            return run(connection -> commit(connection, targets, attempts, mode));
        } finally {
            dropStaging();
        }
    }

    private <R> R run(Database.Use<R> use) {
        try {
            return database.with(job.mobula(), "write the table " + table, use);
        } catch (IOException e) {
            throw database.failure("write the table " + table, e.toString());
        }
    }

    /** Returns the database's column for each of these. */
    private List<Column> createStaging(Connection connection, Schema schema) throws SQLException {
        String none = " FROM " + Identifiers.table(connection, table) + " WHERE 1 = 0";
        try (Statement statement = connection.createStatement()) {
            List<Column> targets;
            try (ResultSet empty = statement.executeQuery("SELECT *" + none)) {
                var existing = new Schema(JdbcColumn.all(empty.getMetaData()));
                targets = schema.names().stream().map(existing::column).toList();
            }
            statement.execute("CREATE TABLE " + Identifiers.table(connection, staging) + " AS SELECT "
                    + names(connection, targets) + ", CAST(NULL AS CHAR(36)) AS " + ATTEMPT + none);
            connection.commit();
            return targets;
        }
    }

    private long commit(Connection connection, List<Column> targets, List<Sink.Output<String>> attempts, Jdbc.Mode mode)
            throws SQLException {
        String target = Identifiers.table(connection, table);
        String names = names(connection, targets);
        String staged = " FROM " + Identifiers.table(connection, staging) + " WHERE " + ATTEMPT + " IN ";
        try (Statement statement = connection.createStatement()) {
            if (mode == Jdbc.Mode.REPLACE) statement.executeUpdate("DELETE FROM " + target);
            for (var some : attempts.stream()
                    .gather(Gatherers.windowFixed(MAX_LISTED_ATTEMPTS))
                    .toList()) {
                String ids = some.stream().map(Sink.Output::value).collect(Collectors.joining("', '", "('", "')"));
                statement.executeUpdate("INSERT INTO " + target + " (" + names + ") SELECT " + names + staged + ids);
            }
        }
        connection.commit();
        return attempts.stream().mapToLong(Sink.Output::rows).sum();
    }

    static String names(Connection connection, List<Column> columns) throws SQLException {
        return Identifiers.join(connection, columns.stream().map(Column::name).toList(), ", ");
    }

    private void dropStaging() {
        try {
            var _ = run(connection -> {
                try (Statement statement = connection.createStatement()) {
                    statement.execute("DROP TABLE " + Identifiers.table(connection, staging));
                }
                connection.commit();
                return true;
            });
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(JdbcOutput.class).warn("Drop the table {} yourself. {}", staging, e.getMessage());
        }
    }
}

package io.mobula.data.jdbc;

import io.mobula.data.Column;
import io.mobula.data.Jdbc;
import io.mobula.data.Schema;
import io.mobula.data.jdbc.StagingSink.Attempt;
import io.mobula.data.jdbc.StagingSink.Target;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a table of a database. Each attempt of a task fills a staging table with rows that carry its id. Then one
 * transaction moves the rows of the attempts that count, so a repeated task doubles no row.
 */
public final class JdbcOutput {
    static final String ATTEMPT = "mobula_attempt";

    private static final Logger LOG = LoggerFactory.getLogger(JdbcOutput.class);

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
        this.staging = beside("mobula_staging_" + UUID.randomUUID().toString().substring(24));
    }

    /** A name in the schema of the table. */
    private String beside(String name) {
        return table.substring(0, table.lastIndexOf('.') + 1) + name;
    }

    /** Returns the number of rows. */
    public long write(Stage stage, Jdbc.Mode mode) {
        Optional<AppendRecord> record =
                mode == Jdbc.Mode.APPEND ? AppendRecord.next(database, table) : Optional.empty();
        List<Target> targets = run(connection -> createStaging(connection, stage.schema()));
        try {
            List<Sink.Output<Attempt>> attempts =
                    job.run("write " + table, stage, new StagingSink(database, staging, targets));
            long rows = attempts.stream().mapToLong(Sink.Output::rows).sum();
            long hash = attempts.stream().mapToLong(each -> each.value().hash()).sum();
            String contents = rows + " rows with the hash " + Long.toHexString(hash);
            return run(connection -> {
                String records = Identifiers.table(connection, beside(AppendRecord.TABLE));
                if (record.isEmpty() || record.get().add(connection, records, contents))
                    commit(connection, targets, attempts, mode);
                else LOG.info("An earlier attempt of this step has appended these {} rows to {}", rows, table);
                return rows;
            });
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
    private List<Target> createStaging(Connection connection, Schema schema) throws SQLException {
        String none = " FROM " + Identifiers.table(connection, table) + " WHERE 1 = 0";
        try (Statement statement = connection.createStatement()) {
            List<Target> targets;
            try (ResultSet empty = statement.executeQuery("SELECT *" + none)) {
                var existing = new Schema(JdbcColumn.all(empty.getMetaData()));
                targets = new ArrayList<>();
                for (String name : schema.names()) {
                    Column column = existing.column(name);
                    int index = existing.columns().indexOf(column) + 1;
                    targets.add(new Target(column, JdbcColumn.digitsOfSecond(connection, empty.getMetaData(), index)));
                }
            }
            statement.execute("CREATE TABLE " + Identifiers.table(connection, staging) + " AS SELECT "
                    + names(connection, targets) + ", CAST(NULL AS CHAR(36)) AS " + ATTEMPT + none);
            connection.commit();
            return targets;
        }
    }

    private void commit(
            Connection connection, List<Target> targets, List<Sink.Output<Attempt>> attempts, Jdbc.Mode mode)
            throws SQLException {
        String target = Identifiers.table(connection, table);
        String names = names(connection, targets);
        String staged = " FROM " + Identifiers.table(connection, staging) + " WHERE " + ATTEMPT + " IN ";
        try (Statement statement = connection.createStatement()) {
            if (mode == Jdbc.Mode.REPLACE) statement.executeUpdate("DELETE FROM " + target);
            for (var some : attempts.stream()
                    .gather(Gatherers.windowFixed(MAX_LISTED_ATTEMPTS))
                    .toList()) {
                String ids =
                        some.stream().map(each -> each.value().id()).collect(Collectors.joining("', '", "('", "')"));
                statement.executeUpdate("INSERT INTO " + target + " (" + names + ") SELECT " + names + staged + ids);
            }
        }
        connection.commit();
    }

    static String names(Connection connection, List<Target> targets) throws SQLException {
        return Identifiers.join(
                connection,
                targets.stream().map(target -> target.column().name()).toList(),
                ", ");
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
            LOG.warn("Drop the table {} yourself. {}", staging, e.getMessage());
        }
    }
}

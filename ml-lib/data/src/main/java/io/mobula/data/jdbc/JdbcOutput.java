package io.mobula.data.jdbc;

import io.mobula.data.Column;
import io.mobula.data.Jdbc;
import io.mobula.data.Schema;
import io.mobula.data.jdbc.StagingSink.Attempt;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import io.mobula.workflow.spi.jdbc.JdbcField;
import io.mobula.workflow.spi.jdbc.JdbcValues;
import io.mobula.workflow.spi.jdbc.SqlDialect;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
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
    static final String ROW = "mobula_row";

    private static final Logger LOG = LoggerFactory.getLogger(JdbcOutput.class);

    /** Oracle accepts no longer lists. */
    private static final int MAX_LISTED_ATTEMPTS = 1_000;

    /** MySQL's code for a null in a column that takes none. */
    private static final int NULL_REFUSED = 1048;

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
        List<Target> targets = run((connection, mapping) -> createStaging(connection, mapping, stage.schema()));
        try {
            List<Sink.Output<Attempt>> attempts =
                    job.run("write " + table, stage, new StagingSink(database, staging, targets));
            long rows = attempts.stream().mapToLong(Sink.Output::rows).sum();
            long hash = attempts.stream().mapToLong(each -> each.value().hash()).sum();
            String contents = rows + " rows with the hash " + Long.toHexString(hash);
            return run((connection, mapping) -> {
                String records = Identifiers.table(connection, beside(AppendRecord.TABLE));
                if (record.isPresent()
                        && record.get().beginsRepetition()
                        && !record.get().exists(connection, records))
                    refuseDoubledRows(connection, mapping.dialect(), targets);
                if (record.isEmpty() || record.get().add(connection, records, contents))
                    commit(connection, mapping.dialect(), targets, attempts, mode);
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
    private List<Target> createStaging(Connection connection, JdbcValues mapping, Schema schema)
            throws SQLException, IOException {
        String name = Identifiers.table(connection, table);
        List<JdbcField> fields = Queries.stream(connection, "SELECT * FROM " + name + " WHERE 1 = 0", mapping::fields);
        var existing = new Schema(fields.stream()
                .map(field -> new Column(field.name(), field.typeName()))
                .toList());
        var targets = new ArrayList<Target>();
        var columns = new StringBuilder("SELECT ");
        for (Column source : schema.columns()) {
            JdbcField field = fields.get(existing.columns().indexOf(existing.column(source.name())));
            targets.add(Target.of(source, field, mapping.dialect()));
            columns.append("b.")
                    .append(Identifiers.quote(connection, field.name()))
                    .append(", ");
        }
        columns.append("CAST(NULL AS CHAR(36)) AS " + ATTEMPT + ", CAST(NULL AS DECIMAL(18)) AS " + ROW);
        // Through the outer join the columns keep their types, but lose NOT NULL and IDENTITY.
        String none = " FROM " + name + " a LEFT JOIN " + name + " b ON 1 = 0 WHERE 1 = 0";
        String created = Identifiers.table(connection, staging);
        try (Statement statement = connection.createStatement()) {
            statement.execute(
                    mapping.dialect() == SqlDialect.SQL_SERVER
                            ? columns + " INTO " + created + none
                            : "CREATE TABLE " + created + " AS " + columns + none);
        }
        connection.commit();
        createIndex(connection, mapping.dialect());
        return targets;
    }

    /** Tasks read each batch back. A database that stores columns finds it without an index, and may have none. */
    private void createIndex(Connection connection, SqlDialect dialect) throws SQLException {
        if (dialect == SqlDialect.DUCKDB || dialect == SqlDialect.SNOWFLAKE) return;
        String alone = staging.substring(staging.lastIndexOf('.') + 1);
        boolean isSqlite = dialect == SqlDialect.SQLITE; // it wants the schema before the index, not before the table
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE INDEX " + Identifiers.table(connection, (isSqlite ? staging : alone) + "_i")
                    + " ON " + Identifiers.table(connection, isSqlite ? alone : staging) + " (" + ATTEMPT + ", " + ROW
                    + ")");
            connection.commit();
        } catch (SQLException refused) {
            LOG.info("The table {} gets no index, so a large write may be slow: {}", staging, refused.getMessage());
        }
    }

    /** A repeated step may append if an undo or an earlier step has deleted its rows, so only the table can tell. */
    private void refuseDoubledRows(Connection connection, SqlDialect dialect, List<Target> targets)
            throws SQLException {
        var columns = new StringJoiner(", ", "SELECT ", " FROM ");
        for (Target target : targets) {
            String name = Identifiers.quote(connection, target.field().name());
            // PostgreSQL cannot compare some types, such as json.
            columns.add(dialect == SqlDialect.POSTGRES ? "CAST(" + name + " AS TEXT)" : name);
        }
        String shared = columns + Identifiers.table(connection, staging) + " INTERSECT " + columns
                + Identifiers.table(connection, table);
        long doubled;
        try (Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("SELECT count(*) FROM (" + shared + ") doubled")) {
            doubled = count.next() ? count.getLong(1) : 0;
        } catch (SQLException incomparable) {
            throw new SQLException(
                    "this step had succeeded before, and the database cannot tell whether the table still has its rows (%s). Mark the step as done, or delete those rows and start a new run"
                            .formatted(incomparable.getMessage()),
                    incomparable);
        }
        if (doubled > 0)
            throw new SQLException(
                    "this step had succeeded before, and the table still has " + doubled
                            + " of the rows that it would append. Delete its earlier rows and retry the run, or mark the step as done");
    }

    private void commit(
            Connection connection,
            SqlDialect dialect,
            List<Target> targets,
            List<Sink.Output<Attempt>> attempts,
            Jdbc.Mode mode)
            throws SQLException {
        String target = Identifiers.table(connection, table);
        String names = names(connection, targets);
        String staged = " FROM " + Identifiers.table(connection, staging) + " WHERE " + ATTEMPT + " IN ";
        try (Statement statement = connection.createStatement()) {
            if (dialect == SqlDialect.MYSQL) // else an id of 0 would become the next free one
            statement.execute("SET sql_mode = CONCAT_WS(',', NULLIF(@@sql_mode, ''), 'NO_AUTO_VALUE_ON_ZERO')");
            if (mode == Jdbc.Mode.REPLACE) DependentRows.deleteAllOf(connection, table);
            for (var some : attempts.stream()
                    .gather(Gatherers.windowFixed(MAX_LISTED_ATTEMPTS))
                    .toList()) {
                String ids =
                        some.stream().map(each -> each.value().id()).collect(Collectors.joining("', '", "('", "')"));
                statement.executeUpdate("INSERT INTO " + target + " (" + names + ") SELECT " + names + staged + ids);
                if (dialect == SqlDialect.MYSQL) refuseReplacedNulls(statement);
            }
        }
        connection.commit();
    }

    /** A server that is not strict stores 0 or an empty text instead, and only warns. */
    private static void refuseReplacedNulls(Statement statement) throws SQLException {
        for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning())
            if (warning.getErrorCode() == NULL_REFUSED) throw new SQLException(warning.getMessage());
    }

    static String names(Connection connection, List<Target> targets) throws SQLException {
        return Identifiers.join(
                connection,
                targets.stream().map(target -> target.field().name()).toList(),
                ", ");
    }

    private void dropStaging() {
        try {
            var _ = run((connection, _) -> {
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

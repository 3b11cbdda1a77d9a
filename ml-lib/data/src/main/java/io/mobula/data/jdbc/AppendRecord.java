package io.mobula.data.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.TaskContext;
import io.mobula.run.host.CurrentRun;
import io.mobula.workflow.StepContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;

/**
 * Records an append of a workflow's step in the transaction that adds its rows, so that a later attempt of the step adds
 * none. The records are the rows of {@link #TABLE}.
 *
 * @param id the same for the n-th append to one table in all attempts of a step
 * @param beginsRepetition whether this is the first append to the table in a step that had succeeded before
 */
record AppendRecord(String id, boolean beginsRepetition) {
    static final String TABLE = "mobula_appends";

    /** For each running attempt, the number of its appends to each table. Guarded by itself. */
    private static final Map<StepContext, Map<String, Integer>> COUNTS = new WeakHashMap<>();

    /** Empty outside a step. Fails in a repeated task that is no step, because it has no record to look at. */
    static Optional<AppendRecord> next(Database database, String table) {
        Optional<StepContext> step = StepContext.find();
        if (step.isEmpty() && isRepeatedTask())
            throw database.failure(
                    "append to the table " + table,
                    "an earlier attempt of this task may have added the rows. Append in a step of a workflow, or use REPLACE");
        return step.map(context -> {
            int number;
            synchronized (COUNTS) {
                number = COUNTS.computeIfAbsent(context, _ -> new HashMap<>()).merge(table, 1, Integer::sum);
            }
            String name = context.idempotencyKey() + " " + number + " " + table;
            return new AppendRecord(
                    UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString(),
                    number == 1
                            && CurrentRun.find().filter(CurrentRun::repeatsStep).isPresent());
        });
    }

    private static boolean isRepeatedTask() {
        try {
            return TaskContext.current().attempt() > 1;
        } catch (IllegalStateException noTask) {
            return false;
        }
    }

    /**
     * Adds this record, and leaves the transaction open. It must be the first work of the transaction. If two attempts
     * commit at once, the primary key refuses one.
     *
     * @param records the quoted name of the table of records
     * @param contents the number and the hash of the rows
     * @return false if an earlier attempt has added the same rows
     */
    boolean add(Connection connection, String records, String contents) throws SQLException {
        Optional<String> earlier;
        try {
            earlier = find(connection, records);
        } catch (SQLException missing) {
            connection.rollback();
            create(connection, records);
            earlier = find(connection, records);
        }
        if (earlier.isPresent()) {
            if (earlier.get().equals(contents)) return false;
            throw new SQLException("an earlier attempt of this step has appended " + earlier.get()
                    + ", but this one has " + contents + ". Make all attempts give the same rows. To append these too,"
                    + " delete the row with the id " + id + " from " + TABLE + ", and retry the run");
        }
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO " + records + " (id, contents) VALUES (?, ?)")) {
            insert.setString(1, id);
            insert.setString(2, contents);
            insert.executeUpdate();
        }
        return true;
    }

    /** Whether an earlier attempt has added this record. It must be the first work of the transaction. */
    boolean exists(Connection connection, String records) throws SQLException {
        try {
            return find(connection, records).isPresent();
        } catch (SQLException missing) {
            connection.rollback();
            return false;
        }
    }

    private Optional<String> find(Connection connection, String records) throws SQLException {
        try (PreparedStatement select =
                connection.prepareStatement("SELECT contents FROM " + records + " WHERE id = ?")) {
            select.setString(1, id);
            try (ResultSet row = select.executeQuery()) {
                return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
            }
        }
    }

    private static void create(Connection connection, String records) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE " + records + " (id VARCHAR(36) PRIMARY KEY, contents VARCHAR(100))");
            connection.commit();
        } catch (SQLException madeMeanwhile) {
            connection.rollback();
        }
    }
}

package io.mobula.data.sql;

import io.mobula.data.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Deque;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;

/** Starts DuckDB instances and keeps the idle ones, because a start costs as much as the work on a small shard. */
final class Databases {
    private static final int MAX_IDLE = Runtime.getRuntime().availableProcessors() + 1;
    private static final Deque<Idle> IDLE = new ConcurrentLinkedDeque<>();

    private record Idle(DuckDBConnection database, long memoryBytes) {}

    private Databases() {}

    /** An instance that nobody else uses, as the connection that keeps it alive. */
    static DuckDBConnection take(long memoryBytes) throws SQLException, IOException {
        Idle idle = IDLE.pollFirst();
        if (idle != null && idle.memoryBytes() == memoryBytes) return idle.database();
        DuckDBConnection database = idle != null ? idle.database() : start();
        try (Statement statement = database.createStatement()) {
            statement.execute("SET memory_limit = '" + memoryBytes + "B'");
            return database;
        } catch (SQLException e) {
            database.close();
            throw e;
        }
    }

    static void giveBack(DuckDBConnection database, long memoryBytes) throws SQLException {
        if (IDLE.size() < MAX_IDLE) IDLE.addFirst(new Idle(database, memoryBytes));
        else database.close();
    }

    private static DuckDBConnection start() throws SQLException, IOException {
        var settings = new Properties();
        settings.setProperty("threads", "1");
        settings.setProperty("autoinstall_known_extensions", "false");
        settings.setProperty("autoload_known_extensions", "false");
        settings.setProperty("enable_external_file_cache", "false");
        // DuckDB makes this folder when it first spills.
        settings.setProperty(
                "temp_directory",
                Scratch.root().resolve(UUID.randomUUID().toString()).toString());
        // The blocks of a shuffle are read once, and compressing them takes longer than writing them.
        settings.setProperty("force_compression", "uncompressed");
        // Most blocks are temporary. The code that keeps a file forces it to the disk itself.
        settings.setProperty("fsync_mode", "none");
        // This optimizer makes the CSV reader parse a cell as the target of a later cast, instead of its column's type.
        settings.setProperty("disabled_optimizers", "type_pushdown");
        try {
            var database = (DuckDBConnection) new DuckDBDriver().connect("jdbc:duckdb:", settings);
            try (Statement statement = database.createStatement()) {
                // Nodes may be in different zones, and must compute the same values.
                statement.execute("SET GLOBAL TimeZone = 'UTC'; SET GLOBAL Calendar = 'gregorian'");
            }
            return database;
        } catch (LinkageError e) {
            throw new TableException(
                    TableException.Code.TABLE_ENGINE_MISSING,
                    "DuckDB could not be loaded on " + System.getProperty("os.name") + " "
                            + System.getProperty("os.arch") + ": " + (e.getCause() == null ? e : e.getCause())
                            + ". It needs a supported platform, and 100 MB in a java.io.tmpdir that may hold programs.",
                    e);
        }
    }
}

package io.mobula.data.sql;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/**
 * A private DuckDB database. It computes on the calling thread alone, has a limit on its memory, downloads nothing, and
 * stops its queries when the thread that opened it is interrupted.
 *
 * <p>Later sessions use the same instance again. So create only {@code TEMP} tables and views, and change settings only
 * with {@code SET SESSION}.
 *
 * <p>Thread safety: for one thread.
 */
public final class Session implements AutoCloseable {
    private static final long INTERRUPT_CHECK_MILLIS = 50;
    private static final ScheduledThreadPoolExecutor WATCH = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("mobula-table-interrupts").factory());
    private static final KnownAnswers<Schema> SCHEMAS = new KnownAnswers<>();

    private final DuckDBConnection database;
    private final long memoryBytes;
    private final Path folder;
    private final ZoneId zone;
    private final Thread owner = Thread.currentThread();
    private final List<DuckDBConnection> connections = new CopyOnWriteArrayList<>();
    private final List<Statement> statements = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final Map<Path, String> attached = new HashMap<>();
    private final ScheduledFuture<?> watch;
    private final Deque<AutoCloseable> results = new ArrayDeque<>();
    private volatile @Nullable RuntimeException callbackFailure;
    private boolean failed;
    private boolean streams = true;
    private int names;

    private Session(DuckDBConnection database, long memoryBytes, Path folder, ZoneId zone) {
        this.zone = zone.normalized();
        this.database = database;
        this.memoryBytes = memoryBytes;
        this.folder = folder;
        watch = WATCH.scheduleWithFixedDelay(
                this::cancelIfInterrupted, INTERRUPT_CHECK_MILLIS, INTERRUPT_CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }

    public static Session open(long memoryBytes) {
        return open(memoryBytes, ZoneOffset.UTC);
    }

    /** @param zone the zone in which an instant has its date and its hour */
    public static Session open(long memoryBytes, ZoneId zone) {
        try {
            var session = new Session(Databases.take(memoryBytes), memoryBytes, Scratch.create(), zone);
            try {
                session.connect();
            } catch (SQLException e) {
                session.failed = true;
                session.close();
                throw e;
            }
            return session;
        } catch (SQLException e) {
            throw SqlErrors.translate(e, memoryBytes);
        } catch (IOException e) {
            throw cannotWrite("a temporary folder", e);
        }
    }

    private void connect() throws SQLException {
        connections.add(database.duplicate());
        if (zone.equals(ZoneOffset.UTC)) return;
        try (Statement statement = connection().createStatement()) {
            statement.execute(
                    "SET SESSION TimeZone = " + Sql.text((zone instanceof ZoneOffset ? "GMT" : "") + zone.getId()));
        }
    }

    public ZoneId zone() {
        return zone;
    }

    /** Computes the rows, and goes on in UTC. In other zones, the text of an instant can lack the seconds of its offset. */
    public Relation forText(Relation rows) {
        if (zone.equals(ZoneOffset.UTC) || !rows.schema().toString().matches("(?s).*TIMESTAMP(TZ| WITH).*"))
            return rows;
        String table = newName();
        execute("CREATE TEMP TABLE " + table + " AS " + rows.query());
        execute("SET SESSION TimeZone = 'UTC'");
        return new Relation("SELECT * FROM " + table, rows.schema());
    }

    public static TableException cannotWrite(Object what, IOException cause) {
        return new TableException(
                TableException.Code.TABLE_WRITE_FAILED,
                "Could not write " + what + ": " + cause + ". Check the free space and the permissions there.",
                cause);
    }

    /** Runs a statement. Returns the number of rows that it has written, or -1 if it writes none. */
    public long execute(String sql) {
        return with(statement -> statement.execute(sql) ? -1 : statement.getLargeUpdateCount());
    }

    /** All rows of a query with a small result, as JDBC's objects. */
    public List<List<@Nullable Object>> rows(String query) {
        return with(statement -> {
            try (ResultSet result = statement.executeQuery(query)) {
                int width = result.getMetaData().getColumnCount();
                var rows = new ArrayList<List<@Nullable Object>>();
                while (result.next()) {
                    var row = new ArrayList<@Nullable Object>(width);
                    for (int i = 1; i <= width; i++) row.add(result.getObject(i));
                    rows.add(row);
                }
                return rows;
            }
        });
    }

    /** The result of a query that returns one whole number. */
    public long number(String query) {
        return Long.parseLong(String.valueOf(rows(query).getFirst().getFirst()));
    }

    /** The columns of a query that names no file and no table. The query is not run, and the answer is remembered. */
    public Schema describe(String query) {
        return SCHEMAS.get(zone + " " + query, () -> describeAfresh(query));
    }

    /** The columns of any query, which is not run. */
    public Schema describeAfresh(String query) {
        return new Schema(rows("DESCRIBE " + query).stream()
                .map(row -> new Column(String.valueOf(row.get(0)), String.valueOf(row.get(1))))
                .toList());
    }

    /** The connection that runs this session's statements. Temporary tables and Arrow streams belong to it. */
    public DuckDBConnection connection() {
        return connections.getLast();
    }

    /**
     * Returns a statement of the current connection, and goes on with a new connection. A connection streams one result
     * at a time, so a step in Java reads its input through this statement and registers its output on the new
     * {@link #connection}. The session cancels and closes the statement.
     */
    public Statement handOver() {
        try {
            Statement statement = connection().createStatement();
            statements.add(statement);
            // A buffer that fits the CPU's cache is faster than the default of 10 MiB.
            if (streams)
                statement.execute(
                        "SET SESSION streaming_buffer_size = '256KiB'; SET SESSION jdbc_stream_results = true");
            connect();
            return statement;
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    /** Makes {@link #handOver} compute whole results first. That costs memory, but never hides the cause of an error. */
    public void stopStreaming() {
        streams = false;
    }

    /** Whether the driver has lost the text of this error, as it does at the start of a streamed result. */
    public static boolean hidesCause(TableException failure) {
        return failure.detail().contains("Invalid result set");
    }

    /** A name for a temporary table or view that this session has not used. It needs no quotes. */
    public String newName() {
        return "mobula_" + names++;
    }

    /** The path for a temporary file, which is deleted with the session. */
    public Path newFile(String extension) {
        return folder.resolve(newName() + extension);
    }

    /** Attaches a file of DuckDB's own format for reading, until the session ends. Returns the database's name. */
    public String attach(Path file) {
        return attached.computeIfAbsent(file, _ -> {
            String name = newName();
            execute("ATTACH " + Sql.text(file.toString()) + " AS " + name + " (TYPE duckdb, READ_ONLY)");
            return name;
        });
    }

    public void detach(Path file) {
        String name = attached.remove(file);
        if (name != null) execute("DETACH " + name);
    }

    /** Closes the resource with the session, after the session's statements and connections. */
    public void closeLater(AutoCloseable resource) {
        resources.push(resource);
    }

    /** Closes an open result with the session, while its connection is still open. */
    public void closeFirst(AutoCloseable result) {
        results.push(result);
    }

    /** Records why Java code that DuckDB has called has failed. The running statement then throws this exception. */
    public void callbackFailed(RuntimeException failure) {
        if (callbackFailure == null) callbackFailure = failure;
    }

    /** The exception to throw for an error of this session's database. */
    public RuntimeException failure(SQLException error) {
        failed = true;
        if (owner.isInterrupted()) return new CancellationException("The query was stopped by an interrupt");
        RuntimeException first = callbackFailure;
        return first != null ? first : SqlErrors.translate(error, memoryBytes);
    }

    private interface Use<R> {
        R of(Statement statement) throws SQLException;
    }

    private <R> R with(Use<R> use) {
        try (Statement statement = connection().createStatement()) {
            statements.add(statement);
            try {
                R result = use.of(statement);
                RuntimeException first = callbackFailure;
                if (first != null) throw first;
                return result;
            } finally {
                statements.remove(statement);
            }
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private void cancelIfInterrupted() {
        if (!owner.isInterrupted()) return;
        for (Statement statement : statements) {
            try {
                statement.cancel();
            } catch (SQLException _) {
                // The statement has ended meanwhile.
            }
        }
    }

    private void giveBack() throws SQLException {
        try (Statement statement = database.createStatement()) {
            for (String name : attached.values()) statement.execute("DETACH " + name);
        }
        Databases.giveBack(database, memoryBytes);
    }

    @Override
    public void close() {
        watch.cancel(false);
        var all = new ArrayList<AutoCloseable>(connections.reversed());
        all.addAll(0, results);
        all.addAll(resources);
        // Some errors leave an instance unusable.
        all.add(failed || callbackFailure != null ? database : this::giveBack);
        IllegalStateException first = null;
        for (AutoCloseable resource : all) {
            try {
                resource.close();
            } catch (Exception e) {
                if (first == null) first = new IllegalStateException("Could not close a DuckDB session", e);
            }
        }
        Scratch.tryToDelete(folder);
        if (first != null) throw first;
    }
}

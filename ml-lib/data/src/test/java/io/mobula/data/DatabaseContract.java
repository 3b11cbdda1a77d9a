package io.mobula.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Bytes;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import io.mobula.workflow.file.expression.Data;
import java.io.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TimeZone;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * A value arrives equal, or the call fails and names it: through tables and through the step {@code sql}, in both
 * directions. The database's own client program stores the reference and compares with it. Each test has an empty
 * database. {@code -Dtests.seed} gives other values.
 */
abstract class DatabaseContract extends FormatFixture {
    private static final int ROWS = 60;
    private static final List<String> ORDINARY_QUERIES = List.of(
            "SELECT 1 AS one",
            "SELECT count(*) AS n, min(id) AS low, max(amount) AS high FROM orders",
            "SELECT count(*) FROM orders",
            "SELECT town, count(*) AS n, sum(amount) AS total, sum(id) AS ids FROM orders GROUP BY town ORDER BY town",
            "SELECT avg(amount) AS mean, avg(id) AS middle FROM orders WHERE id < 3",
            "SELECT id + 1 AS next_id, id * 5000000000 AS large, amount * 2 AS twice FROM orders ORDER BY id DESC",
            "SELECT CASE WHEN amount > 2 THEN 1 ELSE 0 END AS dear, NULL AS blank, 'x' AS word FROM orders ORDER BY id",
            "SELECT nullif(id, 1) AS later, coalesce(nullif(amount, 4), 0) AS mixed FROM orders ORDER BY id",
            "WITH o AS (SELECT * FROM orders) SELECT day, row_number() OVER (ORDER BY id) AS n FROM o ORDER BY id;",
            "SELECT id FROM orders UNION ALL SELECT amount FROM orders ORDER BY 1",
            "SELECT sum(amount) AS total FROM orders WHERE id < 0");

    private final long seed = Long.getLong("tests.seed", 1);
    private final TimeZone ownZone = TimeZone.getDefault();

    /** @param value DuckDB's expression for a value that a column of this type cannot hold */
    record Misfit(String declaration, String value, String shown) {}

    abstract String url();

    /** Reads SQL from its input, stops at an error, and prints rows without a header, with | or a tab between values. */
    abstract List<String> clientCommand();

    abstract List<GeneratedColumn> columns();

    /** The value in the database's SQL. */
    abstract String literal(GeneratedColumn column, String value);

    /** A condition that holds if two values differ in any way. */
    abstract String differ(GeneratedColumn column, String one, String other);

    abstract List<Misfit> misfits();

    /** Queries of the table {@code orders} that only this database has. */
    abstract List<String> ownQueries();

    /** No value may depend on the zone of the JVM. */
    @BeforeEach
    void leaveUtc() {
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
    }

    @AfterEach
    void restoreZone() {
        TimeZone.setDefault(ownZone);
    }

    @Test
    void aTableWritesGeneratedValuesUnchanged() throws Exception {
        DataTable source = DataTable.parquet(parquet("in.parquet", inDuckDb(storeReference())));

        assertEquals(ROWS, source.writeJdbc(mobula, database(), "copied", Jdbc.Mode.REPLACE));

        assertCopyEqualsReference();
    }

    @Test
    void replacingRowsNeverChangesAnotherTable() throws Exception {
        if (url().startsWith("jdbc:duckdb")) return; // It has no such foreign keys.
        client("""
                CREATE TABLE towns (id INTEGER PRIMARY KEY);
                CREATE TABLE shops (town INTEGER, FOREIGN KEY (town) REFERENCES towns (id) ON DELETE CASCADE);
                INSERT INTO towns VALUES (1);
                INSERT INTO shops VALUES (1);
                """);
        DataTable towns = DataTable.parquet(parquet("towns.parquet", "SELECT 1::INTEGER AS id"));
        Executable replace = () -> towns.writeJdbc(mobula, database(), "towns", Jdbc.Mode.REPLACE);

        if (url().startsWith("jdbc:sqlite")) assertDoesNotThrow(replace); // By default, it ignores foreign keys.
        else assertTrue(assertThrows(TableException.class, replace).getMessage().contains("shops, whose column town"));

        assertEquals("1", client("SELECT count(*) FROM shops JOIN towns ON town = id;"));
    }

    @Test
    void aTableReadsGeneratedValuesUnchanged() throws Exception {
        List<List<@Nullable String>> values = storeReference();
        DataTable table = DataTable.jdbc(database(), "SELECT * FROM reference", "id", 2);

        assertEquals(
                columns().stream().map(GeneratedColumn::type).toList(),
                table.schema(mobula).columns().stream()
                        .skip(1)
                        .map(Column::type)
                        .toList());
        String read = written(table);
        assertAll(IntStream.range(0, values.size())
                .mapToObj(i -> () -> assertEquals(
                        query("SELECT c" + i + "::VARCHAR FROM (" + inDuckDb(values) + ") ORDER BY id"),
                        query("SELECT c" + i + "::VARCHAR " + read + " ORDER BY id"),
                        columns().get(i).declaration())));
    }

    @Test
    void theStepReadsAndWritesGeneratedValuesUnchanged() throws Exception {
        List<List<@Nullable String>> values = storeReference();

        List<?> rows = steps("""
                read: {sql: {database: &db {url-in-secret: db}, run: SELECT * FROM reference ORDER BY id}}
                write:
                  sql:
                    database: *db
                    run: INSERT INTO copied VALUES (:id, %s)
                    batch: ${{ steps.read.rows }}
                """.formatted(eachColumn(i -> ":c" + i)));

        assertCopyEqualsReference();
        assertAll(IntStream.range(0, values.size())
                .mapToObj(i -> () -> assertEquals(
                        values.get(i).stream()
                                .map(value -> comparable(columns().get(i), value))
                                .toList(),
                        rows.stream()
                                .map(row -> comparable(columns().get(i), ((Map<?, ?>) row).get("c" + i)))
                                .toList(),
                        columns().get(i).declaration())));
    }

    @Test
    void aValueThatDoesNotFitIsNamedAndChangesNothing() throws Exception {
        List<Misfit> misfits = misfits();
        var _ = client(IntStream.range(0, misfits.size())
                .mapToObj(i -> "CREATE TABLE t%d (id INTEGER, price %s); INSERT INTO t%1$d (id) VALUES (7);"
                        .formatted(i, misfits.get(i).declaration()))
                .collect(Collectors.joining("\n")));
        DataTable ids = DataTable.parquet(parquet("ids.parquet", "FROM range(9) t(id)"));

        assertAll(IntStream.range(0, misfits.size()).mapToObj(i -> () -> {
            DataTable rows = ids.withColumn(
                    "price", "CASE WHEN id = 5 THEN " + misfits.get(i).value() + " END");
            assertNames(
                    () -> rows.writeJdbc(mobula, database(), "t" + i, Jdbc.Mode.REPLACE),
                    misfits.get(i).shown());
        }));

        assertEquals(
                "7\n".repeat(misfits.size()).strip(),
                client(IntStream.range(0, misfits.size())
                        .mapToObj(i -> "SELECT id FROM t" + i + ";")
                        .collect(Collectors.joining())));
    }

    @Test
    void tasksThatWriteAtOnceAddEachRowOnce() throws Exception {
        var _ = client("CREATE TABLE t (id INTEGER);");
        for (int part = 0; part < 2; part++) {
            var _ = parquet("in/" + part + ".parquet", "FROM range(" + part + ", 4200, 2) t(id)");
        }

        assertEquals(
                4200,
                DataTable.parquet(path("in"))
                        .shardSize(Bytes.of(1024))
                        .writeJdbc(mobula, database(), "t", Jdbc.Mode.APPEND));

        assertEquals("4200\n4200", client("SELECT count(*) FROM t; SELECT count(DISTINCT id) FROM t;"));
    }

    @Test
    void aRepeatedStepAppendsOnlyAfterItsEarlierRowsAreDeleted() throws Exception {
        var _ = client("CREATE TABLE t (id INTEGER, note VARCHAR(9)); INSERT INTO t VALUES (7, 'other');");
        DataTable rows = DataTable.parquet(parquet("in.parquet", "SELECT 1 AS id, CAST(NULL AS VARCHAR) AS note"));
        Jdbc database = database();
        Workflow<Void, Long> load = Workflow.durable(
                "load",
                Void.class,
                (w, _) -> w.task("append")
                        .retry(Retry.none())
                        .run(() -> rows.writeJdbc(Mobula.current(), database, "t", Jdbc.Mode.APPEND)));
        Run<Long> run = Workflows.on(mobula).start(load, null);
        assertEquals(1, run.result());

        Run<Long> replay = run.replayFrom("append");
        String ofReplay = assertThrows(WorkflowException.class, replay::result).detail();
        run.retryFrom("append");
        String ofRetry = assertThrows(WorkflowException.class, run::result).detail();

        assertTrue(ofReplay.contains("the table still has 1 of the rows"), ofReplay);
        assertTrue(ofRetry.contains("the table still has 1 of the rows"), ofRetry);
        assertEquals("2", client("SELECT count(*) FROM t;"));

        var _ = client("DELETE FROM t WHERE id = 1;");
        run.retry();
        assertEquals(1, run.result());
        assertEquals("2", client("SELECT count(*) FROM t;"));
    }

    @Test
    void ordinaryQueriesGiveWhatTheClientPrints() throws Exception {
        var _ = client("""
                CREATE TABLE orders (id INTEGER PRIMARY KEY, amount DECIMAL(10,2), town VARCHAR(9), day DATE);
                INSERT INTO orders VALUES
                  (1, 1.50, 'Ulm', '2024-05-01'), (2, 2.25, 'Ulm', '2024-05-02'), (3, 4, 'Hof', '2025-06-03');
                """);

        assertAll(Stream.concat(ORDINARY_QUERIES.stream(), ownQueries().stream())
                .map(sql -> () -> {
                    String printed = lines(client(sql + ";").lines().map(line -> List.of(line.split("[|\t]", -1))));
                    String read = "SELECT COLUMNS(*)::VARCHAR " + written(DataTable.jdbc(database(), sql));
                    assertEquals(printed, lines(query(read).stream()), sql);
                    assertEquals(printed, lines(step(sql).stream().map(row -> List.of(values(row)))), sql);
                }));
    }

    /** The action must fail, and name the column {@code price} and this value. */
    static void assertNames(Executable action, String value) {
        String detail = assertThrows(TableException.class, action, value).detail();
        assertTrue(detail.contains("column price") && detail.contains(value), detail);
    }

    /** Debian keeps servers in a folder that only root has on the PATH. */
    static Optional<Path> findProgram(String program) {
        return Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    final Jdbc database() {
        return Jdbc.url(url());
    }

    final String client(String sql) throws IOException, InterruptedException {
        Path script = Files.writeString(folder.resolve("client.sql"), sql);
        Process client = new ProcessBuilder(clientCommand())
                .redirectInput(script.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(client.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, client.waitFor(), output);
        return output.strip();
    }

    /** The rows that the step {@code sql} gives for a query. */
    final List<?> step(String sql) throws IOException {
        return steps("read: {sql: {database: {url-in-secret: db}, run: " + Data.json(sql) + "}}");
    }

    /** Runs a workflow, and returns the rows of its step {@code read}. The secret {@code db} has the URL. */
    final List<?> steps(String steps) throws IOException {
        mobula.secrets().set("db", url());
        Path file = Files.writeString(
                folder.resolve("w.yaml"), "name: job\nsteps:\n" + steps.indent(2) + "result: ${{ steps.read.rows }}\n");
        return (List<?>)
                Workflows.on(mobula).start(WorkflowFile.load(file), Map.of()).result();
    }

    /** Fills the table {@code reference}, and makes an empty table {@code copied}. Returns the values of each column. */
    private List<List<@Nullable String>> storeReference() throws IOException, InterruptedException {
        var random = new Random(seed);
        var values = new ArrayList<List<@Nullable String>>();
        for (GeneratedColumn column : columns()) values.add(column.values(random, ROWS));
        String declarations = eachColumn(i -> "c" + i + " " + columns().get(i).declaration());
        var script = new StringBuilder();
        for (String table : List.of("reference", "copied"))
            script.append("CREATE TABLE " + table + " (id INTEGER, " + declarations + ");\n");
        script.append("INSERT INTO reference VALUES ")
                .append(eachRow(row -> eachColumn(i -> {
                    String value = values.get(i).get(row);
                    return value == null ? "NULL" : literal(columns().get(i), value);
                })));
        var _ = client(script + ";");
        return values;
    }

    private String inDuckDb(List<List<@Nullable String>> values) {
        return "FROM (VALUES "
                + eachRow(row ->
                        eachColumn(i -> columns().get(i).inDuckDb(values.get(i).get(row))))
                + ") t(id, " + eachColumn(i -> "c" + i) + ")";
    }

    private void assertCopyEqualsReference() throws IOException, InterruptedException {
        var script = new StringBuilder("SELECT count(*) FROM copied;\n");
        for (int i = 0; i < columns().size(); i++)
            script.append("SELECT '%s', r.c%d, c.c%2$d FROM reference r LEFT JOIN copied c ON r.id = c.id WHERE %s;\n"
                    .formatted(
                            columns().get(i).declaration(), i, differ(columns().get(i), "r.c" + i, "c.c" + i)));
        assertEquals(String.valueOf(ROWS), client(script.toString()), "with the seed " + seed);
    }

    private String eachColumn(IntFunction<String> text) {
        return IntStream.range(0, columns().size()).mapToObj(text).collect(Collectors.joining(", "));
    }

    private static String eachRow(IntFunction<String> values) {
        return IntStream.range(0, ROWS)
                .mapToObj(row -> "(" + row + ", " + values.apply(row) + ")")
                .collect(Collectors.joining(",\n"));
    }

    /** One form for a generated text and for the step's value. */
    private static String comparable(GeneratedColumn column, @Nullable Object value) {
        if (value == null) return "no value";
        if (value instanceof byte[] bytes) return HexFormat.of().formatHex(bytes);
        String text = value.toString();
        return switch (column.type()) {
            case "VARCHAR", "BLOB", "DATE" -> text;
            case "BOOLEAN" -> String.valueOf(text.equals("true") || text.equals("1")); // SQLite has only the numbers
            case "TIME" -> LocalTime.parse(text).toString();
            case "TIMESTAMP" -> LocalDateTime.parse(text.replace(' ', 'T')).toString();
            case GeneratedColumn.INSTANT ->
                OffsetDateTime.parse(text.replace(' ', 'T')).toInstant().toString();
            default -> new BigDecimal(text).stripTrailingZeros().toString();
        };
    }

    private static Object[] values(Object row) {
        return ((Map<?, ?>) row)
                .values().stream().map(value -> value == null ? "NULL" : value).toArray();
    }

    /** Numbers lose the zeros at their end. */
    private static String lines(Stream<? extends List<?>> rows) {
        return rows.map(row -> row.stream()
                        .map(value -> value == null ? "NULL" : value.toString())
                        .map(text -> text.matches("-?\\d+\\.\\d+(E-?\\d+)?")
                                ? new BigDecimal(text).stripTrailingZeros().toPlainString()
                                : text)
                        .collect(Collectors.joining("|")))
                .collect(Collectors.joining("\n"));
    }
}

package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_DATABASE_FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.api.TaskContext;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Properties;
import org.duckdb.DuckDBDriver;
import org.junit.jupiter.api.Test;

class JdbcTest extends FormatFixture {
    /** A new database in which these statements have run. */
    Jdbc database(String statements) throws SQLException {
        String url = "jdbc:duckdb:" + path("shop.db");
        try (var connection = new DuckDBDriver().connect(url, new Properties());
                var statement = connection.createStatement()) {
            statement.execute(statements);
        }
        return Jdbc.url(url);
    }

    @Test
    void aSplitDoesNotDependOnTheOrderOfTheDatabase() throws SQLException {
        Jdbc shop = database("CREATE TABLE t AS SELECT id FROM generate_series(0, 99) t(id)");
        var parts = DataTable.jdbc(shop, "SELECT * FROM t").split(0.5, 0.5);
        long first = parts.get(0).writeParquet(mobula, path("parts/0"));
        var _ = database("CREATE TABLE u AS SELECT * FROM t ORDER BY id DESC; DROP TABLE t; ALTER TABLE u RENAME TO t");
        assertEquals(100 - first, parts.get(1).writeParquet(mobula, path("parts/1")));
        assertEquals(100, DataTable.parquet(path("parts")).distinct().count(mobula));
    }

    @Test
    void valuesSurviveWritingAndReading() throws SQLException {
        String values = "SELECT 12.50::DECIMAL(9,2) AS price, DATE '2024-02-29' AS d,"
                + " TIMESTAMP '2024-03-31 02:30:00.000001' AS t, TIMESTAMPTZ '2024-03-31 02:30:00+02' AS z,"
                + " unhex('00ff') AS b, 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'::UUID AS u,"
                + " TIME '23:59:59.5' AS c, 0.1::FLOAT AS f, 7::SMALLINT AS \"a \"\"b\"\"; c?\", * " + AWKWARD;
        Jdbc shop = database("""
                CREATE TABLE "order" (price NUMERIC(9,2), d DATE, t TIMESTAMP, z TIMESTAMPTZ, b BYTEA, u UUID, c TIME,
                  f REAL, "a ""b""; c?" SMALLINT, id BIGINT, share FLOAT8, ok BOOLEAN, note TEXT)""");
        DataTable table = DataTable.parquet(parquet("in.parquet", values));

        assertEquals(4, table.writeJdbc(mobula, shop, "order", Jdbc.Mode.APPEND));

        assertEquals(text(table), text(DataTable.jdbc(shop, "SELECT * FROM \"order\";")));
    }

    @Test
    void fractionsOfSecondsAreNotRounded() throws SQLException {
        Jdbc shop = database("CREATE TABLE t(t TIMESTAMP(0))");
        DataTable input = DataTable.parquet(parquet("in.parquet", "SELECT TIMESTAMP '2024-01-31 12:00:00.6' AS t"));

        var rounded = assertThrows(TableException.class, () -> input.writeJdbc(mobula, shop, "t", Jdbc.Mode.APPEND));

        assertTrue(rounded.detail().contains("cannot hold exactly"), rounded.detail());
        assertEquals(
                1, input.withColumn("t", "date_trunc('second', t)").writeJdbc(mobula, shop, "t", Jdbc.Mode.APPEND));
    }

    @Test
    void rangesHaveEachRowOnce() throws SQLException {
        Jdbc shop = database("CREATE TABLE t AS SELECT nullif(i, 7)::BIGINT AS id FROM generate_series(-50, 49) r(i)");

        assertEquals(
                query("SELECT nullif(i, 7) AS id FROM range(-50, 50) r(i) ORDER BY id"),
                rows(DataTable.jdbc(shop, "SELECT * FROM t", "id", 3).sort("id")));
    }

    @Test
    void failedWriteLeavesTheOldRowsAndNoStagingTable() throws SQLException {
        Jdbc shop = database("CREATE TABLE t(n INTEGER CHECK (n > 0)); INSERT INTO t VALUES (1)");
        DataTable stored = DataTable.jdbc(shop, "SELECT * FROM t");
        DataTable input = DataTable.parquet(parquet("in.parquet", "SELECT 2.6 AS n"));

        var rounded = assertThrows(TableException.class, () -> input.writeJdbc(mobula, shop, "t", Jdbc.Mode.REPLACE));
        assertTrue(rounded.detail().contains("cannot hold exactly the value 2.6"), rounded.detail());
        assertFails(
                TABLE_DATABASE_FAILED,
                () -> input.withColumn("n", "-1").writeJdbc(mobula, shop, "t", Jdbc.Mode.REPLACE));
        assertEquals("[[1]]", text(stored));
        assertEquals(
                "[[t]]",
                text(DataTable.jdbc(
                        shop,
                        "SELECT table_name FROM information_schema.tables WHERE table_schema = current_schema()")));

        assertEquals(1, input.withColumn("n", "2").writeJdbc(mobula, shop, "t", Jdbc.Mode.REPLACE));
        assertEquals(1, input.withColumn("n", "3").writeJdbc(mobula, shop, "t", Jdbc.Mode.APPEND));
        assertEquals("[[2], [3]]", text(stored));
    }

    @Test
    void retriedStepAppendsItsRowsOnce() throws SQLException {
        Jdbc shop = database("CREATE TABLE t(n INTEGER)");
        DataTable input = DataTable.parquet(parquet("in.parquet", "SELECT 1 AS n"));
        Workflow<Void, Long> twice = Workflow.durable(
                "twice",
                Void.class,
                (w, _) -> w.task("append").retry(Retry.times(1)).run(() -> {
                    long rows = input.writeJdbc(Mobula.current(), shop, "t", Jdbc.Mode.APPEND);
                    if (StepContext.current().attempt() == 1) throw new IOException("after the commit");
                    return rows + input.writeJdbc(Mobula.current(), shop, "t", Jdbc.Mode.APPEND);
                }));

        assertEquals(2, Workflows.on(mobula).start(twice, null).result());
        assertEquals("[[1], [1]]", text(DataTable.jdbc(shop, "SELECT * FROM t")));

        assertEquals(2, Workflows.on(mobula).start(twice, null).result());
        assertEquals(4, DataTable.jdbc(shop, "SELECT * FROM t").count(mobula));
    }

    @Test
    void repeatedAppendThatMayDoubleRowsIsStopped() throws SQLException {
        Jdbc shop = database("CREATE TABLE t(n INTEGER)");
        DataTable input = DataTable.parquet(parquet("in.parquet", "SELECT 1 AS n"));
        Task<String> append = () -> {
            int attempt = StepContext.find()
                    .map(StepContext::attempt)
                    .orElseGet(() -> TaskContext.current().attempt());
            try {
                input.withColumn("n", "n * " + attempt).writeJdbc(Mobula.current(), shop, "t", Jdbc.Mode.APPEND);
            } catch (TableException stopped) {
                return stopped.detail();
            }
            throw new IOException("after the commit");
        };
        Workflow<Void, String> changing = Workflow.durable(
                "changing",
                Void.class,
                (w, _) -> w.task("append").retry(Retry.times(1)).run(() -> append.call()));

        String ofStep = Workflows.on(mobula).start(changing, null).result();
        String ofTask = mobula.task()
                .retry(Retry.times(1).on(IOException.class))
                .submit(append)
                .get();

        assertTrue(ofStep.contains("an earlier attempt of this step has appended 1 rows"), ofStep);
        assertTrue(ofTask.contains("an earlier attempt of this task"), ofTask);
        assertEquals("[[1], [1]]", text(DataTable.jdbc(shop, "SELECT * FROM t")));
    }

    @Test
    void refusesPasswordInUrlAndMissingDriver() {
        var refusal = assertThrows(IllegalArgumentException.class, () -> Jdbc.url("jdbc:none:shop?password=swordfish"));
        assertFalse(refusal.toString().contains("swordfish"));
        assertFails(
                TABLE_DATABASE_FAILED,
                () -> DataTable.jdbc(Jdbc.url("jdbc:none:shop"), "SELECT 1").count(mobula),
                "no JDBC driver");
    }

    @Test
    void rangesKeepTheOrderOfTheQuery() throws SQLException {
        Jdbc shop = database("CREATE TABLE t AS SELECT id FROM generate_series(1, 4) t(id)");
        assertEquals("[[4], [3], [2], [1]]", text(DataTable.jdbc(shop, "SELECT * FROM t ORDER BY id DESC", "id", 2)));
    }
}

package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_DATABASE_FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import java.util.Properties;
import org.duckdb.DuckDBDriver;
import org.junit.jupiter.api.Test;

class JdbcTest extends FormatFixture {
    private Jdbc database(String statements) throws SQLException {
        String url = "jdbc:duckdb:" + path("shop.db");
        try (var connection = new DuckDBDriver().connect(url, new Properties());
                var statement = connection.createStatement()) {
            statement.execute(statements);
        }
        return Jdbc.url(url);
    }

    @Test
    void valuesSurviveWritingAndReading() throws SQLException {
        String values = "SELECT *, 12.50::DECIMAL(9,2) AS price, DATE '2024-02-29' AS d,"
                + " TIMESTAMP '2024-03-31 02:30:00.000001' AS t, TIMESTAMPTZ '2024-03-31 02:30:00+02' AS z,"
                + " unhex('00ff') AS b " + AWKWARD;
        Jdbc shop = database("CREATE TABLE \"order\" AS " + values + " LIMIT 0");
        DataTable table = DataTable.parquet(parquet("in.parquet", values));

        assertEquals(4, table.writeJdbc(mobula, shop, "order", Jdbc.Mode.APPEND));

        assertEquals(text(table), text(DataTable.jdbc(shop, "SELECT * FROM \"order\";")));
    }

    @Test
    void rangesHaveEachRowOnce() throws SQLException {
        Jdbc shop = database("CREATE TABLE t AS SELECT nullif(i, 7) AS id FROM range(-50, 50) r(i)");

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
        assertEquals("[[t]]", text(DataTable.jdbc(shop, "SELECT table_name FROM information_schema.tables")));

        assertEquals(1, input.withColumn("n", "2").writeJdbc(mobula, shop, "t", Jdbc.Mode.REPLACE));
        assertEquals(1, input.withColumn("n", "3").writeJdbc(mobula, shop, "t", Jdbc.Mode.APPEND));
        assertEquals("[[2], [3]]", text(stored));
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
}

package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_COLUMN;
import static io.mobula.data.TableException.Code.TABLE_DATABASE_FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rare types and ranges of a database. The database itself judges the rows. */
class JdbcEdgesTest extends FormatFixture {

    private static final Jdbc EMPTY = Jdbc.url("jdbc:duckdb:");

    @Test
    void theEndsOfEachTypeArriveUnchanged() {
        String values = Stream.of(
                        "(-128)::TINYINT",
                        "255::UTINYINT",
                        "65535::USMALLINT",
                        "4294967295::UINTEGER",
                        "18446744073709551615::UBIGINT",
                        "-170141183460469231731687303715884105727::HUGEINT",
                        "'-inf'::FLOAT",
                        "'nan'::DOUBLE",
                        "5e-324::DOUBLE",
                        "0.00000000000000000000000000000000000001::DECIMAL(38,38)",
                        "DATE '0001-01-01'",
                        "TIMESTAMP '1582-10-10 00:00:00'",
                        "TIMESTAMP_MS '2024-01-31 12:00:00.001'",
                        "TIMESTAMP_NS '2024-01-31 12:00:00.000000001'",
                        "TIMESTAMPTZ '1800-01-01 00:00:00+00'",
                        "INTERVAL 3 DAY",
                        "''::BLOB",
                        "NULL::BOOLEAN")
                .map(value -> value + " AS \"" + value + "\"")
                .collect(Collectors.joining(", ", "SELECT ", ""));

        assertEquals(
                query("SELECT COLUMNS(*)::VARCHAR FROM (" + values + ")").toString(),
                text(DataTable.jdbc(EMPTY, values)));
    }

    @Test
    void rangesOfFewOrExtremeValuesHaveEachRowOnce() {
        for (String ids : List.of("7, 7", "NULL, NULL", "-9223372036854775808, NULL, 0, 9223372036854775807")) {
            String rows = "SELECT unnest([" + ids + "]::BIGINT[]) AS id -- a comment";

            assertEquals(
                    query(rows + "\nORDER BY id"),
                    rows(DataTable.jdbc(EMPTY, rows, "ID", 3).sort("id")));
        }
        assertFails(
                TABLE_BAD_COLUMN,
                () -> DataTable.jdbc(EMPTY, "SELECT 0.5 AS id", "id", 2).count(mobula),
                "whole numbers");
        assertThrows(IllegalArgumentException.class, () -> DataTable.jdbc(EMPTY, "SELECT 1 AS id", "id", 0));
    }

    @Test
    void aWriteFillsColumnsByNameInAnotherSchemaAndRoundsNoTime() throws SQLException {
        String url = "jdbc:duckdb:" + path("shop.db");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SCHEMA s; CREATE TABLE s.t(other TEXT DEFAULT 'kept', at_ms TIMESTAMP_MS,"
                    + " at_ns TIMESTAMP_NS, share DOUBLE, id INTEGER)");
            String rows = "SELECT range AS ID, '-inf'::DOUBLE AS share, TIMESTAMP '2024-01-31 12:00:00.001' AS at_ms,"
                    + " TIMESTAMP_NS '2024-01-31 12:00:00.000001' AS at_ns FROM range(3)";
            DataTable table = DataTable.parquet(parquet("in.parquet", rows));
            DataTable finer = table.withColumn("at_ms", "at_ms + to_microseconds(1)");

            assertEquals(3, table.writeJdbc(mobula, Jdbc.url(url), "s.t", Jdbc.Mode.REPLACE));
            assertFails(
                    TableException.Code.TABLE_QUERY_FAILED,
                    () -> finer.writeJdbc(mobula, Jdbc.url(url), "s.t", Jdbc.Mode.REPLACE),
                    "cannot hold exactly");
            assertFails(
                    TABLE_BAD_COLUMN,
                    () -> table.rename("share", "part").writeJdbc(mobula, Jdbc.url(url), "s.t", Jdbc.Mode.REPLACE),
                    "'part'");

            try (ResultSet same = statement.executeQuery("SELECT (SELECT count(*) FROM s.t), count(*) FROM (" + rows
                    + " INTERSECT SELECT id, share, at_ms, at_ns FROM s.t WHERE other = 'kept')")) {
                same.next();
                assertEquals(List.of(3, 3), List.of(same.getInt(1), same.getInt(2)));
            }
        }
    }

    @Test
    void aWriteOfSeveralBatchesHasEachRowOnce() throws SQLException {
        String url = "jdbc:sqlite:" + path("shop.db");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t(id INTEGER)");

            DataTable.parquet(parquet("in.parquet", "FROM range(2001) t(id)"))
                    .writeJdbc(mobula, Jdbc.url(url), "t", Jdbc.Mode.REPLACE);

            try (ResultSet counts = statement.executeQuery("SELECT count(*), count(DISTINCT id) FROM t")) {
                counts.next();
                assertEquals(List.of(2001, 2001), List.of(counts.getInt(1), counts.getInt(2)));
            }
        }
    }

    @Test
    void aPasswordIsInNoErrorAndAMissingOneIsNamed() {
        mobula.secrets().set("db-password", "swordfish");
        Jdbc secret = Jdbc.url("jdbc:sqlite::memory:").user("reader").passwordSecret("db-password");

        TableException failure = assertFails(
                TABLE_DATABASE_FAILED,
                () -> DataTable.jdbc(secret, "SELECT * FROM swordfish").count(mobula),
                "no such table");

        assertFalse(failure.toString().contains("swordfish"), failure::toString);
        assertFails(
                TABLE_DATABASE_FAILED,
                () -> DataTable.jdbc(secret.passwordVariable("NO_SUCH_PASSWORD"), "SELECT 1")
                        .count(mobula),
                "NO_SUCH_PASSWORD is not set");
    }
}

package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs with a server that asks for no password: {@code -Dtests.postgres=jdbc:postgresql://127.0.0.1:5432/test?user=me}.
 * Each test has a schema of its own.
 */
@EnabledIfSystemProperty(named = "tests.postgres", matches = ".+")
class PostgresTest extends JdbcTest {
    private final String server = System.getProperty("tests.postgres");
    private final String schema = "test_" + UUID.randomUUID().toString().substring(24);

    @Override
    Jdbc database(String statements) throws SQLException {
        execute("CREATE SCHEMA IF NOT EXISTS " + schema + "; SET search_path = " + schema + "; " + statements);
        return Jdbc.url(server + (server.contains("?") ? "&" : "?") + "currentSchema=" + schema);
    }

    @AfterEach
    void dropSchema() throws SQLException {
        execute("DROP SCHEMA IF EXISTS " + schema + " CASCADE");
    }

    private void execute(String statements) throws SQLException {
        try (var connection = DriverManager.getConnection(server);
                var statement = connection.createStatement()) {
            statement.execute(statements);
        }
    }

    @Test
    void typesWithoutCounterpartTravelAsText() throws SQLException {
        Jdbc shop = database("""
                CREATE TYPE mood AS ENUM ('good', 'it''s bad');
                CREATE TABLE a (j JSONB, l INTEGER[], i INTERVAL, m mood, n INET, bits BIT(3), z TIMETZ, x NUMERIC,
                  f FLOAT8, r REAL, d DATE, t TIMESTAMPTZ);
                INSERT INTO a VALUES
                  ('{"k": [1]}', '{1,NULL}', '1 day', 'it''s bad', '10.0.0.1/8', B'101', '12:00+02', 1.5, 'NaN', 3.4e38,
                    '0001-01-01', '1880-01-01 00:00+00'),
                  (NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '-Infinity', NULL, '9999-12-31', NULL);
                CREATE TABLE "b ""c" (LIKE a)""");

        assertEquals(
                2,
                DataTable.jdbc(shop, "SELECT * FROM a").writeJdbc(mobula, shop, schema + ".b \"c", Jdbc.Mode.APPEND));

        assertEquals("[]", text(DataTable.jdbc(shop, "TABLE a EXCEPT TABLE \"b \"\"c\"")));
    }

    /** A driver that loads the whole result would meet the division first. */
    @Test
    void resultIsReadInPieces() throws SQLException {
        Jdbc shop = database("SELECT 1");
        DataTable table = DataTable.jdbc(
                shop, "SELECT 'NaN'::NUMERIC(5,2) AS odd, 1 / (i - 50000) AS n FROM generate_series(1, 50000) r(i)");

        assertFails(TableException.Code.TABLE_DATABASE_FAILED, () -> table.count(mobula), "cannot hold exactly");
    }

    @Test
    void aColumnThatCutsAnIntervalOrAListOfTimesIsRefused() throws SQLException {
        Jdbc shop = database("CREATE TABLE t (d INTERVAL DAY, s INTERVAL(0), z TIMETZ(0), l TIMESTAMP(0)[])");
        DataTable row = DataTable.parquet(parquet(
                "in.parquet",
                "SELECT INTERVAL 2 DAY AS d, INTERVAL 90 SECOND AS s, '12:00+02' AS z, '{2026-01-01 12:00}' AS l"));
        assertEquals(1, row.writeJdbc(mobula, shop, "t", Jdbc.Mode.APPEND));
        Map.of(
                        "d",
                        "INTERVAL 30 HOUR",
                        "s",
                        "INTERVAL '1.6 s'",
                        "z",
                        "'12:00:00.6+02'",
                        "l",
                        "'{2026-01-01 12:00:00.6}'")
                .forEach((column, value) -> assertFails(
                        TableException.Code.TABLE_QUERY_FAILED,
                        () -> row.withColumn(column, value).writeJdbc(mobula, shop, "t", Jdbc.Mode.APPEND),
                        "column " + column,
                        "would store"));
    }
}

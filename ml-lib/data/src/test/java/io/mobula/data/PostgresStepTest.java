package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.workflow.Run;
import io.mobula.workflow.file.expression.Data;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Needs the server of {@link PostgresTest}. */
@EnabledIfSystemProperty(named = "tests.postgres", matches = ".+")
class PostgresStepTest extends SqlStepTest {
    private final String server = System.getProperty("tests.postgres");
    private final String schema = "test_" + UUID.randomUUID().toString().substring(24);

    @Override
    String url() {
        return server + (server.contains("?") ? "&" : "?") + "currentSchema=" + schema + "&ApplicationName=" + schema;
    }

    @BeforeEach
    void createSchema() throws IOException {
        var _ = result("run: CREATE SCHEMA " + schema);
    }

    @AfterEach
    void dropSchema() throws IOException {
        var _ = result("run: DROP SCHEMA " + schema + " CASCADE");
    }

    @Test
    void typesWithoutCounterpartAreTexts() throws IOException {
        assertEquals(
                "[{\"n\":\"NaN\",\"t\":\"infinity\",\"a\":\"{1,NULL}\",\"j\":\"7\",\"c\":\"12:00:00.000001\"}]",
                rows("""
                run: >
                  SELECT 'NaN'::NUMERIC n, 'infinity'::TIMESTAMPTZ t, ARRAY[1, NULL] a, :j::JSONB -> 'k' j, TIME '12:00:00.000001' c
                with: {j: {k: 7}}
                """));
        assertEquals("[{\"has\":true}]", rows("run: SELECT 1; SELECT '[\"a\"]'::JSONB ? 'a' AS has"));
        assertEquals("[]", rows("run: [CREATE TABLE t (id INT), VACUUM t]\ntransaction: false"));
    }

    @Test
    void bytesAndTimesGetTheTypeOfTheirPlace() throws IOException {
        Path file = Files.writeString(folder.resolve("places.yaml"), """
                name: places
                zone: America/New_York
                inputs: {text: text}
                steps:
                  read:
                    sql:
                      database: &db {url-in-secret: db}
                      run: SELECT 'hi'::BYTEA b
                  write:
                    sql:
                      database: *db
                      run:
                        - CREATE TABLE t (s TEXT, b BYTEA, c BYTEA, d DATE, z TIMESTAMPTZ)
                        - INSERT INTO t VALUES (:bytes, :bytes, :text, :time, :time)
                        - SELECT date_trunc('day', :time)
                        - SELECT s, b, c, d, z FROM t WHERE :time IS NULL OR d = :time
                      with: {bytes: "${{ steps.read.rows[0].b }}", text: 'a\\\\b', time: "${{ run.scheduled }}"}
                result: ${{ steps.write.rows }}
                """);
        assertEquals(
                "[{\"s\":\"hi\",\"b\":\"hi\",\"c\":\"a\\\\\\\\b\",\"d\":\"2026-03-28\",\"z\":\"2026-03-29T01:30:00.123Z\"}]",
                Data.json(start(file).result(LIMIT)));
    }

    @Test
    void aBatchTakesSeveralStatementsAndKeepsTheFormOfValues() throws IOException {
        assertEquals(
                Collections.nCopies(8, Map.of("a", "{1,2}")),
                result("run: SELECT :n::INT; SELECT ARRAY[1, 2] a\nbatch: " + Collections.nCopies(8, "{n: 1}"))
                        .get("rows"));
    }

    @Test
    void aValueGetsTheTypeOfAColumnThatItsScriptCreates() throws IOException {
        assertEquals(
                "[{\"n\":4}]",
                rows("run: CREATE TABLE late (b BYTEA); INSERT INTO late VALUES (:text); SELECT length(b) n FROM late"
                        + "\nwith: {text: 'a\\\\b'}"));
    }

    @Test
    void theBodiesOfRoutinesAndRulesStayWhole() throws IOException {
        assertEquals("[{\"total\":23}]", rows("""
                run: |
                  CREATE TABLE t (n INT); CREATE TABLE log (n INT);
                  CREATE RULE twice AS ON INSERT TO t DO ALSO (INSERT INTO log VALUES (1); INSERT INTO log VALUES (2));
                  CREATE PROCEDURE fill() BEGIN ATOMIC
                    INSERT INTO log VALUES (4); INSERT INTO log SELECT CASE WHEN true THEN 16 END;
                  END;
                  DO $$ BEGIN INSERT INTO t VALUES (0); CALL fill(); END $$;
                  SELECT sum(n) total FROM log
                """));
    }

    @Test
    void dollarsOfFunctionsAndSlicesAreNoParameters() throws IOException {
        assertEquals("[{\"a\":\"{3}\",\"has\":true}]", rows("""
                run: |
                  CREATE FUNCTION inc(INT) RETURNS INT RETURN $1 + 1;
                  SELECT (ARRAY[inc(:n::INT), 9])[1:n] a, '["a"]'::JSONB ?? 'a' has FROM (SELECT 1 n) one
                with: {n: 2}
                """));
    }

    @Test
    void aSettingForOneTransactionLastsToTheEndOfItsText() throws IOException {
        String own = "\ntransaction: false";
        var _ = result("""
                run:
                  - CREATE TABLE t (n INT, s TEXT)
                  - SET LOCAL lock_timeout = '7s'; INSERT INTO t VALUES (:n, current_setting('lock_timeout'))
                  - INSERT INTO t VALUES (3, current_setting('lock_timeout')); VACUUM t
                batch: [{n: 1}, {n: 2}]""" + own);
        assertFails("run: [SET LOCAL search_path = other, DELETE FROM t]" + own, "ignores the setting");
        assertFails("run: SET TRANSACTION READ ONLY; DELETE FROM t" + own, "read-only transaction");
        assertEquals(
                "[{\"s\":\"7s\"},{\"s\":\"7s\"},{\"s\":\"0\"}]",
                rows("run: SET LOCAL lock_timeout = 0; SELECT s FROM t ORDER BY n" + own));
        assertEquals(
                1L,
                result("run: SET LOCAL lock_timeout = 0; DELETE FROM t WHERE n = 3" + own)
                        .get("count"));
        assertEquals(
                "[{\"n\":2}]", rows("run: BEGIN; SET LOCAL lock_timeout = 0; COMMIT; SELECT count(*) n FROM t" + own));
    }

    @Test
    void aDeleteThatWouldRepeatForABatchChangesNothing() throws IOException {
        var _ = result("run: CREATE TABLE t (n INT); INSERT INTO t VALUES (9)");
        String batch = "\nbatch: [{n: 1}, {n: 2}]";
        assertFails("run: DELETE FROM t; INSERT INTO t VALUES (:n)" + batch, "give it an item of its own");
        assertEquals("[{\"n\":9}]", rows("run: SELECT n FROM t"));

        var _ = result("run: [DELETE FROM t, 'INSERT INTO t VALUES (:n)']" + batch);
        assertEquals("[{\"n\":1},{\"n\":2}]", rows("run: SELECT n FROM t ORDER BY n"));

        var _ = result("run: SELECT :n; DELETE FROM t; INSERT INTO t VALUES (:n)" + batch);
        assertEquals("[{\"n\":2}]", rows("run: SELECT n FROM t"));
    }

    @Test
    void aChainedTransactionNeedsItsCommit() throws IOException {
        String script =
                "transaction: false\nrun: CREATE TABLE t (n INT); BEGIN; COMMIT AND CHAIN; INSERT INTO t VALUES (1)";
        assertFails(script, "its changes would be lost");
        var _ = result(script + "; COMMIT");
        assertEquals("[{\"n\":1}]", rows("run: SELECT n FROM t"));
    }

    @Test
    void aLimitForReadingDoesNotCutTheWorkOfAQuery() throws IOException {
        var _ = result("run: CREATE SEQUENCE calls");
        assertFails(
                "run: SELECT nextval('calls') FROM generate_series(1, 900)\nmax-rows: 5\ntransaction: false",
                "more than 5 rows");
        assertEquals("[{\"last_value\":900}]", rows("run: SELECT last_value FROM calls"));
    }

    @Test
    void wrongSqlIsNotRetried() throws IOException {
        var _ = result("run: CREATE SEQUENCE attempts");
        assertFails("run: [\"SELECT nextval('attempts')\", SELECT * FROM missing]", "SQLSTATE 42P01");
        assertEquals("[{\"last_value\":1}]", rows("run: SELECT last_value FROM attempts"));
    }

    @Test
    @Timeout(120)
    void aCancelStopsTheQueryAndRollsBack() throws Exception {
        Run<Object> run = start("run: [CREATE TABLE t (id INT), SELECT pg_sleep(600)]");
        awaitSleep(true);
        run.cancel();
        awaitSleep(false);
        assertFails("run: SELECT * FROM t", "42P01");
    }

    private void awaitSleep(boolean wanted) throws Exception {
        try (var connection = DriverManager.getConnection(server);
                var query = connection.prepareStatement(
                        "SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep' AND application_name = ?")) {
            query.setString(1, schema);
            while (query.executeQuery().next() != wanted) Thread.sleep(20);
        }
    }
}

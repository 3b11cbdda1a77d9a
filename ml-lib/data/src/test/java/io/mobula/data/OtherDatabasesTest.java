package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The step {@code sql} on imitations of databases that no test can start. */
class OtherDatabasesTest extends SqliteFixture {
    private static final String TRIGGER =
            "CREATE TRIGGER r AFTER INSERT ON t BEGIN DELETE FROM t WHERE n = 1; SELECT CASE n WHEN 1 THEN 2 END FROM t; END;";

    @Override
    String url() {
        return ImitatingDriver.url("Unknown", fileUrl());
    }

    @Test
    void maxRowsDoesNotLimitADeleteOnSqlServer() throws Exception {
        prepare(
                "CREATE TABLE t AS WITH RECURSIVE s(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s LIMIT 25000) SELECT n FROM s");
        mobula.secrets().set("db", ImitatingDriver.url("Microsoft SQL Server", fileUrl()));

        assertFails("run: SELECT n FROM t", "more than 10000 rows");
        assertEquals(25_000L, result("run: DELETE FROM t").get("count"));

        assertEquals("0", content("SELECT count(*) FROM t"));
    }

    @Test
    void anUnknownDriverGetsPlainStatementsOneByOneAndABlockWhole() throws Exception {
        var _ = result("run:\n- CREATE TABLE t (n); INSERT INTO t VALUES (1), ('a;b');\n- " + TRIGGER
                + "\n- INSERT INTO t VALUES (:a); INSERT INTO t VALUES (:b)\nwith: {a: 2, b: 3}");
        assertEquals("a;b 2 3", content("SELECT n FROM t"));
    }

    @Test
    void aScriptWithUnclearEndsIsRefusedBeforeAnythingRuns() throws Exception {
        prepare("CREATE TABLE t (n)", "INSERT INTO t VALUES (1)");
        for (String script : List.of(
                TRIGGER + " INSERT INTO t VALUES (2)",
                "CREATE TABLE u (n); " + TRIGGER,
                TRIGGER + TRIGGER,
                "INSERT INTO t VALUES ('a\\''); INSERT INTO t VALUES ('b')"))
            assertFails("run:\n- DELETE FROM t\n- " + script + "\ntransaction: false", "one statement for each item");
        assertEquals("1", content("SELECT n FROM t"));
    }
}

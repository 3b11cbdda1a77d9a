package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.workflow.file.expression.Data;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The step {@code sql} of workflow files, on DuckDB. */
class SqlStepTest extends SqlStepFixture {
    @Override
    String url() {
        return "jdbc:duckdb:" + folder.resolve("shop.db");
    }

    @Test
    void valuesComeBackUnchanged() throws IOException {
        Files.writeString(
                folder.resolve("t.sql"),
                "CREATE TABLE t (s TEXT, n NUMERIC(30, 10), d DATE, z TIMESTAMPTZ, l TIMESTAMP, b BOOLEAN, x BIGINT, r REAL)");
        assertEquals(
                "[{\"s\":" + Data.json(NASTY)
                        + ",\"n\":12345678901234567890.0123456789,\"d\":\"1500-03-01\",\"z\":\"2026-03-29T01:30:00.123Z\",\"l\":\"2026-03-29T02:30:00.000001\",\"b\":true,\"x\":null,\"r\":0.1,\"q\":\":s :n\"}]",
                rows("""
                run:
                  - file: t.sql
                  - INSERT INTO t VALUES (:s, :n, :d, :z, :l, :b, :x, 0.1)
                  - SELECT *, ':s'::TEXT || $$ :n$$ AS q /* :no */ FROM t WHERE s = :s -- :no
                with:
                  s: ${{ input.text }}
                  n: 12345678901234567890.0123456789
                  d: 1500-03-01
                  z: ${{ run.scheduled }}
                  l: 2026-03-29T02:30:00.000001
                  b: true
                  x: null
                """));
    }

    @Test
    void aFailureRollsBackAllStatementsAndNoResultIsCut() throws IOException {
        String items = IntStream.range(0, 1_001)
                .mapToObj(id -> "{id: " + id + "}")
                .toList()
                .toString();
        assertEquals(
                1_001L,
                result("run: [CREATE TABLE t (id INT PRIMARY KEY), 'INSERT INTO t VALUES (:id)']\nbatch: " + items)
                        .get("count"));
        assertFails(
                "run: [DELETE FROM t WHERE id = 1, SELECT * FROM t]\nmax-rows: 999",
                "statement 2: the query gives more than 999 rows");
        assertFails("run: [DELETE FROM t, 'INSERT INTO t VALUES (:id)']\nbatch: [{id: 1}, {}]", "has no field id");
        assertFails(
                "run: [DELETE FROM t WHERE id = 2, 'SELECT 1 AS a, 2 AS a']\ntransaction: false",
                "two columns are called");
        assertEquals(
                "[{\"id\":1},{\"id\":3}]",
                rows("run: SELECT id FROM t WHERE id IN (:ids) ORDER BY id\nwith: {ids: [1, 2, 3]}\nmax-rows: 2"));
    }

    @Test
    void commentsChangeNeitherTheResultNorTheParameters() throws IOException {
        assertEquals("[{\"a\":1}]", rows("run: SELECT 1 AS a; -- done"));
        assertEquals(
                "[{\"a\":\"; -- :x\"}]",
                rows("run: SELECT /* a /* b */ :y */ '; -- :x' AS a WHERE 1 = :x; /* c /* d */ */ ;\nwith: {x: 1}"));
    }

    @Test
    void everyStatementOfAScriptRunsWithItsOwnParameters() throws IOException {
        assertEquals("[{\"s\":\"a;\"},{\"s\":\"b';\"},{\"s\":\"c\"},{\"s\":\"d\"}]", rows("""
                run: |
                  CREATE TABLE t (s TEXT); /* a /* b /* c */ */ ; DROP TABLE t; */
                  INSERT INTO t VALUES ($x$a;$x$), (E'b\\';');
                  INSERT INTO t VALUES (:c); -- ; DROP TABLE t;
                  INSERT INTO t VALUES (:d);;
                  SELECT s FROM t ORDER BY s;
                with: {c: c, d: d}
                """));
    }

    @Test
    void aBatchGivesTheRowsOfAllItems() throws IOException {
        String insert =
                "run: [CREATE TABLE t (id INT), 'INSERT INTO t VALUES (:id) RETURNING id']\nbatch: [{id: 1}, {id: 2}]";
        assertFails(insert + "\nmax-rows: 1", "more than 1 rows");
        assertEquals("{\"count\":2,\"rows\":[{\"id\":1},{\"id\":2}]}", Data.json(result(insert)));
        assertEquals("[{\"id\":2}]", rows("run: SELECT id FROM t WHERE id = :id\nbatch: [{id: 9}, {id: 2}]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {":ids::TEXT", "/* all */ :ids", "lower('X'), :ids", ":ids::VARCHAR(5) , :ids"})
    void eachItemOfInTakesAList(String items) throws IOException {
        assertEquals("[{\"a\":true}]", rows("run: SELECT 'b'::TEXT IN (" + items + ") AS a\nwith: {ids: [a, b, c]}"));
    }

    @Test
    void aStatementAfterOneOfTheBatchRepeatsWithIt() throws IOException {
        var _ = result("""
                run:
                  - CREATE TABLE p (id INT); CREATE TABLE c (p INT)
                  - INSERT INTO p VALUES (:id); INSERT INTO c SELECT max(id) FROM p
                batch: [{id: 10}, {id: 20}]
                """);
        assertEquals("[{\"p\":10},{\"p\":20}]", rows("run: SELECT p FROM c ORDER BY p"));
    }

    @Test
    void aParameterThatWouldGetAWrongValueChangesNothing() throws IOException {
        var _ = result("run: CREATE TABLE t (id INT, s TEXT); INSERT INTO t VALUES (1, 'a')");
        String start = "transaction: false\nrun: UPDATE t SET s = 'b'; ";
        assertFails(start + "UPDATE t SET s = $1 WHERE id = :id\nwith: {id: 1}", "takes $1 in statement 1");
        assertThrows(RuntimeException.class, () -> result("run: UPDATE t SET s = ? WHERE id <> :id\nwith: {id: 2}"));
        assertThrows(RuntimeException.class, () -> result("run: UPDATE t SET id = :id, s = ?\nwith: {id: 1}"));
        assertFails(start + "DELETE FROM t WHERE s NOT IN ((:keep))\nwith: {keep: [a, b]}", "Write IN (:keep)");
        assertEquals("[{\"s\":\"a\"}]", rows("run: SELECT s FROM t WHERE id = :id AND id = $1\nwith: {id: 1}"));
    }

    @Test
    void objectsForInChangeNothing() throws IOException {
        var _ = result("run: CREATE TABLE t (s TEXT); INSERT INTO t VALUES ('a'), ('b')");
        String start = "transaction: false\nrun: DELETE FROM t WHERE s = 'b'; DELETE FROM t WHERE s NOT IN (:keep)\n";
        assertFails(start + "with: {keep: [{s: a}]}", "IN gets an object from :keep");
        assertFails(start + "with: {keep: {s: a}}", "IN gets an object from :keep");
        assertFails(start + "with: {keep: [b, [a]]}", "IN gets an inner list from :keep");
        assertEquals("[{\"s\":\"a\"},{\"s\":\"b\"}]", rows("run: SELECT s FROM t ORDER BY s"));
    }

    @Test
    void inComparesObjectsWithAColumnForJson() throws IOException {
        var _ = result("run: CREATE TABLE t (doc %s); INSERT INTO t VALUES (:a), (:b)\nwith: {a: {n: 1}, b: {n: 2}}"
                .formatted(url().startsWith("jdbc:postgresql:") ? "JSONB" : "JSON"));
        assertEquals(
                1L,
                result("run: DELETE FROM t WHERE doc NOT IN (:keep)\nwith: {keep: [{n: 1}, {n: 3}]}")
                        .get("count"));
    }

    @Test
    void ownTransactionsMustFitTheSetting() throws IOException {
        assertFails("run: [SELECT 1, commit, SELECT 2]", "a statement ends the transaction");
        assertFails("run: BEGIN; SELECT 1; END;", "a statement ends the transaction");
        assertFails("run: BEGIN; CREATE TABLE t (id INT);\ntransaction: false", "its changes would be lost");

        var _ = result("run: BEGIN; CREATE TABLE t (id INT); INSERT INTO t VALUES (7); COMMIT;\ntransaction: false");
        assertEquals("[{\"id\":7}]", rows("run: SELECT id FROM t WHERE '; commit' <> '' -- ; commit"));
    }

    @Test
    void aFailureDoesNotNameAnInternalClass() {
        var failure = assertThrows(RuntimeException.class, () -> result("run: SELECT 1 AS a, 2 AS a"));
        assertFalse(String.valueOf(failure.getMessage()).contains("SqlFailure"), failure::getMessage);
    }

    @Test
    void lintRefusesValuesInSqlAndWrongParameters() {
        assertFails("run: SELECT ${{ input.text }}", "w.yaml:7:19: a value cannot be part of code");
        assertFails("run: SELECT :a", "the parameter :a has no value");
        assertFails("run: SELECT ':a'\nwith: {a: '${{ input.text }}'}", "w.yaml:6:7: no statement has the parameter");
    }
}

package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Numbers that the step {@code sql} and tables send to SQLite. */
class SqliteNumbersTest extends SqliteFixture {
    @Test
    void aDecimalLimitDeletesOnlyTheRowsBelowIt() throws Exception {
        prepare("CREATE TABLE t (price REAL)", "INSERT INTO t VALUES (5), (10), (20), (30)");

        var _ = result("run: DELETE FROM t WHERE price * 1.2 < :limit\nwith: {limit: 9.5}");
        assertEquals("10.0 20.0 30.0", content("SELECT price FROM t"));

        var _ = result("run: DELETE FROM t WHERE price / 4 IN (:parts)\nwith: {parts: [2.5, 0.1]}");
        var _ = result("run: DELETE FROM t WHERE price / 4 < :limit\nbatch: [{limit: 0.5}, {limit: 5.5}]");
        assertEquals("30.0", content("SELECT price FROM t"));
    }

    @Test
    void aParameterEqualsTheSameNumberInSql() throws Exception {
        List<String> numbers = List.of(
                "0.1",
                "-19.99",
                "0.30000000000000004",
                "2.5e-7",
                "1.0e30",
                "9223372036854775807",
                "-9223372036854775808",
                "9007199254740993",
                "true",
                "false");
        prepare("CREATE TABLE t (bound, written)");
        for (String number : numbers) {
            var _ = result("run: INSERT INTO t VALUES (:n, %s)\nwith: {n: %1$s}".formatted(number));
        }
        assertEquals(
                String.valueOf(numbers.size()),
                content("SELECT count(*) FROM t WHERE bound = written AND typeof(bound) = typeof(written)"));
    }

    @Test
    void aWholeNumberWithAPointKeepsItsValue() throws Exception {
        prepare("CREATE TABLE t (n)");
        var _ = result("run: INSERT INTO t VALUES (:a / 2), (:b), (:c)\n"
                + "with: {a: 5.0, b: 9007199254740993.0, c: 1234567890123456800.0}");
        assertEquals("2.5 9007199254740993 1234567890123456800", content("SELECT n FROM t"));
    }

    @Test
    void aNumberThatSqliteWouldRoundChangesNothing() throws Exception {
        prepare("CREATE TABLE t (n)", "INSERT INTO t VALUES (1), (2)");
        for (String number : List.of("9223372036854775808", "100000000000000000000", "1.00000000000000000001"))
            assertFails(
                    "run: [DELETE FROM t WHERE n = 2, 'DELETE FROM t WHERE n + 0 < :n']\nwith: {n: " + number + "}",
                    "SQLite cannot hold the number " + number);
        assertEquals("1 2", content("SELECT n FROM t"));
    }

    @Test
    void aDecimalThatATextColumnWouldSpellDifferentlyChangesNothing() throws Exception {
        prepare("CREATE TABLE t (s TEXT)", "CREATE TABLE u (s REAL)", "INSERT INTO u VALUES (1.5), (2)");
        prepare("INSERT INTO t VALUES ('1.50'), ('2.5'), ('10')");
        for (String condition : List.of(
                "s > :v",
                ":v < t.\"s\"",
                "S BETWEEN 0 AND :v",
                "1 * s <> :v",
                ":v <> s + 0",
                "s <> :v || ''",
                "EXISTS (SELECT 1 FROM (SELECT 1.5 AS s) WHERE s <> :v)"))
            assertFails("run: DELETE FROM t WHERE " + condition + "\nwith: {v: 1.50}", "turns into '1.5'");
        assertEquals("1.50 2.5 10", content("SELECT s FROM t"));

        var _ = result("run: DELETE FROM t WHERE s = :a; DELETE FROM t WHERE s <> :b; DELETE FROM u WHERE s <> :c"
                + "\nwith: {a: 2.5, b: '1.50', c: 1.50}");
        assertEquals("1.50 1.5", content("SELECT s FROM t UNION ALL SELECT s FROM u"));
    }

    @Test
    void aDecimalBesideTheTextOfAFunctionChangesNothing() throws Exception {
        prepare("CREATE TABLE t (s TEXT)", "INSERT INTO t VALUES (' 1.5'), ('2.5')");
        for (String condition : List.of(
                "trim(s) > :v", ":v < LOWER(trim(s))", "trim(s) <> :v + 0", "replace(s, ' ', '') NOT IN (0, -:v)"))
            assertFails("run: DELETE FROM t WHERE " + condition + "\nwith: {v: 1.5}", "smaller than every text");

        var _ = result("run: DELETE FROM t WHERE CAST(trim(s) AS REAL) > :v AND 1 * trim(s) > :v AND :v < trim(s) + 0"
                + "\nwith: {v: 1.5}");
        assertEquals(" 1.5", content("SELECT s FROM t"));
    }

    @Test
    void aDecimalEqualsTheTextThatItsInsertHasStored() throws Exception {
        prepare("CREATE TABLE t (s TEXT)");
        var _ = result("run: INSERT INTO t VALUES (:v)\nwith: {v: 1.50}");
        for (String condition : List.of(
                "s <> :v",
                ":v IS NOT t.\"s\"",
                "[s] NOT IN (0, :v)",
                "NOT (s = :v AND :v < 1 + 1)",
                "trim(s) <> :v",
                ":v != LOWER(trim(s))",
                "replace(s, ' ', '') NOT IN (0, :v)")) {
            prepare("INSERT INTO t VALUES ('2.5')");
            var _ = result("run: DELETE FROM t WHERE " + condition + "\nwith: {v: 1.50}");
            assertEquals("1.50", content("SELECT s FROM t"), condition);
        }
        var _ = result("run: UPDATE t SET s = :next WHERE s IN (:old)\nwith: {next: 2.10, old: [1.50, 3.00]}");
        assertEquals("2.10", content("SELECT s FROM t"));
    }

    @Test
    void aValueFromJsonIsNotTakenForTheTextColumn() throws Exception {
        prepare("CREATE TABLE t (value TEXT)", "INSERT INTO t VALUES ('[1.5, 2.5]')");
        prepare("CREATE TABLE u (found)", "INSERT INTO u VALUES (0)");
        var _ = result("run: UPDATE u SET found = 1 FROM t, json_each(t.value) j WHERE j.value = :v\nwith: {v: 1.5}");
        assertEquals("1", content("SELECT found FROM u"));
    }

    @Test
    void aDecimalDoesNotEqualATextThatMaySpellItDifferently() throws Exception {
        prepare("CREATE TABLE t (s TEXT, r REAL)");
        assertFails("run: DELETE FROM t WHERE printf('%.2f', r) <> :v\nwith: {v: 1.5}", "Pass it as a text");
        assertFails("run: DELETE FROM t WHERE s <> :v\nwith: {v: 0.00000001}", "Pass it as a text");
    }

    @Test
    void aNameThatTwoTablesHaveIsNotTakenForTheTextColumn() throws Exception {
        prepare("CREATE TABLE t (s TEXT)", "CREATE TABLE u (s)");
        assertFails("run: SELECT 1 FROM t, u WHERE u.s = :v\nwith: {v: 1.50}", "turns into '1.5'");
    }

    @Test
    void onlyAColumnForDoublesRoundsAnInsertedFraction() throws Exception {
        prepare("CREATE TABLE t (r REAL, d DECIMAL(30,20))");
        String third = "\nwith: {v: 0.33333333333333333333}";
        var _ = result("run: INSERT INTO t (r) VALUES (:v)" + third);
        assertFails("run: INSERT INTO t (d) VALUES (:v)" + third, "SQLite cannot hold");
        assertFails("run: INSERT INTO t (r) VALUES (:v)\nwith: {v: 9223372036854775809}", "SQLite cannot hold");
        assertEquals("1", content("SELECT r = 1.0 / 3 FROM t"));
    }

    @Test
    void onlyATextColumnGetsTheDigitsOfAnInsertedDecimal() throws Exception {
        prepare("CREATE TABLE \"a t\" (n, twice AS (n * 2), \"the s\" VARCHAR(9))");
        List<String> inserts = List.of(
                "INSERT INTO \"a t\" VALUES (:v, :v)",
                "INSERT OR IGNORE INTO main.[A T] AS x ([The s], n) VALUES (:v, :v) ON CONFLICT DO NOTHING",
                "REPLACE INTO `a t` VALUES (max(0, :v), /* , */ :v), ((SELECT :v FROM (SELECT 1, 2)), :v)",
                "INSERT INTO \"a t\" SELECT min(:v, 2), :v WHERE :v < 1 + 1",
                "WITH c AS (SELECT 1, 2) INSERT INTO \"a t\" (\"the s\", n) SELECT DISTINCT :v, :v FROM c");
        var _ = result("run: |\n  " + String.join(";\n  ", inserts) + "\nwith: {v: 1.50}");
        assertEquals(
                "1.5,'1.50' ".repeat(6).strip(), content("SELECT quote(n) || ',' || quote(\"the s\") FROM \"a t\""));
    }

    @Test
    void aTableThatTheStepCreatesKeepsTheDigitsOfABatch() throws Exception {
        var _ = result("""
                run: [CREATE TABLE t (s TEXT), 'INSERT INTO t VALUES (:v)']
                batch: [{v: 1.50}, {v: 12345678901234567890.0123456789}, {v: 7}, {v: 100000000000000000000}]
                """);
        assertEquals("1.50 12345678901234567890.0123456789 7 100000000000000000000", content("SELECT s FROM t"));

        assertFails(
                "run: DELETE FROM t; CREATE TEMP TABLE u (s TEXT); DELETE FROM u WHERE s > :v\nwith: {v: 1.50}",
                "turns into '1.5'");
        assertEquals("4", content("SELECT count(*) FROM t"));
    }

    @Test
    void aTableWritesNumbersAsNumbersOrNothing() throws Exception {
        prepare("CREATE TABLE t (untyped, price DECIMAL(30,10), share DOUBLE)");

        assertEquals(1, write("untyped", "9.5"));
        assertEquals(1, write("untyped", "7"));
        for (List<String> inexact :
                List.of(List.of("price", "12345678901234567890.0123456789"), List.of("share", "'nan'::DOUBLE"))) {
            var refusal = assertThrows(TableException.class, () -> write(inexact.get(0), inexact.get(1)));
            assertTrue(refusal.detail().contains("SQLite cannot hold"), refusal.detail());
        }

        assertEquals("9.5 7", content("SELECT quote(untyped) FROM t"));
    }

    private long write(String column, String value) throws IOException {
        return DataTable.csv(
                        Files.writeString(folder.resolve("one.csv"), "id\n1\n").toString())
                .withColumn(column, value)
                .select(column)
                .writeJdbc(mobula, Jdbc.url(url()), "t", Jdbc.Mode.APPEND);
    }

    @Test
    void theTextOfAnInfinityIsANumberOnlyInAColumnForNumbers() throws Exception {
        prepare("CREATE TABLE t (r REAL, s TEXT)");
        var _ = result("run: INSERT INTO t VALUES (:v, :v)\nbatch: [{v: 'Infinity'}, {v: '-Infinity'}]");
        assertEquals("Infinity", content("SELECT s FROM t WHERE r = 9e999"));
        assertEquals("-Infinity", content("SELECT s FROM t WHERE r = -9e999"));
    }
}

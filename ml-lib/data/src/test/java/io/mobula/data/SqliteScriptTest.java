package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Scripts on SQLite, whose driver runs only the first statement of a text. */
class SqliteScriptTest extends SqliteFixture {
    @Test
    void everyStatementOfAFileRuns() throws Exception {
        Files.writeString(folder.resolve("load.sql"), """
                -- it's a script; with comments
                CREATE TABLE [a;b] ("c;d" TEXT, `e;f` TEXT);
                INSERT INTO [a;b] VALUES ('x;''y', 'back\\'); /* ; DELETE FROM [a;b]; */ ;
                INSERT INTO [a;b] VALUES ('--', '/*');INSERT INTO [a;b] VALUES ('$$', ';')
                ; -- the end
                """);

        assertEquals(1L, result("run: {file: load.sql}").get("count"));

        assertEquals("x;'yback\\ --/* $$;", content("SELECT \"c;d\" || `e;f` FROM [a;b]"));
    }

    @Test
    void theBodyOfATriggerStaysWhole() throws Exception {
        var _ = result("""
                run: |
                  CREATE TABLE t (n); CREATE TABLE log (what);
                  CREATE TRIGGER noted AFTER INSERT ON t BEGIN
                    INSERT INTO log SELECT CASE WHEN new.n > 1 THEN 'large' ELSE 'small' END;
                    INSERT INTO log VALUES ('; END;');
                  END /* of the trigger */;
                  INSERT INTO t VALUES (2);
                """);
        assertEquals("large ; END;", content("SELECT what FROM log"));
    }

    @Test
    void eachStatementGetsItsOwnParameters() throws Exception {
        assertEquals("[{\"n\":3}]", rows("""
                run: |
                  CREATE TABLE t (n);
                  INSERT INTO t VALUES (:a), (:b), (:c);
                  DELETE FROM t WHERE n IN (:gone);
                  INSERT INTO t VALUES (:c * 10), (:a * 10);
                  SELECT count(*) AS n FROM t
                with: {a: 1, b: 2, c: 3, gone: [1, 3]}
                """));
        assertEquals("2 30 10", content("SELECT n FROM t"));
    }

    @Test
    void aTextWithParametersOfTheBatchRepeatsAsAWhole() throws Exception {
        prepare("CREATE TABLE p (id INTEGER PRIMARY KEY)", "CREATE TABLE t (p)", "INSERT INTO t VALUES (9)");
        String script = "INSERT INTO p VALUES (:id); INSERT INTO t VALUES (last_insert_rowid())";
        String batch = "\nbatch: [{id: 10}, {id: 20}]";

        assertFails("run: DELETE FROM t; " + script + batch, "give it an item of its own");
        assertEquals("9", content("SELECT p FROM t"));

        var _ = result("run: [DELETE FROM t, '" + script + "']" + batch);
        assertEquals("10 20", content("SELECT p FROM t"));
    }

    @Test
    void aChangeOfTheSchemaDoesNotRepeatAnEarlierCount() throws Exception {
        prepare("CREATE TABLE t (n)", "INSERT INTO t VALUES (1), (2), (3)");
        assertEquals(
                0L, result("run: DELETE FROM t WHERE n = 1; CREATE TABLE u (n)").get("count"));
        assertEquals(
                2L,
                result("run: /* copy */ WITH a AS (SELECT n FROM t) INSERT INTO u SELECT n FROM a")
                        .get("count"));
        assertEquals("2 3", content("SELECT n FROM u"));
    }

    @Test
    void aByteOrderMarkDoesNotHideATrigger() throws Exception {
        prepare("CREATE TABLE t (n)", "CREATE TABLE log (n)");
        String trigger = "\\uFEFFCREATE TRIGGER %s AFTER INSERT ON t BEGIN INSERT INTO log VALUES (new.n); END;";
        var _ = result("run: \"" + trigger.formatted("a") + trigger.formatted("b") + "INSERT INTO t VALUES (7)\"");
        assertEquals("7 7", content("SELECT n FROM log"));
    }

    @Test
    void aLaterFailureNamesItsLineAndRollsBackTheScript() throws Exception {
        prepare("CREATE TABLE t (n)", "INSERT INTO t VALUES (1)");
        assertFails("run: |\n  DELETE FROM t;\n\n  INSERT INTO missing VALUES (1);\n", "statement 1 (line 3)");
        assertEquals("1", content("SELECT n FROM t"));
    }

    @Test
    void aScriptThatWouldLoseChangesOrParametersDoesNotBegin() throws Exception {
        prepare("CREATE TABLE t (n)", "INSERT INTO t VALUES (1)");
        assertFails("""
                run: DELETE FROM t; BEGIN; CREATE TRIGGER r AFTER INSERT ON t BEGIN SELECT 1; END; INSERT INTO t VALUES (2)
                transaction: false
                """, "its changes would be lost");
        assertFails(
                "run: DELETE FROM t; /* a /* b */ INSERT INTO t VALUES (:n); /* */ -- */\ntransaction: false",
                "changes its parameters");
        assertEquals("1", content("SELECT n FROM t"));
    }
}

package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pragmas and savepoints of SQLite, whose effect depends on an open transaction. */
class SqliteTransactionsTest extends SqliteFixture {
    private static final String REBUILD =
            "CREATE TABLE q (id INTEGER PRIMARY KEY); INSERT INTO q SELECT * FROM p; DROP TABLE p; ALTER TABLE q RENAME TO p;";
    private static final String OWN = "\ntransaction: false";

    @BeforeEach
    void createParentsAndChildren() throws SQLException {
        prepare(
                "CREATE TABLE p (id INTEGER PRIMARY KEY)",
                "CREATE TABLE child (p REFERENCES p ON DELETE CASCADE)",
                "INSERT INTO p VALUES (1), (2)",
                "INSERT INTO child VALUES (1), (2)");
    }

    private String children() throws SQLException {
        return content("SELECT p FROM child");
    }

    @Test
    void pragmasAtTheStartTakeEffect() throws Exception {
        var _ = result("""
                run:
                  - PRAGMA busy_timeout = 9000; PRAGMA main.journal_mode = WAL
                  - PRAGMA "foreign_keys"(1); DELETE FROM p WHERE id = :id
                batch: [{id: 1}, {id: 7}]
                """);
        assertEquals("2", children());
        assertEquals("wal", content("PRAGMA journal_mode"));
    }

    @Test
    void theRebuildOfATableKeepsItsChildren() throws Exception {
        mobula.secrets().set("db", fileUrl() + "?foreign_keys=on");
        var _ = result("run: PRAGMA foreign_keys = OFF; " + REBUILD + " PRAGMA foreign_keys = ON");
        var _ = result("run: PRAGMA foreign_keys = OFF; BEGIN; " + REBUILD + " COMMIT; PRAGMA foreign_keys = ON" + OWN);
        assertEquals("1 2", children());
    }

    @Test
    void theStatementsAfterAPragmaAreStillOneTransaction() throws Exception {
        assertFails(
                "run: PRAGMA foreign_keys = ON; PRAGMA user_version = 5; DELETE FROM p; SELECT 1 a, 2 a",
                "two columns");
        assertEquals("1 2", children());
        assertEquals("0", content("PRAGMA user_version"));
    }

    @Test
    void aPragmaThatSqliteWouldIgnoreChangesNothing() throws Exception {
        mobula.secrets().set("db", fileUrl() + "?foreign_keys=on");
        String script = "PRAGMA foreign_keys = OFF; " + REBUILD;
        for (String run : List.of(
                "DELETE FROM p WHERE id = 1; " + script,
                "BEGIN; " + script + " COMMIT" + OWN,
                "SAVEPOINT a; " + script + " RELEASE a" + OWN))
            assertFails("run: " + run, "SQLite ignores PRAGMA foreign_keys in statement 1");
        assertEquals("1 2", children());
    }

    @Test
    void aSavepointMustNotStayOpenWithoutATransaction() throws Exception {
        for (String rest : List.of("", "SAVEPOINT b; RELEASE b", "SAVEPOINT a; RELEASE a"))
            assertFails("run: DELETE FROM child; SAVEPOINT a; DELETE FROM p; " + rest + OWN, "Add RELEASE a");
        assertEquals("1 2", children());

        String insert = "run: SAVEPOINT a; INSERT INTO child VALUES ";
        var _ = result(insert + "(3); SAVEPOINT b; RELEASE SAVEPOINT \"A\"" + OWN);
        var _ = result(insert + "(4); COMMIT" + OWN);
        var _ = result(insert + "(5); ROLLBACK TO a" + OWN);
        var _ = result(insert + "(6)");
        assertEquals("1 2 3 4 6", children());
    }
}

package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.workflow.file.WorkflowFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Parameters that SQLite would fill with a wrong value, without an error. */
class SqliteParametersTest extends SqliteFixture {
    /** Its change would stay if a later statement failed. */
    private static final String AFTER_A_CHANGE = "transaction: false\nrun: |\n  DELETE FROM t WHERE id = 3;\n  ";

    @Test
    void aFormThatTheStepCannotFillChangesNothing() throws Exception {
        prepare("CREATE TABLE t (id, s)", "INSERT INTO t VALUES (1, 'a'), (3, 'c')");
        for (String form : List.of("@s", "$s", "#s", "?", "?1", ":1"))
            assertFails(
                    AFTER_A_CHANGE + "UPDATE t SET s = " + form + " WHERE id = :id\nwith: {id: 1}",
                    "takes " + form + " in statement 1 (line 2)");
        assertFails(AFTER_A_CHANGE + "DELETE FROM t WHERE s IS NOT:s", "takes :s");
        assertEquals("a c", content("SELECT s FROM t"));
    }

    @Test
    void theSameSignsInNamesTextsAndCommentsAreNoParameters() throws Exception {
        prepare("CREATE TABLE t (a$b, [@c], d)");
        var _ = result("run: INSERT INTO t (a$b, [@c], d) VALUES ('$.a?', :n, ?1) /* @x */ -- ?\nwith: {n: 7}");
        assertEquals("$.a?77", content("SELECT a$b || [@c] || d FROM t"));
    }

    @Test
    void lintFindsTheFormIfTheFileHasTheUrl() throws Exception {
        Path file = Files.writeString(folder.resolve("lint.yaml"), """
                name: lint
                steps:
                  s: {sql: {database: {url: "jdbc:sqlite:shop.db"}, run: UPDATE t SET s = @s}}
                """);
        String message = String.valueOf(assertThrows(RuntimeException.class, () -> WorkflowFile.load(file))
                .getMessage());
        assertTrue(message.contains("the database takes @s in statement 1"), message);
    }

    @Test
    void theRowsOfAQueryAreRefusedForInAndTheirColumnIsTaken() throws Exception {
        prepare("CREATE TABLE t (id)", "INSERT INTO t VALUES (1), (2), (3)");
        String workflow = """
                name: keep
                inputs: {text: text}
                steps:
                  query: {sql: {database: &db {url-in-secret: db}, run: SELECT id FROM t WHERE id < 3}}
                  ids:
                    for-each: ${{ steps.query.rows }}
                    steps: {id: {value: "${{ item.id }}"}}
                  clean:
                    sql:
                      database: *db
                      run: DELETE FROM t WHERE id NOT IN (:keep)
                      with: {keep: "${{ %s }}"}
                """;
        Path rows = Files.writeString(folder.resolve("rows.yaml"), workflow.formatted("steps.query.rows"));
        var refusal = assertThrows(RuntimeException.class, () -> start(rows).result(LIMIT));
        assertTrue(String.valueOf(refusal.getMessage()).contains("IN gets an object from :keep"), refusal::getMessage);
        assertEquals("1 2 3", content("SELECT id FROM t"));

        var _ = start(Files.writeString(folder.resolve("ids.yaml"), workflow.formatted("steps.ids")))
                .result(LIMIT);
        assertEquals("1 2", content("SELECT id FROM t"));
    }

    @Test
    void aListThatInWouldTakeForOneTextChangesNothing() throws Exception {
        prepare("CREATE TABLE t (id)", "INSERT INTO t VALUES (1), (2), (3)");
        String with = ")\nwith: {keep: [1, 2]}";
        for (String items : List.of("(:keep)", "VALUES (0), (:keep)", "SELECT :keep", "CAST(:keep AS INT)"))
            assertFails(AFTER_A_CHANGE + "DELETE FROM t WHERE id NOT IN (" + items + with, "Write IN (:keep)");
        assertEquals("1 2 3", content("SELECT id FROM t"));

        var _ = result("run: DELETE FROM t WHERE id NOT IN (SELECT value FROM json_each(:keep)" + with);
        assertEquals("1 2", content("SELECT id FROM t"));
    }

    @Test
    void aTextThatIsNotUtf8IsNamed() throws Exception {
        assertFails("run: SELECT CAST(x'4bf66c6e' AS TEXT) AS town", "the column town has a text that is not UTF-8");
        assertEquals("[{\"sign\":\"\uFFFD\"}]", rows("run: SELECT char(65533) AS sign"));
    }
}

package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.data.plan.Limits;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * One embedded node for a test class, a folder for each test, and plain DuckDB as the reference.
 * {@link TableContractProcessIT} runs some of these classes again with the session of a cluster.
 */
public abstract class TableFixture {
    @SuppressWarnings("NullAway.Init")
    protected static Mobula mobula;

    @SuppressWarnings("NullAway.Init")
    private static Mobula embedded;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    protected Path folder;

    @BeforeAll
    static void connect(@TempDir Path directory) {
        embedded = Mobula.connect(ConnectOptions.embedded().withDirectory(directory));
        mobula = embedded;
    }

    @AfterAll
    static void disconnect() {
        embedded.close();
    }

    protected String path(String name) {
        return folder.resolve(name).toString();
    }

    /** Writes the result of a query as a Parquet file, and returns its path. */
    protected String parquet(String name, String query) {
        folder.resolve(name).resolveSibling("").toFile().mkdirs();
        try (Session session = Session.open(Limits.DEFAULT.memoryBytes())) {
            session.execute(
                    "COPY (" + query + ") TO " + Sql.text(path(name)) + " (FORMAT parquet, ROW_GROUP_SIZE 2048)");
        }
        return path(name);
    }

    protected static List<List<@Nullable Object>> query(String query) {
        try (Session session = Session.open(Limits.DEFAULT.memoryBytes())) {
            return session.rows(query);
        }
    }

    /** Writes the table, and returns what plain DuckDB reads from the files. */
    protected List<List<@Nullable Object>> writtenRows(DataTable table) {
        return query(written(table));
    }

    /** Writes the table, and returns a query for its rows. */
    protected String written(DataTable table) {
        String output = path("_" + UUID.randomUUID());
        table.writeParquet(mobula, output);
        return "FROM " + Sql.text(output + "/*.parquet");
    }

    protected static TableException assertFails(TableException.Code code, Executable action, String... texts) {
        TableException failure = assertThrows(TableException.class, action);
        assertEquals(code, failure.code(), failure.getMessage());
        for (String text : texts) assertTrue(failure.detail().contains(text), failure.getMessage());
        return failure;
    }
}

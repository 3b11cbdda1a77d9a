package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.cluster.TestCluster;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the main behaviour of tables on a cluster of processes, in place of their embedded node. */
@Tag("slow")
@Tag("pipeline")
class TableContractProcessIT {
    private static TestCluster cluster;
    private static Mobula session;

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(1, "api.port=off");
        session = cluster.connect();
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            session.close();
        } finally {
            cluster.close();
        }
    }

    @BeforeEach
    void useCluster() {
        TableFixture.mobula = session;
    }

    @Test
    void aStepCreatesNoDatabaseInTheFolderOfItsNode(@TempDir Path folder) throws IOException {
        String name = UUID.randomUUID() + ".db";
        var refusal = assertThrows(RuntimeException.class, () -> createTable(folder, name));
        assertTrue(refusal.getMessage().contains("Write an absolute path"), refusal.getMessage());
        for (String database : List.of(folder.resolve(name).toString(), ":memory:", "")) createTable(folder, database);
    }

    private static void createTable(Path folder, String database) throws IOException {
        Path file = Files.writeString(folder.resolve("create.yaml"), """
                name: create
                steps:
                  create:
                    sql: {database: {url: "jdbc:sqlite:%s"}, run: CREATE TABLE t (n)}
                """.formatted(database));
        var _ = Workflows.on(session).start(WorkflowFile.load(file), Map.of()).result();
    }

    @Nested
    class Operators extends OperatorsTest {}

    @Nested
    class JavaFunctions extends JavaFunctionsTest {}

    @Nested
    class Parquet extends ParquetTest {}

    @Nested
    class JsonAndFiles extends JsonAndFilesTest {}

    @Nested
    class Databases extends JdbcTest {}
}

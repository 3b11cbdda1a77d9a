package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.data.TableException.Code;
import io.mobula.data.parquet.ParquetFormat;
import io.mobula.data.plan.Block;
import io.mobula.data.plan.Sink;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests failures during a query, and the settings that replace DuckDB's unsafe defaults. */
class FaultsTest extends TableFixture {
    private static final long MEMORY = Bytes.mebi(64).count();

    record Id(long id) {}

    @Test
    void aSessionHasOneThreadAMemoryLimitAndNoDownloads() {
        try (Session session = Session.open(MEMORY)) {
            assertEquals(
                    "[[1, 64.0 MiB, false, false]]",
                    session.rows("SELECT current_setting('threads'), current_setting('memory_limit'),"
                                    + " current_setting('autoinstall_known_extensions'),"
                                    + " current_setting('autoload_known_extensions')")
                            .toString());
            String spills =
                    session.rows("SELECT current_setting('temp_directory')").toString();
            assertTrue(spills.contains("mobula-tables-"), spills);
            assertFails(Code.TABLE_BAD_SQL, () -> session.rows("SELECT st_area(NULL)"), "spatial");
        }
    }

    @Test
    void aMisspelledColumnGetsItsSuggestionInTheSameLine() {
        try (Session session = Session.open(MEMORY)) {
            assertFails(
                    Code.TABLE_BAD_SQL,
                    () -> session.rows("SELECT amout FROM (SELECT 1 AS amount)"),
                    "! Similar columns: \"amount\"");
        }
    }

    @Test
    void anInterruptStopsAQuery() {
        try (Session session = Session.open(MEMORY)) {
            Thread.currentThread().interrupt();
            assertThrows(
                    CancellationException.class,
                    () -> session.rows("SELECT max(hash(i)) FROM range(1e15::BIGINT) t(i)"));
        } finally {
            assertTrue(Thread.interrupted());
        }
    }

    @Test
    void aFailedExpressionNamesItsCauseInEveryAction() {
        DataTable ids = DataTable.parquet(parquet("a.parquet", "FROM range(200000) t(id)"));
        // The driver loses the cause only within the first megabyte of a result.
        for (int row : new int[] {0, 199_999}) {
            String cast = "CAST(if(id = " + row + ", 'seven', id::VARCHAR) AS BIGINT)";
            DataTable bad = ids.withColumn("id", cast);
            DataTable badAfterJava = ids.map(Id.class, Id.class, id -> id).withColumn("id", cast);

            assertFails(Code.TABLE_QUERY_FAILED, () -> bad.where("id > 0").count(mobula), "'seven'", "a.parquet");
            assertFails(Code.TABLE_QUERY_FAILED, () -> bad.toList(mobula, Id.class), "'seven'");
            assertFails(
                    Code.TABLE_QUERY_FAILED,
                    () -> badAfterJava.filter(Id.class, _ -> true).count(mobula),
                    "'seven'");
        }
    }

    @Test
    void aFileThatChangesWhileItIsReadStopsTheAction() {
        String file = parquet("a.parquet", "FROM range(1) t(id)");
        String other = parquet("b.parquet", "FROM range(100) t(id)");
        DataTable table = DataTable.parquet(file).map(Id.class, Id.class, id -> {
            Files.copy(Path.of(other), Path.of(file), StandardCopyOption.REPLACE_EXISTING);
            return id;
        });

        assertFails(Code.TABLE_FILE_CHANGED, () -> table.writeParquet(mobula, path("out")), "a.parquet");
        assertTrue(Files.notExists(folder.resolve("out")));
    }

    @Test
    void namesTheBadFileAmongGoodOnes() throws IOException {
        parquet("in/a.parquet", "SELECT 1 AS x");
        Files.writeString(folder.resolve("in/b.parquet"), "PAR1 and no more");

        assertFails(Code.TABLE_BAD_FILE, () -> DataTable.parquet(path("in")).count(mobula), "b.parquet is cut off");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskIsReported() throws IOException {
        Path full = Files.createSymbolicLink(folder.resolve("full"), Path.of("/dev/full"));
        try (Session session = Session.open(MEMORY)) {
            var rows = new Relation("FROM range(9)", session.describe("FROM range(9)"));
            assertFails(Code.TABLE_WRITE_FAILED, () -> new ParquetFormat().write(session, rows, full), "Make room");
        }
    }

    @Test
    void aShuffleLeavesItsInputInTheObjectStoreForAShardThatIsLostLater() throws IOException {
        String file = path("block");
        var result = mobula.submit(() -> new Sink.Output<List<Block>>(List.of(new Block.InFile(file, 3, 9, false)), 3));
        var input = new Block.InResult(result, 0, 1, 3, 9);
        try (Session session = Session.open(MEMORY)) {
            assertEquals(Path.of(file), input.fetch(session));
            input.free();
            assertEquals(Path.of(file), input.fetch(session));
        }
    }
}

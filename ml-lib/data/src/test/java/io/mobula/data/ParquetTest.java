package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.data.TableException.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ParquetTest extends TableFixture {
    @Test
    void readsChangesAndWritesRowsInTheirOrder() {
        parquet("in/a.parquet", "SELECT i FROM range(5000) t(i)");
        parquet("in/b.parquet", "SELECT i FROM range(5000, 9000) t(i)");
        DataTable table = DataTable.parquet(path("in")).where("i % 3 = 0").withColumn("twice", "2 * i");

        assertEquals(3000, table.writeParquet(mobula, path("out")));

        assertEquals(
                query("SELECT i, 2 * i FROM range(0, 9000, 3) t(i)"), query("FROM '" + path("out/*.parquet") + "'"));
        assertEquals(3000, table.count(mobula));
        assertEquals("i BIGINT, twice BIGINT", table.schema(mobula).toString());
    }

    @Test
    void filesOfDifferentTypesFailOrAreWidened() {
        parquet("in/a.parquet", "SELECT 1 AS x");
        parquet("in/b.parquet", "SELECT 2.6::DOUBLE AS x, 'new' AS y");

        assertFails(
                Code.TABLE_SCHEMAS_DIFFER, () -> DataTable.parquet(path("in")).count(mobula), "b.parquet");
        assertEquals(
                query("VALUES (1::DOUBLE, NULL), (2.6, 'new')"),
                writtenRows(DataTable.parquet(path("in"), IfColumnsDiffer.UNITE)));
    }

    @Test
    void namesOfFilesAndFoldersAreOnlyNames() {
        parquet("x=5/n1.parquet", "SELECT 1 AS x");
        parquet("x=5/n[1].parquet", "SELECT 2 AS x");
        parquet("x=5/o'?*.parquet", "SELECT 3 AS x");
        parquet("x=5/o'ab.parquet", "SELECT 4 AS x");

        assertEquals(query("SELECT 2"), writtenRows(DataTable.parquet(path("x=5/n[1].parquet"))));
        assertEquals(query("VALUES (1), (2), (3), (4)"), writtenRows(DataTable.parquet(path("x=5"))));
    }

    @Test
    void refusesMissingEmptyAndTruncatedFiles() throws IOException {
        DataTable table = DataTable.parquet(path("*.parquet"));
        assertFails(Code.TABLE_NO_FILES, () -> table.count(mobula), "*.parquet");

        Path file = Path.of(parquet("a.parquet", "FROM range(5000)"));
        byte[] bytes = Files.readAllBytes(file);
        for (int size : new int[] {bytes.length / 2, 0}) {
            Files.write(file, Arrays.copyOf(bytes, size));
            assertFails(Code.TABLE_BAD_FILE, () -> table.count(mobula), "a.parquet");
        }
    }

    @Test
    void findsAFlippedByteInItsOwnOutput() throws IOException {
        DataTable.parquet(parquet("a.parquet", "SELECT hash(i) AS h FROM range(5000) t(i)"))
                .writeParquet(mobula, path("out"));
        Path file;
        try (Stream<Path> files = Files.list(folder.resolve("out"))) {
            file = files.findFirst().orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        assertFails(Code.TABLE_BAD_FILE, () -> writtenRows(DataTable.parquet(path("out"))), "checksum");
    }

    @Test
    void replacesOnlyOnRequestAndOnlyWithACompleteOutput() throws IOException {
        DataTable table = DataTable.parquet(parquet("a.parquet", "SELECT 'seven' AS x"));
        String out = path("out");
        table.writeParquet(mobula, out);
        DataTable failing = table.withColumn("x", "CAST(x AS INTEGER)");

        assertFails(Code.TABLE_OUTPUT_EXISTS, () -> table.writeParquet(mobula, out));
        assertFails(Code.TABLE_QUERY_FAILED, () -> failing.writeParquet(mobula, out, IfExists.REPLACE), "seven");
        DataTable.parquet(out).withColumn("x", "upper(x)").writeParquet(mobula, out, IfExists.REPLACE);

        assertEquals(query("SELECT 'SEVEN'"), query("FROM '" + out + "/*.parquet'"));
        try (Stream<Path> files = Files.list(folder)) {
            assertEquals(
                    List.of(folder.resolve("a.parquet"), Path.of(out)),
                    files.sorted().toList());
        }
    }

    @Test
    void anIntervalInAListIsNotCut() {
        DataTable micros = DataTable.parquet(parquet("micros.parquet", "FROM (VALUES (1000), (1500)) t(n)"))
                .withColumn("waits", "[to_microseconds(n)]");
        assertEquals(1, writtenRows(micros.where("n = 1000").select("waits")).size());
        assertFails(TableException.Code.TABLE_QUERY_FAILED, () -> written(micros), "milliseconds");
    }
}

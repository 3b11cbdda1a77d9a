package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_COLUMN;
import static io.mobula.data.TableException.Code.TABLE_BAD_FILE;
import static io.mobula.data.TableException.Code.TABLE_NO_FILES;
import static io.mobula.data.TableException.Code.TABLE_OUTPUT_EXISTS;
import static io.mobula.data.TableException.Code.TABLE_QUERY_FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.data.sql.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files a table reads and replaces, and the values that a format cannot hold. */
class FileEdgesTest extends FormatFixture {

    record Id(long id) {}

    private static final DataTable ONE = DataTable.of(List.of(new Id(1)));

    @Test
    void aPatternSkipsHiddenNamesAndReadsInTheOrderOfPaths() {
        for (String name : List.of("b.txt", "a.txt", "ab.md", "sub/c.txt", "_temp/d.txt", ".e.txt", "_SUCCESS"))
            save("in/" + name, name);
        Map<String, List<String>> patterns = Map.of(
                "in", List.of("a.txt", "ab.md", "b.txt", "sub/c.txt"),
                "in/?.txt", List.of("a.txt", "b.txt"),
                "in/**/*.txt", List.of("a.txt", "b.txt", "sub/c.txt"),
                "in/_SUCCESS", List.of("_SUCCESS"));

        patterns.forEach((pattern, names) -> assertEquals(
                names,
                DataTable.files(path(pattern))
                        .withColumn("name", "decode(bytes)")
                        .select("name")
                        .toList(mobula, String.class),
                pattern));
        assertFails(TABLE_NO_FILES, () -> DataTable.files(path("out")).count(mobula), "It does not exist");
        assertFails(
                TABLE_NO_FILES, () -> DataTable.files(path("out/*")).count(mobula), path("out") + " does not exist");
    }

    @Test
    void aPatternForFoldersIsNotTakenForOneOfFiles() {
        var refused = assertThrows(IllegalArgumentException.class, () -> DataTable.files(path("in") + "/*/"));
        assertTrue(refused.getMessage().contains("Write " + path("in") + "/*/** for"), refused.getMessage());
    }

    @Test
    void aPatternForAllFoldersReadsTheirFiles() throws IOException {
        Path inner = Files.createDirectories(Path.of(path("tree/inner")));
        Files.writeString(inner.resolve("a.txt"), "a");
        Files.writeString(inner.resolveSibling("b.txt"), "b");
        assertEquals(2, DataTable.files(path("tree") + "/**/").count(mobula));
    }

    /** {@code RemoteFilesTest} has the storage of {@code folder://}. */
    @ParameterizedTest
    @ValueSource(strings = {"", "folder://"})
    void aReplacementDeletesNothingButThePartsOfATable(String scheme) throws IOException {
        for (String name : List.of("notes/notes.txt", "nested/part-00000.csv/notes.txt")) {
            Path other = Path.of(save(name, "mine"));
            String output = scheme + path(name.substring(0, name.indexOf('/')));

            assertFails(
                    TABLE_OUTPUT_EXISTS, () -> ONE.writeCsv(mobula, output, IfExists.REPLACE), "not a part of a table");
            assertEquals("mine", Files.readString(other));
        }
        save("out/part-00007.csv", "id\n7\n");
        ONE.writeCsv(mobula, scheme + path("out"), IfExists.REPLACE);
        assertEquals("[[1]]", query("FROM '" + path("out/*.csv") + "'").toString());
    }

    @Test
    void aFileIsNotReplacedByAFolder() throws IOException {
        String file = save("out", "mine");

        assertFails(TABLE_OUTPUT_EXISTS, () -> ONE.writeParquet(mobula, file, IfExists.REPLACE), "is a file");
        assertEquals("mine", Files.readString(Path.of(file)));
    }

    @Test
    void aTableWithoutRowsKeepsItsColumns() {
        DataTable none = ONE.withColumn("note", "'x'").where("false");

        assertEquals(0, none.writeParquet(mobula, path("parquet")));
        assertEquals(0, none.writeCsv(mobula, path("csv")));

        assertEquals(
                "id BIGINT, note VARCHAR",
                DataTable.parquet(path("parquet")).schema(mobula).toString());
        assertEquals(List.of(), rows(DataTable.parquet(path("parquet"))));
        assertEquals(
                List.of("id", "note"), DataTable.csv(path("csv")).schema(mobula).names());
    }

    @Test
    void manySmallParquetFilesKeepTheirOrderAndAreAllCompared() {
        for (int i = 0; i < 70; i++) parquet("in/%03d.parquet".formatted(i), "SELECT " + i + " AS n WHERE n <> 5");

        assertEquals(
                query("SELECT range::INTEGER FROM range(70) WHERE range <> 5"), rows(DataTable.parquet(path("in"))));

        parquet("in/last.parquet", "SELECT DATE '2024-01-31' AS n");
        assertFails(
                TableException.Code.TABLE_SCHEMAS_DIFFER,
                () -> DataTable.parquet(path("in")).schema(mobula),
                "last.parquet");
    }

    @Test
    void aColumnWithTheNameOfDuckDbsRowNumbersLosesNoRow() {
        String rows = "SELECT -range AS file_row_number FROM range(3000)";
        DataTable table = DataTable.parquet(parquet("in.parquet", rows)).shardSize(Bytes.kibi(4));
        var actors = Actors.of(Object::new).count(2).cpus(0.5);

        assertEquals(query(rows), rows(table));
        assertEquals(
                query(rows),
                rows(table.mapBatches(
                        Long.class,
                        Id.class,
                        actors,
                        (_, batch) -> batch.stream().map(Id::new).toList())));
    }

    @Test
    void aFileThatAnotherProgramRewroteWithOurMetadataIsNotDamaged() {
        ONE.writeParquet(mobula, path("out"));
        Path part = folder.resolve("out/part-00000.parquet");
        Object checksum = query("SELECT decode(value) FROM parquet_kv_metadata('" + part + "')")
                .getFirst()
                .getFirst();
        String copy = path("copy.parquet");
        try (var session = Session.open(Bytes.mebi(64).count())) {
            session.execute(
                    "COPY (FROM range(100)) TO '%s' (KV_METADATA {'mobula.crc32c': '%s'})".formatted(copy, checksum));
        }

        assertEquals(query("FROM range(100)"), rows(DataTable.parquet(copy)));
    }

    @Test
    void parquetKeepsAllDigitsOfSumsAndIntervalsOrFails() {
        String huge = "123456789012345678901234567891";
        DataTable sums = ONE.withColumn("n", huge + "::HUGEINT")
                .withColumn("s", "{HUGEINT: [n]}")
                .drop("id");

        assertEquals("[[%s, {'HUGEINT': [%1$s]}]]".formatted(huge), text(sums));
        assertEquals("[[1, 00:00:00.001]]", text(ONE.withColumn("i", "to_microseconds(1000)")));
        assertFails(TABLE_QUERY_FAILED, () -> rows(ONE.withColumn("i", "to_microseconds(1001)")), "milliseconds");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[id]", "{a: id}", "MAP {id: id}", "unhex('00')"})
    void csvRefusesColumnsThatItCouldNotReadBack(String value) {
        assertFails(
                TABLE_BAD_COLUMN, () -> ONE.withColumn("v", value).writeCsv(mobula, path("out.gz")), "Write Parquet");
        assertFalse(Files.exists(folder.resolve("out.gz")));
    }

    @Test
    void aParquetFileIsNotReadAsText() {
        String file = parquet("in.parquet", "SELECT 1 AS n");

        assertFails(TABLE_BAD_FILE, () -> DataTable.jsonLines(file).count(mobula), "it is a Parquet file");
    }
}

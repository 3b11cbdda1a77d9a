package io.mobula.data.parquet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.data.DataTable;
import io.mobula.data.IfColumnsDiffer;
import io.mobula.data.TableException;
import io.mobula.data.TableFixture;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Limits;
import io.mobula.data.plan.Shard;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Footers as Java reads them, and the shards that follow from them. Plain DuckDB is the judge. */
class FileMetadataTest extends TableFixture {
    @Test
    void findsTheSameGroupsAsDuckDbAndTheColumnsWithoutValues() throws IOException {
        String file = parquet("a.parquet", """
                SELECT repeat('x', i % 40) || i AS text, [i, NULL] AS items, NULL::INT AS never, {'a': NULL::INT} AS nested,
                    CASE WHEN i = 0 THEN 1 END AS early, CASE WHEN i = 39999 THEN 1 END AS late
                FROM range(40000) t(i)""");

        FileMetadata metadata = FileMetadata.read(Path.of(file));

        assertEquals(
                query("SELECT max(row_group_num_rows), sum(greatest(total_uncompressed_size, 8 * num_values))::BIGINT"
                        + " FROM parquet_metadata(" + Sql.text(file) + ") GROUP BY row_group_id ORDER BY row_group_id"),
                metadata.groups().stream()
                        .map(group -> List.of(group.rows(), group.bytes()))
                        .toList());
        assertEquals(
                List.of("never"),
                Stream.of("text", "items", "never", "nested", "a", "early", "late")
                        .filter(metadata::hasOnlyNulls)
                        .toList());
    }

    @Test
    void aFileOfGeometriesHasAnotherSchemaThanOneOfBytes() {
        String bytes = parquet("a.parquet", "SELECT ST_AsWKB('POINT (1 2)'::GEOMETRY) AS place");
        String geo = """
                {"version": "1.0.0", "primary_column": "place", "columns": {"place": {"encoding": "WKB", "geometry_types": []}}}""";
        try (Session session = Session.open(Limits.DEFAULT.memoryBytes())) {
            session.execute("COPY (FROM %s) TO %s (KV_METADATA {geo: %s})"
                    .formatted(Sql.text(bytes), Sql.text(path("b.parquet")), Sql.text(geo)));
        }

        var refusal = assertThrows(
                TableException.class, () -> DataTable.parquet(path("*.parquet")).schema(mobula));

        assertTrue(refusal.getMessage().contains("GEOMETRY"), refusal.getMessage());
    }

    @Test
    void skipsUnknownFieldsOfEveryType() throws IOException {
        String unknown = "11" + "12" + "137f" + "148001" + "17" + "00".repeat(8) + "18026162" // up to a text
                + "19210102" + "1a1502" + "1b00" + "1b0185016102" + "1c1100" + "1d" + "00".repeat(16);
        var in = new ThriftReader(HexFormat.of().parseHex(unknown + "06c801" + "05" + "00"));

        int field = in.firstField();
        for (int expected = 1; expected <= 12; expected++, field = in.nextField(field)) {
            assertEquals(expected, field);
            in.skip();
        }

        assertEquals(100, field);
        assertEquals(-3, in.number());
        assertEquals(ThriftReader.END, in.nextField(field));
    }

    @Test
    void refusesFootersThatAreCutOffOrNestedWithoutEnd() throws IOException {
        var _ = parquet("a.parquet", "FROM range(9)");
        Path file = Path.of(parquet("b.parquet", "FROM range(9)"));
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length - 8;
        int start = end - Integer.reverseBytes(ByteBuffer.wrap(bytes).getInt(end));
        for (int cut = start; cut < end; cut++) {
            byte[] footer = Arrays.copyOfRange(bytes, start, cut);
            assertThrows(IOException.class, () -> new FileMetadata(footer));
        }
        assertThrows(IOException.class, () -> new FileMetadata(HexFormat.of().parseHex("1c".repeat(100_000))));

        bytes[end + 3] = 0x7f;
        Files.write(file, bytes);
        assertFails(
                TableException.Code.TABLE_BAD_FILE,
                () -> DataTable.parquet(path("*.parquet")).count(mobula),
                "b.parquet",
                "longer than the file");
    }

    @Test
    void selectsWholeGroupsByTheirNumbersAndAllElseByRowNumbers() throws IOException {
        String plain = parquet("plain.parquet", "FROM range(8192) t(id)");
        String hiding = parquet("hiding.parquet", "FROM range(8192) t(File_Row_Group_Number)");

        assertReadBy(ParquetShard.GROUP_NUMBER, plain, 32 << 10, 1);
        assertReadBy(ParquetShard.ROW_NUMBER, plain, 32 << 10, 3);
        assertReadBy(ParquetShard.ROW_NUMBER, plain, 10 << 10, 1);
        assertReadBy(ParquetShard.ROW_NUMBER, hiding, 32 << 10, 1);
    }

    private static void assertReadBy(String column, String file, long shardBytes, int parts) throws IOException {
        var rows = new ArrayList<Object>();
        try (var job = new Job(mobula, new Limits(shardBytes, Limits.DEFAULT.memoryBytes()))) {
            for (Shard shard : new ParquetSource(file, IfColumnsDiffer.FAIL)
                    .open(job)
                    .shards()
                    .get()) {
                for (Shard part : shard.divide(parts)) {
                    String query = part.open(job.session());
                    assertTrue(query.contains("WHERE " + column), query);
                    var read = job.session().rows(query);
                    assertEquals(part.rows().orElseThrow(), read.size());
                    rows.addAll(read);
                }
            }
        }
        assertEquals(query("FROM " + Sql.text(file)), rows);
    }

    @Test
    void aReplacedFileGivesItsNewTypes() {
        DataTable table = DataTable.parquet(path("a.parquet")).withColumn("twice", "x + x");
        for (String type : List.of("INTEGER", "DOUBLE")) {
            var _ = parquet("a.parquet", "SELECT 1::" + type + " AS x");
            assertEquals(type, table.schema(mobula).column("twice").type());
        }
    }
}

package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_COLUMN;
import static io.mobula.data.TableException.Code.TABLE_BAD_VALUE;
import static io.mobula.data.TableException.Code.TABLE_POOL_TOO_LARGE;
import static io.mobula.data.TableException.Code.TABLE_QUERY_FAILED;
import static io.mobula.data.TableException.Code.TABLE_TOO_MANY_ROWS;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.CodedException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class JavaFunctionsTest extends TableFixture {
    private static final int ROWS = 20_000;

    record Id(long id) {}

    record Twice(long twice) {}

    record Mixed(
            boolean flag,
            String text,
            @Decimal(precision = 9, scale = 2) BigDecimal price,
            LocalDate day,
            Instant at,
            Duration took,
            TimeUnit unit,
            UUID key,
            List<Float> embedding,
            Map<String, Integer> counts,
            Id nested) {}

    static final class Doubler {
        List<Twice> apply(List<Id> batch) {
            return batch.stream().map(row -> new Twice(2 * row.id())).toList();
        }
    }

    /** Leaves a file when it is made, and renames it when it is closed. */
    static final class Traced implements AutoCloseable {
        private final Path mark;

        Traced(String folder) throws IOException {
            mark = Files.createTempFile(Path.of(folder), "model", ".open");
        }

        @Override
        public void close() throws IOException {
            Files.move(mark, mark.resolveSibling(mark.getFileName() + ".closed"));
        }
    }

    private DataTable ids() {
        return DataTable.parquet(
                parquet("ids.parquet", "SELECT range AS id, [range, NULL] AS list FROM range(" + ROWS + ")"));
    }

    record Numbers(short tiny, int small, long widened, float half, double third, Long id) {}

    @Test
    void aBatchHoldsNoValuesOfAnEarlierOne() {
        String numbers =
                "SELECT (i % 999)::SMALLINT AS tiny, i::INT AS small, -i::INT AS widened, (i / 2)::FLOAT AS half,"
                        + " i / 3 AS third, nullif(i, 20000) AS id FROM range(45000) t(i)";
        DataTable table = DataTable.parquet(parquet("numbers.parquet", numbers));

        assertEquals(
                query("SELECT * REPLACE (widened::BIGINT AS widened) FROM (" + numbers + ")"),
                writtenRows(table.map(Numbers.class, Numbers.class, row -> row)));
        assertEquals(
                query("SELECT 2 * range FROM range(45000)"),
                writtenRows(table.map(Numbers.class, Twice.class, row -> new Twice(2L * row.small()))));
        assertFails(TABLE_BAD_VALUE, () -> writtenRows(table.map(Id.class, Id.class, row -> row)), "null");
    }

    @Test
    void recordsComeBackUnchanged() {
        var rows = List.of(new Mixed(
                true,
                "größe 🦈",
                new BigDecimal("-19.99"),
                LocalDate.of(1969, 12, 31),
                Instant.parse("1969-12-31T23:59:59.000001Z"),
                Duration.ofHours(-50),
                TimeUnit.DAYS,
                UUID.fromString("f0000000-0000-4000-8000-000000000001"),
                List.of(0.1f, -2f),
                Map.of("a", 1),
                new Id(7)));
        assertEquals(rows, DataTable.of(rows).toList(mobula, Mixed.class));
    }

    @Test
    void chainedFunctionsGiveTheRowsOfPlainSql() {
        ids().filter(Id.class, row -> row.id() % 3 == 0)
                .withColumns(Id.class, Twice.class, row -> new Twice(2 * row.id()))
                .writeParquet(mobula, path("out"));
        assertEquals(
                query("SELECT range, [range, NULL]::VARCHAR, 2 * range FROM range(0, " + ROWS + ", 3)"),
                query("SELECT id, list::VARCHAR, twice FROM '" + path("out") + "/*.parquet'"));
    }

    @Test
    void aPoolKeepsTheOrderOfASingleFile() {
        var actors = Actors.of(Doubler::new).count(2).cpus(0.5).batchSize(700);
        assertEquals(
                LongStream.range(0, ROWS).mapToObj(id -> new Twice(2 * id)).toList(),
                ids().mapBatches(Id.class, Twice.class, actors, Doubler::apply).toList(mobula, Twice.class));
    }

    @Test
    void flatMapGivesAnyNumberOfRowsInOrder() {
        DataTable repeated = ids().flatMap(
                        Id.class, Id.class, row -> Collections.nCopies(row.id() == 7 ? ROWS : (int) row.id() % 3, row));
        assertEquals(
                query("SELECT id FROM range(" + ROWS + ") t(id), range(CASE WHEN id = 7 THEN " + ROWS
                                + " ELSE id % 3 END) ORDER BY id")
                        .stream()
                        .map(List::getFirst)
                        .toList(),
                repeated.toList(mobula, Long.class));
    }

    @Test
    void rowsGiveTheirValuesByName() {
        Row row = DataTable.parquet(parquet(
                        "row.parquet",
                        "SELECT 7 AS n, 'a' AS text, NULL::BIGINT AS nothing, [1.5, 2]::FLOAT[] AS list, {x: 1} AS s"))
                .withColumn("next", Row.class, long.class, each -> each.getLong("n") + 1)
                .toList(mobula, Row.class)
                .getFirst();
        assertEquals(List.of("n", "text", "nothing", "list", "s", "next"), row.names());
        assertEquals(8, row.getInt("next"));
        assertEquals("a", row.getString("text"));
        assertEquals(Map.of("x", 1), row.get("s"));
        assertArrayEquals(new float[] {1.5f, 2}, row.get("list", float[].class));
        assertTrue(row.isNull("nothing"));
        assertFails(TABLE_BAD_VALUE, () -> row.getLong("nothing"), "nothing");
        assertFails(TABLE_BAD_COLUMN, () -> row.get("missing"), "missing");
    }

    @Test
    void aStreamReadsTheResultsOfBatchesInOrder() {
        DataTable sizes = ids().mapBatches(Id.class, Id.class, 9_000, batch -> List.of(new Id(batch.size())));
        try (var rows = sizes.stream(mobula, Long.class)) {
            assertEquals(List.of(9_000L, 9_000L, 2_000L), rows.toList());
        }
    }

    @Test
    void aModelIsMadeOnceAndClosedBeforeTheActionEnds() throws IOException {
        String marks = Files.createDirectory(folder.resolve("marks")).toString();
        var actors = Actors.of(() -> new Traced(marks)).count(1);
        assertEquals(
                ROWS,
                ids().mapBatches(Id.class, Id.class, actors, (_, batch) -> batch)
                        .count(mobula));
        DataTable tooFew = ids().withColumns(Id.class, Twice.class, actors, (_, _) -> List.of());
        assertFails(TABLE_BAD_VALUE, () -> tooFew.toList(mobula, Twice.class), "fewer");
        try (var files = Files.list(Path.of(marks))) {
            assertEquals(
                    List.of(true, true),
                    files.map(file -> file.toString().endsWith(".closed")).toList());
        }
    }

    @Test
    void aFilterLeavesTheOtherColumnsUnchanged() {
        String input = parquet(
                "types.parquet",
                "SELECT row_number() OVER () AS id, bool, ubigint, date, timestamp_ns, timestamp_tz, double, dec_4_1,"
                        + " dec38_10, uuid, varchar, blob, nested_int_array, array_of_structs, struct_of_arrays, map"
                        + " FROM test_all_types()");
        DataTable.parquet(input).filter(Id.class, row -> row.id() > 1).writeParquet(mobula, path("out"));
        assertEquals(
                query("SELECT COLUMNS(*)::VARCHAR FROM '" + input + "' WHERE id > 1"),
                query("SELECT COLUMNS(*)::VARCHAR FROM '" + path("out") + "/*.parquet'"));
    }

    @Test
    void errorsNameTheirCause() {
        DataTable ids = ids();
        assertFails(TABLE_BAD_COLUMN, () -> ids.toList(mobula, Twice.class), "Twice.twice");
        assertFails(TABLE_BAD_VALUE, () -> ids.withColumn("id", "id / 2").toList(mobula, Id.class), "0.5", "Id.id");
        assertFails(TABLE_BAD_VALUE, () -> ids.withColumn("id", "nullif(id, 9)").toList(mobula, Id.class), "Use Long");
        assertFails(
                TABLE_QUERY_FAILED,
                () -> ids.withColumn("id", "CASE WHEN id = 19999 THEN error('late') ELSE id END")
                        .toList(mobula, Id.class),
                "late");
        assertFails(TABLE_TOO_MANY_ROWS, () -> ids.toList(mobula, Id.class, ROWS - 1));
        assertFails(
                TABLE_POOL_TOO_LARGE,
                () -> ids.mapBatches(
                                Id.class, Twice.class, Actors.of(Doubler::new).gpus(999), Doubler::apply)
                        .count(mobula));
    }

    @Test
    void theExceptionOfAFunctionKeepsItsClass() {
        DataTable failing = ids().map(Id.class, Twice.class, row -> new Twice(1 / row.id()));
        assertTrue(assertThrows(CodedException.class, () -> failing.count(mobula))
                .cause(ArithmeticException.class)
                .isPresent());
    }
}

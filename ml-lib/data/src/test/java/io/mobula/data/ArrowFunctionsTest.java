package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_COLUMN;
import static io.mobula.data.TableException.Code.TABLE_BAD_VALUE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.CodedException;
import java.util.List;
import org.apache.arrow.vector.BigIntVector;
import org.apache.arrow.vector.DecimalVector;
import org.apache.arrow.vector.FieldVector;
import org.apache.arrow.vector.VarCharVector;
import org.apache.arrow.vector.VectorSchemaRoot;
import org.apache.arrow.vector.util.Text;
import org.junit.jupiter.api.Test;

class ArrowFunctionsTest extends TableFixture {
    private static final Schema TEXT = new Schema(List.of(new Column("text", "VARCHAR")));

    private DataTable ids() {
        return DataTable.parquet(parquet("ids.parquet", "SELECT nullif(range, 9) AS id FROM range(10000)"));
    }

    private static int unchanged(VectorSchemaRoot in, VectorSchemaRoot out) {
        for (FieldVector column : in.getFieldVectors())
            column.makeTransferPair(out.getVector(column.getName())).transfer();
        return in.getRowCount();
    }

    @Test
    void columnsOfManyTypesComeBackUnchanged() {
        String input = parquet(
                "types.parquet",
                "SELECT bool, tinyint, usmallint, int, ubigint, date, timestamp, timestamp_ns, timestamp_tz, float,"
                        + " double, dec_4_1, dec38_10, uuid, varchar, blob, nested_int_array, varchar_array,"
                        + " array_of_structs, struct_of_arrays, map, TIME '01:02:03' AS time, INTERVAL 3 DAY AS days"
                        + " FROM test_all_types()");
        DataTable table = DataTable.parquet(input).withColumn("fixed", "[1, 2]::FLOAT[2]");
        for (int batchSize : List.of(1, 3))
            assertEquals(
                    query("SELECT COLUMNS(*)::VARCHAR, '[1.0, 2.0]' FROM '" + input + "'"),
                    query("SELECT COLUMNS(*)::VARCHAR "
                            + written(table.mapArrow(table.schema(mobula), batchSize, ArrowFunctionsTest::unchanged))));
    }

    @Test
    void aPoolReturnsAnyNumberOfRowsAndUnsetValuesAreNull() {
        var actors = Actors.of(() -> "row ").count(2).cpus(0.5).batchSize(700);
        DataTable texts = ids().mapArrow(TEXT, actors, (prefix, in, out) -> {
            var ids = (BigIntVector) in.getVector("id");
            int rows = 0;
            for (int row = 0; row < in.getRowCount(); row++) {
                if (ids.isNull(row)) rows++;
                else if (ids.get(row) % 3000 < 5)
                    ((VarCharVector) out.getVector("text")).setSafe(rows++, new Text(prefix + ids.get(row)));
            }
            return rows;
        });
        assertEquals(
                query("SELECT 'row ' || nullif(range, 9) FROM range(10000) WHERE range % 3000 < 5 OR range = 9"),
                writtenRows(texts));
    }

    @Test
    void errorsNameTheirCause() {
        DataTable ids = ids();
        assertFails(TABLE_BAD_VALUE, () -> ids.mapArrow(TEXT, 10, (_, _) -> -1).count(mobula), "-1");
        DataTable notUnicode = ids.mapArrow(TEXT, 10, (_, out) -> {
            ((VarCharVector) out.getVector("text")).setSafe(0, new byte[] {-1});
            return 1;
        });
        assertFails(TABLE_BAD_VALUE, () -> notUnicode.count(mobula), "text", "UTF-8");
        DataTable zoned = ids.withColumn("zoned", "'01:02:03+04'::TIMETZ");
        assertFails(
                TABLE_BAD_COLUMN, () -> zoned.mapArrow(TEXT, 10, (_, _) -> 0).schema(mobula), "zoned");
    }

    @Test
    void aFunctionThatNeedsAByteBufferLearnsTheFlag() {
        DataTable table = ids().mapArrow(
                        TEXT,
                        10,
                        (in, _) ->
                                in.getVector(0).getDataBuffer().nioBuffer(0, 8).get());
        String message =
                assertThrows(CodedException.class, () -> table.count(mobula)).getMessage();
        assertTrue(message.contains("--add-opens=java.base/java.nio=ALL-UNNAMED"), message);
    }

    @Test
    void timesKeepTheirUnitAndTypesWithoutAVectorAreRefused() {
        DataTable one = ids().limit(1);
        String times = "{s: TIMESTAMP_S '2024-01-31 12:00:01', ms: TIMESTAMP_MS '2024-01-31 12:00:01.002'}";
        DataTable table = one.withColumn("v", times);

        assertEquals(
                query("SELECT 0::BIGINT, " + times + "::VARCHAR"),
                writtenRows(table.mapArrow(table.schema(mobula), 1, ArrowFunctionsTest::unchanged)
                        .withColumn("v", "v::VARCHAR")));
        for (String value : List.of("[1::HUGEINT]", "'a'::ENUM('a')", "union_value(n := 1)"))
            assertFails(
                    TABLE_BAD_COLUMN,
                    () -> one.withColumn("v", value)
                            .mapArrow(TEXT, 1, (_, _) -> 0)
                            .schema(mobula),
                    "the column v");
    }

    @Test
    void aDecimalWithMoreDigitsThanItsColumnIsRefused() {
        var prices = new Schema(List.of(new Column("price", "DECIMAL(4,2)")));
        DataTable table = ids().mapArrow(prices, 10, (_, out) -> {
            ((DecimalVector) out.getVector("price")).setSafe(0, 10_000L);
            return 1;
        });

        assertFails(TABLE_BAD_VALUE, () -> table.count(mobula), "100.00 has too many digits");
    }
}

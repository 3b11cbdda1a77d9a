package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.CodedException;
import io.mobula.api.resource.Resources;
import io.mobula.python.Python;
import io.mobula.python.PythonBatches;
import io.mobula.python.PythonProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class PythonBatchesTest extends TableFixture {
    private static final String MODELS = """
            import os, signal, numpy as np, pyarrow as pa

            def same(batch):
                return batch

            def tail(batch):
                return batch.slice(1)

            def frame(batch):
                rows = batch.to_pandas()
                return rows[rows.id % 2 == 1].assign(text=lambda rows: "row " + rows.id.astype(str))

            def by_task(batch):
                import mobula
                return {"id": mobula.get(mobula.remote(lambda ids: -ids).remote(batch["id"].to_numpy()))}

            def missing(batch):
                return batch["age"]

            class Scale:
                def __init__(self, factor, note):
                    self.factor, self.note = factor, note

                def __call__(self, batch):
                    ids = batch["id"].to_numpy()
                    if 5000 in ids and not os.path.exists(self.note):
                        open(self.note, "w").close()
                        os.kill(os.getpid(), signal.SIGKILL)
                    ids = ids[ids % 3000 < 5]
                    return {"pair": np.stack([ids, ids * self.factor], axis=1), "id": ids}

                def close(self):
                    open(self.note + ".closed", "w").close()
            """;
    private static final Schema ID = new Schema(List.of(new Column("id", "BIGINT")));

    private static Path code;
    private static PythonProject project;

    @BeforeAll
    static void writeCode(@TempDir Path directory) throws IOException {
        code = directory;
        Files.writeString(code.resolve("models.py"), MODELS);
        project = Python.project(code, "python3").preload("numpy", "pyarrow.compute");
    }

    private DataTable ids() {
        return DataTable.parquet(parquet("ids.parquet", "SELECT range AS id FROM range(10000)"));
    }

    private static Actors<PythonBatches> one(String function) {
        return Actors.of(project.batches("models:" + function)).count(1);
    }

    @Test
    void aFunctionCanStartTasks() {
        assertEquals(
                query("SELECT -sum(range) FROM range(10000)"),
                query("SELECT sum(id) " + written(ids().mapBatches(ID, one("by_task")))));
    }

    @Test
    void columnsOfManyTypesComeBackUnchangedAlsoFromASlice() {
        String input = parquet(
                "types.parquet",
                "SELECT bool, tinyint, usmallint, int, ubigint, date, timestamp, timestamp_ns, timestamp_tz, float,"
                        + " double, dec_4_1, dec38_10, uuid, varchar, blob, nested_int_array, varchar_array,"
                        + " array_of_structs, struct_of_arrays, map, TIME '01:02:03' AS time, INTERVAL 3 DAY AS days"
                        + " FROM test_all_types()");
        DataTable table = DataTable.parquet(input).withColumn("fixed", "[1, 2]::FLOAT[2]");
        Schema columns = table.schema(mobula);
        String expected = "SELECT COLUMNS(*)::VARCHAR, '[1.0, 2.0]' FROM '" + input + "'";
        assertEquals(
                query(expected),
                query("SELECT COLUMNS(*)::VARCHAR "
                        + written(table.mapBatches(columns, one("same").batchSize(2)))));
        assertEquals(
                query(expected + " OFFSET 1"),
                query("SELECT COLUMNS(*)::VARCHAR " + written(table.mapBatches(columns, one("tail")))));
    }

    @Test
    void aPoolReturnsArraysAndRepeatsTheShardOfAKilledProcess() {
        var columns = new Schema(List.of(new Column("id", "INTEGER"), new Column("pair", "FLOAT[2]")));
        var actors = Actors.of(project.batches("models:Scale", Map.of("factor", 0.5, "note", path("killed"))))
                .count(2)
                .cpus(0.5)
                .batchSize(700);
        assertEquals(
                query("SELECT range::INTEGER, [range, range / 2]::VARCHAR FROM range(10000) WHERE range % 3000 < 5"),
                query("SELECT id, pair::VARCHAR " + written(ids().mapBatches(columns, actors))));
        assertTrue(Files.exists(folder.resolve("killed")));
        assertTrue(Files.exists(folder.resolve("killed.closed")));
    }

    @Test
    void onlyNodesWithTheLabelHaveRoomForThePool() {
        var actors = one("same").resources(Resources.cpus(1).where("gpu-type=A100"));
        assertFails(
                TableException.Code.TABLE_POOL_TOO_LARGE,
                () -> ids().mapBatches(ID, actors).count(mobula),
                "gpu-type=A100",
                "room for 0");
    }

    @Test
    void errorsNameTheirCause() {
        DataTable ids = ids();
        Map.of("missing", "KeyError", "absent", "absent").forEach((function, cause) -> {
            String message = String.valueOf(assertThrows(
                            CodedException.class,
                            () -> ids.mapBatches(ID, one(function)).count(mobula))
                    .getMessage());
            assertTrue(message.contains(cause), message);
        });
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    void aDataFrameIsAResult() {
        var pandas = Python.project(code, System.getProperty("tests.python.models"));
        var columns = new Schema(List.of(new Column("id", "BIGINT"), new Column("text", "VARCHAR")));
        assertEquals(
                query("SELECT range, 'row ' || range FROM range(1, 10000, 2)"),
                writtenRows(ids().mapBatches(
                                columns,
                                Actors.of(pandas.batches("models:frame")).count(1))));
    }
}

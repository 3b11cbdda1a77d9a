package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_FILE;
import static io.mobula.data.TableException.Code.TABLE_BAD_SQL;
import static io.mobula.data.TableException.Code.TABLE_OUTPUT_EXISTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Results must not change because an expression runs in several shards, or a write runs again. */
class RepeatedWorkTest extends FormatFixture {
    private static final Workflow<String, Long> IN_PLACE = Workflow.define(
            "in-place",
            String.class,
            (w, path) -> w.task("write")
                    .retry(Retry.none())
                    .run(() -> DataTable.parquet(path.get())
                            .writeParquet(Mobula.current(), path.get(), IfExists.REPLACE)));

    /** Three shards. */
    private DataTable ids() {
        DataTable all = DataTable.parquet(parquet("ids.parquet", "FROM range(6000) t(id)"));
        return all.where("id < 2000")
                .union(all.where("id BETWEEN 2000 AND 3999"))
                .union(all.where("id >= 4000"));
    }

    @Test
    void allShardsSeeOneClock() {
        DataTable timed = ids().withColumn("a", "now()")
                .withColumn("b", "current_timestamp")
                .withColumn("today", "7")
                .where("today = 7 AND a::DATE = current_date AND a::TIMESTAMP = localtimestamp")
                .sort("b - now()")
                .groupBy("a", "b")
                .aggregate("count(*) AS n", "bool_and(a = now()) AS same", "max(now())");
        assertEquals(
                "[[6000, true, true]]", text(timed.withColumn("ok", "a = b").select("n", "same", "ok")));
        assertEquals("max(now())", timed.schema(mobula).names().getLast());
    }

    @Test
    void firstAndLastFollowTheOrderOfTheRows() {
        String[] aggregates = {
            "first(id)", "last(id) AS z", "list(id) = list(id ORDER BY id) AS up", "string_agg(id, '')[:3] AS start"
        };
        DataTable keyed = ids().withColumn("k", "id % 2");
        DataTable ends = keyed.groupBy("k").aggregate(aggregates).sort("k");
        assertEquals("[[0, 0, 5998, true, 024], [1, 1, 5999, true, 135]]", text(ends));
        assertEquals(
                "[[5999, 0, false, 599]]", text(keyed.sort("id DESC").groupBy().aggregate(aggregates)));
    }

    @Test
    void bothUsesOfATableSeeTheSameRandomValues() {
        DataTable named = ids().withColumn("name", "uuid()");
        assertEquals(6000, named.join(named.select("name"), "name").count(mobula));
    }

    @Test
    void aSplitRefusesRowsThatEachActionDrawsAnew() {
        DataTable drawn = ids().withColumn("r", "random()");
        List<DataTable> parts = drawn.split(0.5, 0.5);
        assertEquals(6000, parts.get(0).count(mobula) + parts.get(1).count(mobula));

        DataTable shuffled = drawn.sort("r").split(0.5, 0.5).getFirst();
        assertFails(TABLE_BAD_SQL, () -> shuffled.count(mobula), "overlap");
    }

    @Test
    void aWriteDoesNotReadItsEarlierOutput() {
        String data = path("data");
        ids().writeParquet(mobula, data);
        DataTable all = DataTable.parquet(data);
        assertFails(TABLE_OUTPUT_EXISTS, () -> all.writeParquet(mobula, data + "/out", IfExists.REPLACE), "next run");
        assertEquals(6000, all.writeParquet(mobula, data, IfExists.REPLACE));

        Run<Long> run = Workflows.on(mobula).start(IN_PLACE, data);
        String message = String.valueOf(
                assertThrows(WorkflowException.class, run::result).getMessage());
        assertTrue(message.contains("twice"), message);

        assertEquals(
                6000, DataTable.parquet(data + "/*.parquet").writeParquet(mobula, data + "/out", IfExists.REPLACE));
    }

    @Test
    void aReplacementThatWasKilledIsReportedAndRepaired() throws IOException {
        DataTable ids = ids();
        String out = path("lake/out");
        ids.writeParquet(mobula, out);
        var old = Files.move(folder.resolve("lake/out"), folder.resolve("lake/out.being-replaced"));
        assertFails(TABLE_BAD_FILE, () -> DataTable.parquet(out).count(mobula), "rename " + old + " to " + out);
        assertFails(TABLE_OUTPUT_EXISTS, () -> ids.writeParquet(mobula, out));
        assertEquals(6000, DataTable.parquet(out).count(mobula));

        parquet("lake/out.being-replaced/part-00000.parquet", "FROM range(1) t(id)");
        assertFails(TABLE_BAD_FILE, () -> DataTable.parquet(path("lake")).count(mobula), "delete " + old);
        ids.writeParquet(mobula, out, IfExists.REPLACE);
        assertFalse(Files.exists(old));
    }

    @Test
    void aLinkIsNotReplacedByAFolder() throws IOException {
        Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("real")));
        assertFails(TABLE_OUTPUT_EXISTS, () -> ids().writeParquet(mobula, path("link")), "is a link");
    }
}

package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_FUNCTION_FAILED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorContext;
import io.mobula.api.error.CodedException;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ActorPoolTest extends TableFixture {
    private static final Actors<Object> TWO =
            Actors.of(Object::new).count(2).cpus(0.5).batchSize(100);

    record Id(long id) {}

    record Text(String text) {}

    private DataTable ids(int rows) {
        return DataTable.parquet(parquet("ids.parquet", "SELECT range AS id FROM range(" + rows + ")"));
    }

    private static void die() throws InterruptedException {
        ActorContext.current().self(Object.class).kill();
        new CountDownLatch(1).await();
    }

    @Test
    void anActorThatDiesWithinAShardChangesNoRow() {
        var mark = new File(path("died"));
        DataTable table = ids(4000).mapBatches(Id.class, Id.class, TWO, (_, batch) -> {
            if (batch.contains(new Id(1250)) && mark.createNewFile()) die();
            return batch;
        });
        assertEquals(query("FROM range(4000)"), writtenRows(table));
        assertTrue(mark.exists());
    }

    @Test
    void smallFilesAreCutForTheActorsAndKeepTheirOrder() {
        parquet("in/a.parquet", "FROM range(5001) t(id)");
        parquet("in/b.parquet", "FROM range(5001, 5004) t(id)");
        parquet("in/c.parquet", "FROM range(5004, 8003) t(id)");
        DataTable ids = DataTable.parquet(path("in")).withColumn("id", "2 * id");
        for (DataTable input : new DataTable[] {ids, ids.where("id >= 0")}) {
            DataTable table = input.mapBatches(Id.class, Id.class, TWO, (_, batch) -> {
                assertTrue(batch.size() <= 1001);
                return batch;
            });
            assertEquals(query("SELECT 2 * range FROM range(8003)"), writtenRows(table));
        }
    }

    @Test
    void rowsThatEndEveryActorStopTheAction() {
        DataTable table = ids(1).mapBatches(Id.class, Id.class, TWO.count(1), (_, batch) -> {
            die();
            return batch;
        });
        assertFails(TABLE_FUNCTION_FAILED, () -> table.count(mobula), "4 times", "batchSize");
    }

    @Test
    void aModelThatCannotBeLoadedIsTheCause() {
        Actors<Object> broken = Actors.of(() -> {
            throw new IOException("no weights");
        });
        DataTable table = ids(1).mapBatches(Id.class, Id.class, broken, (_, batch) -> batch);
        String message =
                assertThrows(CodedException.class, () -> table.count(mobula)).getMessage();
        assertTrue(message.contains("no weights"), message);
    }

    @Test
    void aBatchAbove64MebibytesIsDividedAndSoAreItsResults() {
        DataTable lengths = ids(7).withColumn("text", "repeat(id::VARCHAR, 10_000_000)")
                .withColumns(Text.class, Text.class, TWO.count(1), (_, batch) -> {
                    assertTrue(batch.size() < 7);
                    return batch.stream()
                            .map(row -> new Text(row.text().repeat(2)))
                            .toList();
                })
                .withColumn("text", "text[1] || strlen(text)");
        assertEquals(query("SELECT range, range || '20000000' FROM range(7)"), writtenRows(lengths));
    }
}

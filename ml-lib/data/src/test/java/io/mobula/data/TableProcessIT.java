package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.TaskContext;
import io.mobula.api.resource.Bytes;
import io.mobula.cluster.TestCluster;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tables on a cluster whose nodes are separate processes. */
@Tag("drill")
@Timeout(600)
@Tag("slow")
@Tag("pipeline")
class TableProcessIT extends TableFixture {
    private static final String VICTIM = "node-2";
    private static final int ROWS = 60_000;
    private static final long LOOK_EVERY_NANOS = 5_000_000;

    record Id(long id) {}

    /** From the given row on, tasks wait until the victim was killed. So they fill the other node, and reach it. */
    private record Trap(String reached, String killed, long fromId) implements Serializable {
        boolean pass(Id row) throws IOException, InterruptedException {
            while (row.id() >= fromId && Files.notExists(Path.of(killed))) {
                if (TaskContext.current().node().equals(VICTIM)) {
                    Files.writeString(Path.of(reached), "");
                    new CountDownLatch(1).await();
                }
                LockSupport.parkNanos(LOOK_EVERY_NANOS);
            }
            return true;
        }

        /** Waits until a task is caught, and kills its node. */
        void spring(TestCluster cluster, CompletableFuture<Long> write) throws IOException {
            while (Files.notExists(Path.of(reached))) {
                assertTrue(!write.isDone(), () -> "No task was caught among " + write.join() + " rows");
                LockSupport.parkNanos(LOOK_EVERY_NANOS);
            }
            Files.createFile(Path.of(killed));
            cluster.kill(VICTIM);
        }
    }

    @Test
    void aKilledNodeChangesNoRow() throws Exception {
        String file = parquet("in.parquet", "SELECT id, hash(id) % 997 AS k FROM range(" + ROWS + ") t(id)");
        DataTable rows = DataTable.parquet(file).shardSize(Bytes.kibi(160));
        try (TestCluster cluster = TestCluster.start(2)) {
            var inMap = new Trap(path("map"), path("map-killed"), ROWS / 3);
            assertRows(
                    cluster,
                    inMap,
                    rows.filter(Id.class, inMap::pass).groupBy().aggregate("sum(k) / 1 AS k", "count(*) AS n"),
                    "SELECT sum(k) / 1, count(*) FROM '" + file + "'");

            // The node takes blocks of both rounds with it, while the buckets are read.
            var inShuffle = new Trap(path("shuffle"), path("shuffle-killed"), 0);
            assertRows(
                    cluster,
                    inShuffle,
                    rows.sort("k").shardSize(Bytes.kibi(512)).filter(Id.class, inShuffle::pass),
                    "FROM '" + file + "' ORDER BY k, id");
        }
    }

    private void assertRows(TestCluster cluster, Trap trap, DataTable table, String expected) throws Exception {
        String out = trap.reached() + "-out";
        try (Mobula driver = cluster.connect()) {
            CompletableFuture<Long> write =
                    CompletableFuture.supplyAsync(() -> table.writeParquet(driver, out), Thread::startVirtualThread);
            trap.spring(cluster, write);
            assertEquals(query(expected).size(), write.get());
        }
        assertEquals(query(expected), query("FROM '" + out + "/*.parquet'"));
    }
}

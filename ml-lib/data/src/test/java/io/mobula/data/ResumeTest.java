package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Bytes;
import io.mobula.workflow.Catalog;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A program ends while its step computes the last of three shards, and another one continues the run. */
class ResumeTest extends TableFixture {
    private static final long LAST = 2;
    private static final long LOOK_EVERY_NANOS = 5_000_000;
    private static final Set<Long> COMPUTED = ConcurrentHashMap.newKeySet();

    private enum LastShard {
        HANGS,
        THROWS,
        ENDS
    }

    private static volatile LastShard lastShard = LastShard.HANGS;
    private static volatile long factor;

    record Paths(String in, String out, boolean grouped) {}

    private static final Workflow<Paths, Long> SCALE =
            Workflow.define("scale", Paths.class, (w, paths) -> w.task("write", () -> write(paths.get())));

    private static long write(Paths paths) {
        return scaled(paths).writeParquet(Mobula.current(), paths.out());
    }

    private static DataTable scaled(Paths paths) {
        long captured = factor;
        String rates = Path.of("")
                .toAbsolutePath()
                .relativize(Path.of(paths.in() + ".txt"))
                .toString();
        DataTable table = DataTable.parquet(paths.in())
                .shardSize(Bytes.kibi(100))
                .map(Long.class, Scaled.class, id -> scale(id, captured + new File(rates).length()));
        return paths.grouped() ? table.groupBy("id").aggregate("max(scaled) AS scaled") : table;
    }

    record Scaled(long id, long scaled) {}

    private static Scaled scale(long id, long by) throws InterruptedException {
        if (id == LAST && lastShard == LastShard.HANGS) new CountDownLatch(1).await();
        if (id == LAST && lastShard == LastShard.THROWS) throw new IllegalStateException("broken");
        COMPUTED.add(id);
        return new Scaled(id, id * by);
    }

    @BeforeEach
    void writeShards() {
        for (int id = 0; id <= LAST; id++) shard(id, id);
        factor = 10;
    }

    private void shard(int file, int id) {
        parquet("in/" + file + ".parquet", "SELECT " + id + "::BIGINT AS id FROM range(10000)");
    }

    private Mobula program() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
    }

    private List<File> workFiles() {
        return Stream.of(folder.toFile(), folder.resolve("out").toFile())
                .filter(File::exists)
                .flatMap(parent -> Stream.of(parent.listFiles((_, name) -> name.contains("writing-"))))
                .flatMap(work -> Stream.of(work.listFiles()))
                .toList();
    }

    /** Returns the ids that the second program has computed. */
    private Set<Long> resume(Paths paths, Runnable meanwhile) {
        return resume(SCALE, paths, meanwhile);
    }

    private Set<Long> resume(Workflow<Paths, Long> workflow, Paths paths, Runnable meanwhile) {
        lastShard = LastShard.HANGS;
        try (Mobula first = program()) {
            Run<Long> run = Workflows.on(first).startOnce("key", workflow, paths);
            while (workFiles().stream()
                            .filter(file -> file.toString().endsWith(".json"))
                            .count()
                    < LAST) {
                if (run.status().state().hasEnded()) throw new AssertionError("It wrote " + run.result());
                LockSupport.parkNanos(LOOK_EVERY_NANOS);
            }
        }
        meanwhile.run();
        lastShard = LastShard.ENDS;
        COMPUTED.clear();
        try (Mobula second = program()) {
            var _ = Workflows.on(second).startOnce("key", workflow, paths).result();
        }
        assertEquals(List.of(), workFiles());
        return Set.copyOf(COMPUTED);
    }

    private String output() {
        return query("SELECT id, scaled, count(*) FROM '" + path("out/*.parquet") + "' GROUP BY ALL ORDER BY ALL")
                .toString();
    }

    @Test
    void computesOnlyTheMissingAndTheChangedShards() {
        assertEquals(Set.of(7L, LAST), resume(new Paths(path("in"), path("out"), false), () -> shard(0, 7)));
        assertEquals("[[1, 10, 10000], [2, 20, 10000], [7, 70, 10000]]", output());
    }

    @Test
    void keepsTheShardsBeforeAShuffle() {
        assertEquals(Set.of(LAST), resume(new Paths(path("in"), path("out"), true), () -> {}));
        assertEquals("[[0, 0, 1], [1, 10, 1], [2, 20, 1]]", output());
    }

    @Test
    void continuesARemoteWrite() {
        assertTrue(folder.resolve("out").toFile().mkdir());
        assertEquals(Set.of(LAST), resume(new Paths(path("in"), "folder://" + path("out"), false), () -> {}));
        assertEquals("[[0, 0, 10000], [1, 10, 10000], [2, 20, 10000]]", output());
    }

    @Test
    void continuesATableInAStoreAndRepeatsADeletedPart() {
        Workflow<Paths, Long> save = Workflow.define(
                        "save",
                        Paths.class,
                        (w, paths) -> w.task("save")
                                .produces("scaled")
                                .run(() -> TableAssets.save("scaled", scaled(paths.get()))))
                .catalog(Catalog.at(folder.toString()).store("out"));
        Set<Long> computed = resume(save, new Paths(path("in"), "", false), () -> {
            File[] prefixes = folder.resolve("out/folders/contents").toFile().listFiles();
            assertTrue(prefixes[0].listFiles()[0].delete());
        });
        assertTrue(Set.of(Set.of(0L, LAST), Set.of(1L, LAST)).contains(computed), computed::toString);
        try (Mobula program = program()) {
            assertEquals(
                    List.of(new Scaled(0, 0), new Scaled(1, 100_000), new Scaled(2, 200_000)),
                    TableAssets.read("scaled")
                            .groupBy("id")
                            .aggregate("sum(scaled) AS scaled")
                            .sort("id")
                            .toList(program, Scaled.class));
        }
    }

    @Test
    void computesAllShardsForAnotherFunction() {
        assertEquals(Set.of(0L, 1L, LAST), resume(new Paths(path("in"), path("out"), false), () -> factor = 3));
        assertEquals("[[0, 0, 10000], [1, 3, 10000], [2, 6, 10000]]", output());
    }

    @Test
    void computesAllShardsIfTheFileOfARelativePathHasChanged() {
        var paths = new Paths(path("in"), path("out"), false);
        assertEquals(Set.of(0L, 1L, LAST), resume(paths, () -> parquet("in.txt", "SELECT 1")));
    }

    @Test
    void keepsNothingAfterAFunctionHasFailed() {
        lastShard = LastShard.THROWS;
        try (Mobula program = program()) {
            Run<Long> run = Workflows.on(program).start(SCALE, new Paths(path("in"), path("out"), false));
            assertThrows(WorkflowException.class, run::result);
        }
        assertEquals(List.of(), workFiles());
    }
}

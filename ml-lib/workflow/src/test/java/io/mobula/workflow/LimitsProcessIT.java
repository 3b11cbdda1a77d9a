package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.RunStorage;
import io.mobula.cluster.TestCluster;
import io.mobula.run.Decider;
import io.mobula.run.RunClient;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.StepStatus.State;
import java.io.File;
import java.io.FileFilter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Very large input, full disks and a lost decider. */
@Tag("slow")
@Tag("pipeline")
@Timeout(600)
class LimitsProcessIT {
    private static final Signal<Integer> NUMBER = Signal.of("number", Integer.class);
    private static final int LARGE_BYTES = 100_000;
    private static final String PATIENT = "mobula.control.node-timeout=20s";

    @TempDir
    private Path folder;

    private Mobula embedded() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }

    @Test
    void aMapOverAMillionItemsEnds() {
        Workflow<Integer, Long> workflow = Workflow.define("million", (w, count) -> {
            var items = w.task(
                    "items", () -> IntStream.range(0, count.get()).boxed().toList());
            var same = w.map("each", items, n -> w.task("same", () -> n.get()));
            return w.task("sum", () -> same.get().stream().mapToLong(n -> n).sum());
        });
        try (Mobula mobula = embedded()) {
            assertEquals(
                    499_999_500_000L,
                    Workflows.on(mobula).start(workflow, 1_000_000).result());
        }
    }

    @Test
    void capturedRefsOfTenGigabytesOrOfTooManyFilesAreRefused() {
        try (Mobula mobula = embedded()) {
            String text = "x".repeat(50_000_000);
            List<ObjectRef<String>> tables =
                    Stream.generate(() -> mobula.put(text)).limit(200).toList();
            Workflow<Void, Integer> large = Workflow.durable("large", (w, _) -> w.task("count", () -> tables.size()));
            assertContains(
                    "captured tables",
                    assertThrows(
                                    ValueException.class,
                                    () -> Workflows.on(mobula).start(large, null))
                            .getMessage());
            Workflow<Void, List<ObjectRef<String>>> many = Workflow.durable(
                    "many",
                    (w, _) -> w.task(
                            "parts",
                            () -> IntStream.range(0, 10_001)
                                    .mapToObj(n -> Mobula.current().put(n + "x".repeat(9_000)))
                                    .toList()));
            assertContains(
                    "the limit is 10,000",
                    assertThrows(WorkflowException.class, Workflows.on(mobula).start(many, null)::result)
                            .getMessage());
        }
    }

    @Test
    void aResultOf500MegabytesAndAGigabyteOfOutputPassThroughACluster() throws Exception {
        Workflow<Void, Integer> large = Workflow.define("large", (w, _) -> {
            var bytes = w.task("make").retry(Retry.none()).run(() -> {
                var made = new byte[500_000_000];
                Arrays.fill(made, (byte) 1);
                return made;
            });
            return w.task("use").retry(Retry.none()).run(() -> bytes.get().length + bytes.get()[499_999_999]);
        });
        Command talk = Command.of("sh", "-c", "yes \"$0\" | head -c 1000000000; echo the end", "x".repeat(99));
        Workflow<Void, Command.Result> loud = Workflow.durable("loud", (w, _) -> w.task("talk", talk));
        try (var cluster = TestCluster.start(2, PATIENT)) {
            String id;
            try (Mobula mobula = cluster.connect()) {
                assertEquals(
                        500_000_001, Workflows.on(mobula).start(large, null).result());
                id = Workflows.on(mobula).start(loud, null).id();
            }
            try (Mobula mobula = cluster.connect()) {
                Content output = Workflows.on(mobula)
                        .find(loud, id)
                        .orElseThrow()
                        .result()
                        .output();
                assertEquals(1_000_000_008, output.sizeBytes());
                assertEquals(
                        Content.of("x\nthe end\n"), new Content(output.memory().asSlice(999_999_998)));
                assertTrue(RecordJournal.of(RunStorage.of(mobula))
                                .find(Streams.EVENTS.of(id))
                                .orElseThrow()
                                .sizeBytes()
                        < output.sizeBytes() + (2 << 20));
            }
        }
    }

    @Test
    void runsWaitForRoomOnTheDisksOfAClusterAndSaySo() throws Exception {
        Workflow<Void, Integer> workflow =
                Workflow.durable("large", (w, _) -> w.task("make", () -> new byte[170_000_000]).length);
        Path dir = folder.resolve("cluster");
        String id;
        TestCluster small = TestCluster.start(
                Files.createDirectory(dir), TestCluster.CLASS_PATH, 1, PATIENT, "mobula.durable.capacity=160MiB");
        try (Mobula mobula = small.connect()) {
            Run<Integer> run = Workflows.on(mobula).start(workflow, null);
            id = run.id();
            Trace.until(() -> run.status().note().startsWith("step make waits to save its result"));
            assertContains("durable.capacity", run.status().note());
            Run<Integer> captures = Workflows.on(mobula)
                    .start(
                            Workflow.durable("captures", (w, _) -> {
                                var bytes = new byte[170_000_000];
                                return w.task("count", () -> bytes.length);
                            }),
                            null);
            Trace.until(() -> captures.status().note().startsWith("waits to save a value"));
            captures.kill();
            assertThrows(WorkflowException.class, captures::result);
        } finally {
            small.stop();
        }
        TestCluster full = TestCluster.start(dir, TestCluster.CLASS_PATH, 1, PATIENT, "mobula.durable.min-free=64TiB");
        try (Mobula mobula = full.connect()) {
            Run<?> run = Workflows.on(mobula).find(id).orElseThrow();
            Trace.until(() -> run.status().note().startsWith("waits for disk space"));
            assertContains(
                    "durable.min-free",
                    assertThrows(ObjectStoreFullException.class, run::cancel).getMessage());
        } finally {
            full.stop();
        }
        try (var cluster = TestCluster.start(
                        dir,
                        TestCluster.CLASS_PATH,
                        1,
                        PATIENT,
                        "mobula.durable.capacity=1GiB",
                        "mobula.durable.min-free=1GiB");
                Mobula mobula = cluster.connect()) {
            assertEquals(
                    170_000_000,
                    Workflows.on(mobula).find(workflow, id).orElseThrow().result());
        }
    }

    @Test
    void aResultThatWaitsForTheJournalKeepsItsFile() throws Exception {
        Trace trace = Trace.in(folder);
        var isFull = new AtomicBoolean();
        try (Mobula mobula = embedded()) {
            RunStorage storage = FaultyStorage.fullWhile(isFull::get, RunStorage.of(mobula));
            var client = new RunClient(mobula, storage, InstantSource.system(), WorkflowLoader.INSTANCE);
            Workflow<Void, byte[]> workflow = Workflow.define(
                    "large", (w, _) -> w.task("make", () -> new byte[LARGE_BYTES * (int) trace.hold("make")]));
            Run<byte[]> run = new Workflows(client, Optional.empty()).start(workflow, null);
            trace.await("make");
            isFull.set(true);
            trace.note("go");
            File value = awaitLargeValue(folder.resolve("runs/values"));
            assertTrue(value.setLastModified(0));
            Trace.until(() -> value.lastModified() > 0);
            isFull.set(false);
            assertEquals(LARGE_BYTES, run.result().length);
        }
    }

    private static File awaitLargeValue(Path values) throws InterruptedException {
        FileFilter isLarge =
                file -> file.getName().matches("[0-9a-f]{64}") && Math.abs(file.length() - LARGE_BYTES) < 10;
        Trace.until(() -> Files.exists(values) && values.toFile().listFiles(isLarge).length > 0);
        return values.toFile().listFiles(isLarge)[0];
    }

    @Test
    void aStepWaitsForAnInputThatNoNodeHasAtTheMoment() throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<Void, Integer> workflow = Workflow.define("late", (w, _) -> {
            var large = w.task("make", () -> new byte[LARGE_BYTES]);
            return w.task("use").retry(Retry.none()).run(() -> {
                trace.hold("use");
                return large.get().length;
            });
        });
        Path dir = Files.createDirectory(folder.resolve("cluster"));
        try (var cluster = TestCluster.start(dir, TestCluster.CLASS_PATH, 1, PATIENT);
                Mobula mobula = cluster.connect()) {
            Run<Integer> run = Workflows.on(mobula).start(workflow, null);
            trace.await("use");
            assertTrue(awaitLargeValue(dir.resolve("nodes/node-1/durable")).delete());
            trace.note("go");
            assertEquals(
                    WorkflowException.Code.RUN_NOT_ENDED,
                    assertThrows(WorkflowException.class, () -> run.result(Duration.ofSeconds(3)))
                            .code());
            var _ = RunStorage.of(mobula).save(new byte[LARGE_BYTES], "the same value");
            assertEquals(LARGE_BYTES, run.result());
        }
    }

    @Test
    void aDeciderThatIsGoneForGoodIsReportedAndReplaced() throws Exception {
        try (var cluster = TestCluster.start(1, PATIENT);
                Mobula mobula = cluster.connect()) {
            Run<Integer> run = Workflows.on(mobula).start(Workflow.durable("ask", (w, _) -> w.signal(NUMBER)), null);
            Trace.awaitStep(run, "number", State.WAITING);
            mobula.find(Decider.class, "decider-" + RunStorage.of(mobula).program())
                    .orElseThrow()
                    .kill();
            Trace.until(() -> run.status().note().startsWith("its decider has ended"));
            assertThrows(WorkflowException.class, () -> run.result(Duration.ZERO));
            Trace.until(() -> run.status().note().isEmpty());
            run.send(NUMBER, 1);
            assertEquals(1, run.result());
        }
    }

    @Test
    void aRunThatKeepsEndingItsDeciderIsReportedAndCanBeKilled() throws Exception {
        Workflow<Void, Integer> poison = Workflow.durable("poison", (w, _) -> {
            w.signal(NUMBER);
            String pid = Long.toString(ProcessHandle.current().pid());
            return new ProcessBuilder("kill", "-9", pid).start().waitFor();
        });
        try (var cluster = TestCluster.start(1, PATIENT);
                Mobula mobula = cluster.connect()) {
            Run<Integer> other = Workflows.on(mobula).start(Workflow.durable("ask", (w, _) -> w.signal(NUMBER)), null);
            Run<Integer> run = Workflows.on(mobula).start(poison, null);
            run.send(NUMBER, 1);
            Trace.until(() -> other.status().note().contains("times in a row"));
            run.kill();
            other.send(NUMBER, 2);
            assertEquals(2, other.result());
        }
    }
}

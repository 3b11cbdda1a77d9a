package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RunClient;
import io.mobula.run.log.CleanupClock;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.StepStatus.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong input, damaged files, a full disk and a wrong clock: each is named, and nothing is lost. */
class BadInputTest {
    private static final Signal<Integer> NUMBER = Signal.of("number", Integer.class);
    private static final int LARGE_BYTES = 100_000;

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.parse("2030-01-01T00:00:00Z"));

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private Workflows withOwnClock(RunStorage storage) {
        return new Workflows(new RunClient(mobula, storage, now::get, WorkflowLoader.INSTANCE), Optional.empty());
    }

    private void moveClock(Duration time) {
        now.set(now.get().plus(time));
    }

    /** Starts or continues a run with one task, which then waits for a number. */
    private Run<Long> waiting(Workflows workflows) throws InterruptedException {
        Run<Long> run = workflows.startOnce("key", taskAndSignal(), null);
        Trace.awaitStep(run, "number", State.WAITING);
        return run;
    }

    private Workflow<Void, Long> taskAndSignal() {
        Trace trace = Trace.in(folder);
        return Workflow.durable("sum", (w, _) -> w.task("first", () -> trace.note("first")) + w.signal(NUMBER));
    }

    private static void assertFails(String expected, Executable action) {
        String message = assertThrows(RuntimeException.class, action).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void aStepWithoutItsInputNamesTheInput() {
        record Holder(Out<Integer> out) {}
        Workflow<Void, Integer> hidden = Workflow.define("hidden", (w, _) -> {
            var holder = new Holder(w.task("a", () -> 1));
            return w.task("b").retry(Retry.none()).run(() -> holder.out().get());
        });
        assertFails(
                "The result of 'a' in workflow hidden cannot be read here",
                Workflows.on(mobula).start(hidden, null)::result);
        Workflow<Void, Integer> skipped = Workflow.define("skipped", (w, _) -> {
            var a = w.task("a").when(() -> false).run(() -> 1);
            return w.task("b").join(Join.ALWAYS).retry(Retry.none()).run(() -> a.get());
        });
        assertFails("No result of step a: it was skipped", Workflows.on(mobula).start(skipped, null)::result);
    }

    @Test
    void aMapOverNothingIsEmptyAndOneOverNullFails() {
        List<Workflow<List<Integer>, List<Integer>>> both = List.of(
                Workflow.define("graph", (w, in) -> w.map("each", in, n -> w.task("same", () -> n.get()))),
                Workflow.durable("code", (w, in) -> w.map("each", in).each(n -> w.task("same", () -> n))));
        for (var workflow : both) {
            assertEquals(
                    List.of(), Workflows.on(mobula).start(workflow, List.of()).result());
            assertFails("list of items", Workflows.on(mobula).start(workflow, null)::result);
        }
    }

    @Test
    void aSignalOfAnotherTypeIsNamedAndALateOneIsRefusedUnlessItIsARepeat() throws Exception {
        Run<Long> run = waiting(Workflows.on(mobula));
        run.send(Signal.of("number", String.class), "ten");
        Trace.until(() -> !run.status().note().isEmpty());
        assertEquals(
                "step number has refused a signal, and waits for another: the payload is not of type Integer: it is a java.lang.String",
                run.status().note());
        run.send(NUMBER, 10, "id");
        assertEquals(11, run.result());
        run.send(NUMBER, 10, "id");
        assertFails("Run sum-1 cannot get a signal: its state is 'succeeded'", () -> run.send(NUMBER, 20));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJournalThatIsCutShortOrHasAFlippedBitIsRefusedAndLeftAsItIs(boolean isCut) throws Exception {
        waiting(Workflows.on(mobula));
        close();
        Path segment = folder.resolve("runs/journal/000000001.segment");
        byte[] whole = Files.readAllBytes(segment);
        byte[] damaged = Arrays.copyOf(whole, isCut ? 300 : whole.length);
        if (!isCut) damaged[300] ^= 1;
        Files.write(segment, damaged);
        connect();
        var refusal = assertThrows(MobulaException.class, () -> waiting(Workflows.on(mobula)));
        assertEquals(ErrorCode.JOURNAL_DAMAGED, refusal.code());
        assertTrue(refusal.getMessage().contains(segment.toString()), refusal.getMessage());
        close();
        assertArrayEquals(damaged, Files.readAllBytes(segment));
        Files.write(segment, whole);
        connect();
        Run<Long> run = waiting(Workflows.on(mobula));
        run.send(NUMBER, 10);
        assertEquals(11, run.result());
    }

    @Test
    void aRunWithARecordInAnUnknownFormatFailsAndSaysSo() throws Exception {
        String id = waiting(Workflows.on(mobula)).id();
        close();
        connect();
        RecordJournal.of(RunStorage.of(mobula))
                .commit(new Transaction().append(Streams.EVENTS.of(id), new byte[] {99}));
        assertFails("it is in format 99", Workflows.on(mobula).startOnce("key", taskAndSignal(), null)::result);
    }

    @Test
    void aDeletedResultIsNamedAndCanBeMadeAgain() throws Exception {
        Workflow<Void, Integer> workflow = Workflow.define("large", (w, _) -> {
            var large = w.task("make", () -> new byte[LARGE_BYTES]);
            var number = w.signal(NUMBER);
            return w.task("use").retry(Retry.none()).run(() -> large.get().length + number.get());
        });
        Run<Integer> run = Workflows.on(mobula).start(workflow, null);
        Trace.awaitStep(run, "make", State.SUCCEEDED);
        deleteLargeValues();
        run.send(NUMBER, 1);
        assertFails("retry the run from the step that made the value", run::result);
        run.retryFrom("make");
        assertEquals(LARGE_BYTES + 1, run.result());
    }

    private void deleteLargeValues() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("runs/values"))) {
            for (Path file : files.toList()) if (Files.size(file) >= LARGE_BYTES) Files.delete(file);
        }
    }

    @Test
    void onAFullDiskARunWaitsAndSaysSoAndNothingNewIsAccepted() throws Exception {
        Trace trace = Trace.in(folder);
        var isFull = new AtomicBoolean();
        Workflows workflows = withOwnClock(FaultyStorage.fullWhile(isFull::get, RunStorage.of(mobula)));
        Workflow<Void, Long> workflow = Workflow.durable("held", (w, _) -> w.task("hold", () -> trace.hold("hold")));
        Run<Long> run = workflows.start(workflow, null);
        trace.await("hold");
        isFull.set(true);
        trace.note("go");
        assertThrows(ObjectStoreFullException.class, () -> workflows.start(workflow, null));
        moveClock(Duration.ofMinutes(1));
        assertTrue(run.status().note().startsWith("waits for disk space. No room"));
        isFull.set(false);
        assertEquals(1, run.result());
        assertEquals(1, workflows.list().size());
    }

    @Test
    void aClockThatJumpsBackDelaysATimerAndRepeatsNone() throws Exception {
        Run<Integer> run = withOwnClock(RunStorage.of(mobula))
                .start(
                        Workflow.durable("naps", (w, _) -> {
                            w.sleep("first", Duration.ofHours(1));
                            w.sleep("second", Duration.ofHours(1));
                            return 2;
                        }),
                        null);
        Trace.awaitStep(run, "first", State.WAITING);
        moveClock(Duration.ofHours(1));
        Trace.awaitStep(run, "second", State.WAITING);
        moveClock(Duration.ofDays(-365));
        assertEquals(
                List.of("SUCCEEDED ", "WAITING until 2030-01-01T02:00:00Z"),
                run.steps().stream()
                        .map(step -> step.state() + " " + step.note())
                        .toList());
        assertFalse(run.status().state().hasEnded());
        moveClock(Duration.ofDays(366));
        assertEquals(2, run.result());
    }

    @Test
    void theCleanupFollowsAJumpOfTheClockOnlyAfterADay() {
        var store = new RunStore(RecordJournal.of(RunStorage.of(mobula)));
        long day = Duration.ofDays(1).toMillis();
        List<Long> clock = List.of(10L, 11L, 12L, 400L, 400L, 13L, 14L, 400L, 401L);
        assertEquals(
                List.of(10L, 11L, 12L, 14L, 14L, 13L, 14L, 16L, 401L),
                clock.stream()
                        .map(days -> CleanupClock.read(store.journal(), days * day) / day)
                        .toList());
    }

    @Test
    void programsThatStartTheSameRunAtOnceGetOneRun() throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<Integer, Long> workflow =
                Workflow.durable("once", (w, n) -> w.task("note", () -> trace.note("run " + n)));
        var together = new CyclicBarrier(2);
        try (Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
                var threads = Executors.newFixedThreadPool(2)) {
            for (int i = 0; i < 10; i++) {
                int number = i;
                var ids = threads.invokeAll(Stream.of(mobula, other)
                        .<Callable<String>>map(program -> () -> {
                            together.await();
                            Run<Long> run = Workflows.on(program).startOnce("key " + number, workflow, number);
                            return run.id() + " " + run.result();
                        })
                        .toList());
                assertEquals(ids.getFirst().get(), ids.getLast().get());
            }
        }
        assertEquals(10, trace.words().size());
        assertEquals(10, Workflows.on(mobula).list().size());
    }
}

package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RunClient;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ReplayedRunsTest {
    @TempDir
    Path folder;

    private Mobula mobula;
    private Workflows workflows;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        workflows = Workflows.on(mobula);
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    @Test
    void theNewRunKeepsEarlierResultsAndOutlivesTheOldOne() {
        Trace trace = Trace.in(folder);
        Signal<Integer> add = Signal.of("add", Integer.class);
        Workflow<Integer, Integer> sizes = Workflow.durable("sizes", (w, size) -> {
            byte[] data = w.task("load", () -> {
                trace.note("load");
                return new byte[size];
            });
            return data.length + w.signal(add);
        });
        Run<Integer> old = workflows.startOnce("monday", sizes, 100_000);
        assertThrows(WorkflowException.class, () -> old.replayFrom("load"));
        old.send(add, 1, "answer");
        assertEquals(100_001, old.result());
        List<Object> before = List.of(old.status(), old.steps());
        assertThrows(WorkflowException.class, () -> old.replayFrom("other"));

        Run<Integer> replay = old.replayFrom("add");
        assertEquals(before, List.of(old.status(), old.steps()));
        old.delete();
        RecordJournal journal = RecordJournal.of(RunStorage.of(mobula));
        assertTrue(
                journal.find(Streams.EVENTS.of(replay.id())).orElseThrow().sizeBytes() > 100_000,
                "it keeps the file of the result");
        replay.send(add, 2, "answer");
        assertEquals(100_002, replay.result());
        assertEquals(List.of("load"), trace.words());
        assertEquals(Optional.of(old.id()), replay.replayOf());

        Run<Integer> third = replay.replayFrom("load");
        third.send(add, 3);
        assertEquals(100_003, third.result());
        assertEquals(List.of("load", "load"), trace.words());
        assertEquals("monday~3", third.status().key());
        assertEquals(Optional.of(replay.id()), third.replayOf());
    }

    @Test
    void aFailedNewRunUndoesOnlyItsOwnSteps() {
        Trace trace = Trace.in(folder);
        Workflow<Void, Integer> order = Workflow.durable("order", (w, _) -> {
            for (String name : List.of("pay", "ship"))
                w.task(name).run(() -> trace.note(name), _ -> trace.note("undo-" + name));
            return w.task("book").retry(Retry.none()).run(() -> 1 / (2 - (int) trace.count("ship")));
        });
        Run<Integer> old = workflows.start(order, null);
        assertEquals(1, old.result());
        Run<Integer> replay = old.replayFrom("ship");
        assertThrows(WorkflowException.class, replay::result);
        assertEquals(List.of("pay", "ship", "ship", "undo-ship"), trace.words());

        replay.retry();
        assertEquals(-1, replay.result());
        assertEquals(List.of(1L, 0L), List.of(trace.count("pay"), trace.count("undo-pay")));
    }

    @Test
    void theDeciderFinishesALargeCopyWhoseClientHasDied() {
        Trace trace = Trace.in(folder);
        Workflow<List<Integer>, Integer> wide = Workflow.define("wide", (w, in) -> {
            var parts = w.map(
                    "each",
                    in,
                    _ -> w.task("part", () -> {
                        trace.note("part");
                        return new byte[15_000];
                    }));
            return w.task("sum", () -> {
                trace.note("sum");
                return parts.get().stream().mapToInt(part -> part.length).sum();
            });
        });
        Run<Integer> old = workflows.start(wide, IntStream.range(0, 250).boxed().toList());
        assertTrue(old.result() > Transaction.MOST_BYTES);
        try (Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            RunStorage storage = RunStorage.of(other);
            RunStorage dying = FaultyStorage.of(storage, change -> {
                RecordJournal.of(storage).write(change).join();
                throw new IllegalStateException("died");
            });
            var client = new RunClient(other, dying, InstantSource.system(), WorkflowLoader.INSTANCE);
            Run<?> found =
                    new Workflows(client, Optional.empty()).find(old.id()).orElseThrow();
            assertThrows(IllegalStateException.class, () -> found.replayFrom("sum"));
        }
        assertEquals(old.result(), workflows.find(wide, "wide-2").orElseThrow().result());
        assertEquals(List.of(250L, 2L), List.of(trace.count("part"), trace.count("sum")));
    }
}

package io.mobula.run.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Tracer;
import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.log.Ending;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordJournal;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The writer of a run's events meets a journal that fails, and a decider that replaces its own. */
class RunWriterTest {
    private static final RunSummary RUN =
            new RunSummary(new RunSummary.Identity("job", 1, "", 1), "p", RunSummary.State.RUNNING, 1, "");

    private final AtomicBoolean wasRefused = new AtomicBoolean();

    /** Takes the place of the next write. */
    private final AtomicReference<Consumer<Transaction>> beforeFailure = new AtomicReference<>();

    private FolderJournal journal;
    private RunStore store;
    private RunWriter writer;

    @BeforeEach
    void open(@TempDir Path folder) {
        journal = FolderJournal.open(folder);
        store = new RunStore(RecordJournal.ofPrivate(journal));
        var start = new Transaction();
        RunStore.setSummary(start, RUN);
        store.journal().commit(start);
        var faulty = (Journal) Proxy.newProxyInstance(
                Journal.class.getClassLoader(), new Class<?>[] {Journal.class}, (_, method, arguments) -> {
                    Consumer<Transaction> fault =
                            method.getName().equals("write") ? beforeFailure.getAndSet(null) : null;
                    if (fault == null) return method.invoke(journal, arguments);
                    fault.accept((Transaction) arguments[0]);
                    return CompletableFuture.failedFuture(new IllegalStateException("The connection is lost"));
                });
        var services = new Services(null, null, null, null, newToken(), RunHooks.NONE, Tracer.OFF);
        writer = new RunWriter(
                new RunStore(RecordJournal.ofPrivate(faulty)),
                store.find(RUN.id()).orElseThrow(),
                services,
                Optional.empty(),
                () -> wasRefused.set(true),
                () -> 0);
    }

    @AfterEach
    void close() {
        journal.close();
    }

    private long newToken() {
        return store.journal()
                .commit(new Transaction().setHeader(Streams.DECIDER.of("p"), new byte[0]))
                .orElseThrow();
    }

    private List<RunEvent> events() {
        var events = new ArrayList<RunEvent>();
        store.events(RUN.id(), 0, events::add);
        return events;
    }

    private static RunEvent line(String text) {
        return new RunEvent.Printed("step", text);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWriteWithoutAnAnswerIsInTheLogOnceWhetherOrNotItHadArrived(boolean hasArrived) {
        beforeFailure.set(change -> {
            if (hasArrived) store.journal().commit(change);
        });
        CompletableFuture<Boolean> first = writer.commit(line("first"));
        assertTrue(writer.commit(line("second")).join());
        assertTrue(first.join());
        assertTrue(writer.commit(line("third")).join());
        assertEquals(List.of(line("first"), line("second"), line("third")), events());
    }

    @Test
    void theWriteOfANewDeciderIsNotTakenForTheOwnUnansweredOne() {
        beforeFailure.set(_ -> {
            newToken();
            store.journal()
                    .commit(RecordJournal.append(
                            new Transaction(), Streams.EVENTS.of(RUN.id()), EventBatch.of(line("new"))));
        });
        assertFalse(writer.commit(line("old")).join());
        assertTrue(wasRefused.get());
        assertFalse(writer.commit(line("later")).join());
        assertEquals(List.of(line("new")), events());
    }

    @Test
    void aClosedWriterDoesNotWaitForAJournalThatFails() {
        beforeFailure.set(_ -> {
            var _ = writer.close();
        });
        assertFalse(writer.commit(line("lost")).join());
        assertEquals(List.of(), events());
    }

    @Test
    void moreEventsThanFitIntoATransactionKeepTheirOrderAndNoneFollowsTheEnd() {
        List<RunEvent> lines = IntStream.range(0, Transaction.MOST_BYTES / 50_000 + 1)
                .mapToObj(n -> line(n + "x".repeat(50_000)))
                .toList();
        lines.forEach(writer::append);
        var success = new Ending.Succeeded(Value.NOTHING);
        assertTrue(writer.end(run -> run.in(RunSummary.State.SUCCEEDED, 2), success)
                .join());
        assertFalse(writer.commitSoon(line("late")).join());
        assertEquals(lines, events());
        assertEquals(Optional.of(success), store.ending(RUN.id()));
    }

    @ParameterizedTest
    @CsvSource({"1,true", "2000000,false"})
    void finishedRoundsLeaveTheLogOnlyIfTheRestFitsIntoOneRecord(int charsOutside, boolean isCompacted) {
        var all = new ArrayList<RunEvent>();
        for (int left = charsOutside; left > 0; left -= 100_000) all.add(line("x".repeat(Math.min(left, 100_000))));
        var needed = new ArrayList<>(all);
        for (int round = 0; round < 5_000; round++) all.add(new RunEvent.Printed("loop[" + round + "]/step", "text"));
        // The last signal that was taken tells a new decider which ones still wait.
        for (int number = 0; number < 2; number++) all.add(new RunEvent.SignalTaken("loop[7]/go", "go", number, ""));
        needed.add(all.getLast());
        all.forEach(writer::append);
        List<RunEvent> last = List.of(
                new RunEvent.Rounds("loop", 5_000, 0, Value.NOTHING), new RunEvent.Printed("loop[5000]/step", "open"));
        for (RunEvent event : last) assertTrue(writer.commit(event).join());
        all.addAll(last);
        needed.addAll(last);
        assertEquals(isCompacted ? needed : all, events());
    }
}

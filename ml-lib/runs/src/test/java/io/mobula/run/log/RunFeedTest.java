package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.earlier.EarlierBytes;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunFeedTest {
    private FolderJournal journal;
    private RunStore store;
    private RunFeed feed;

    @BeforeEach
    void open(@TempDir Path folder) {
        journal = FolderJournal.open(folder);
        store = new RunStore(RecordJournal.ofPrivate(journal));
        feed = new RunFeed(RecordJournal.ofPrivate(journal));
    }

    @AfterEach
    void close() {
        journal.close();
    }

    private static RunSummary run(String workflow, int number, State state) {
        return new RunSummary(new RunSummary.Identity(workflow, number, "", 1), "p", state, 2, "");
    }

    private RunFeed.Event write(RunSummary run) {
        var change = new Transaction();
        RunStore.setSummary(change, run);
        return new RunFeed.Event(store.journal().commit(change).orElseThrow(), run, false);
    }

    private List<String> after(long cursor) {
        return feed.after(cursor, Optional.of("job")).events().stream()
                .map(event -> event.run().id() + " "
                        + (event.isDeletion() ? "deleted" : event.run().state()))
                .toList();
    }

    /** Runs end, are retried and are deleted between any two reads of the follower. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aFollowerSeesEachEndOnceAndInOrder(long seed) {
        var random = new Random(seed);
        var written = new ArrayList<RunFeed.Event>();
        var raced = (Journal) Proxy.newProxyInstance(
                Journal.class.getClassLoader(), new Class<?>[] {Journal.class}, (self, method, arguments) -> {
                    if (method.getName().equals("monotonic")) return self;
                    for (int left = random.nextInt(4); left > 0; left--) {
                        RunSummary run = run(
                                "job",
                                random.nextInt(3),
                                List.of(State.values()).get(random.nextInt(6)));
                        if (random.nextInt(4) == 0) store.find(run.id()).ifPresent(store::delete);
                        else written.add(write(run));
                    }
                    return method.invoke(journal, arguments);
                });
        var seen = new ArrayList<RunFeed.Event>();
        long cursor = Journal.ABSENT;
        for (int reads = 30; reads >= 0; reads--) {
            RunFeed.Page page =
                    new RunFeed(RecordJournal.ofPrivate(reads > 0 ? raced : journal)).after(cursor, Optional.empty());
            page.events().stream().filter(RunFeed.Event::isEnd).forEach(seen::add);
            cursor = page.cursor();
        }
        assertTrue(seen.size() > 15);
        assertEquals(written.stream().filter(RunFeed.Event::isEnd).toList(), seen);
    }

    @Test
    void anEndWithoutAnEntryIsReadFromItsSummary() {
        write(run("job", 1, State.FAILED));
        store.journal()
                .commit(new Transaction().setHeader("run/job-2", RecordCodec.bytes(run("job", 2, State.FAILED))));
        write(run("job-b", 1, State.FAILED));
        write(run("job", 1, State.RUNNING));
        assertEquals(List.of("job-1 FAILED", "job-2 FAILED", "job-1 RUNNING"), after(0));
        assertEquals(List.of(), after(feed.present()));
    }

    @Test
    void aDeletedRunLeavesItsEndAndItsScheduledTime() {
        RunSummary run = write(run("job", 1, State.SUCCEEDED)).run();
        var start = new Transaction();
        RunStore.addCommands(start, run, List.of(new RunCommand.Start(Value.NOTHING, 77)));
        store.journal().commit(start);
        store.delete(store.find("job-1").orElseThrow());
        assertEquals(List.of("job-1 SUCCEEDED", "job-1 deleted"), after(0));
        assertEquals(Optional.of(State.SUCCEEDED), feed.lastEnd("job-1"));
        assertEquals(77, feed.start("job-1").orElseThrow().scheduledForMillis());
    }

    @Test
    void aFollowerBehindTheOldestEntryIsToldAndStillGetsTheStoredEnds() {
        long first = write(run("job", 1, State.FAILED)).transaction();
        write(run("job", 1, State.RUNNING));
        for (int number = 2; number <= 5; number++) write(run("job", number, State.SUCCEEDED));
        feed.trim(5);
        assertEquals(6, after(0).size());

        feed.trim(3);

        assertEquals(
                List.of("job-1 RUNNING", "job-2 SUCCEEDED", "job-3 SUCCEEDED", "job-4 SUCCEEDED", "job-5 SUCCEEDED"),
                after(0));
        RunFeed.Page page = feed.after(0, Optional.of("job"));
        assertTrue(page.mayLackEnds(0, (_, state) -> state == State.FAILED));
        assertFalse(page.mayLackEnds(first, (_, state) -> state == State.FAILED));
        assertFalse(page.mayLackEnds(0, (_, state) -> state == State.CANCELLED));
    }

    @Test
    void everyProcessTrimsTheFeedToTheChosenLength() {
        assertThrows(IllegalArgumentException.class, () -> feed.keep(0));
        feed.keep(500);
        var ends = new Transaction();
        for (int number = 1; number <= 600; number++) RunFeed.addEnd(ends, run("job", number, State.SUCCEEDED));
        store.journal().commit(ends);

        new RunFeed(RecordJournal.ofPrivate(journal)).trim();

        assertEquals(500, after(0).size());
    }

    @Test
    void theMarkOfADroppedEndKeepsItsBytes() {
        var mark = new RunFeed.Dropped(300, "job", State.FAILED, 9);
        EarlierBytes.assertReads("01ac02036a6f620409", mark);
    }
}

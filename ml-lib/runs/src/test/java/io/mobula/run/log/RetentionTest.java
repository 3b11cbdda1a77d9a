package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RetentionTest {
    private static final long NOW_MILLIS = Duration.ofDays(20_000).toMillis();
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration MONTH = Duration.ofDays(30);

    private FolderJournal folder;
    private RecordJournal journal;
    private RunStore store;

    @BeforeEach
    void open(@TempDir Path path) {
        folder = FolderJournal.open(path);
        journal = RecordJournal.ofPrivate(folder);
        store = new RunStore(journal);
    }

    @AfterEach
    void close() {
        folder.close();
    }

    /** Stores a run that has been in its state for this long, and returns its id. */
    private String add(String workflow, String program, State state, Duration since) {
        var run = new RunSummary(
                new RunSummary.Identity(workflow, 1, "", 0), program, state, NOW_MILLIS - since.toMillis(), "");
        var change = new Transaction();
        RunStore.setSummary(change, run);
        journal.commit(change);
        return run.id();
    }

    private void fill(String stream, int sizeBytes) {
        journal.commit(new Transaction().append(stream, new byte[sizeBytes]));
    }

    private void addEnded(String workflow, Duration since, int sizeBytes) {
        fill(Streams.EVENTS.of(add(workflow, "program", State.SUCCEEDED, since)), sizeBytes);
    }

    private void addWithJar(String workflow, String program, Duration since, int jarBytes) {
        var jar = new SavedValue.File(new HashInput().text(program).sha256(), jarBytes);
        var classPath = new Value(new SavedValue(new byte[] {1}, List.of(jar)), false);
        var change = new Transaction();
        RunStore.appendCommands(
                change,
                add(workflow, program, State.SUCCEEDED, since),
                List.of(new RunCommand.Define("Main", Value.NOTHING, Value.NOTHING, classPath)));
        journal.commit(change);
    }

    /** Cleans up, and returns the workflows of the runs that are left. */
    private List<String> kept(Duration age, long sizeBytes) {
        new Retention(age, sizeBytes).apply(store, store.list(), NOW_MILLIS);
        return store.list().stream()
                .map(run -> run.summary().identity().workflow())
                .toList();
    }

    @Test
    void onlyARunThatHasEndedMoreThanTheAgeAgoIsDeleted() {
        add("due", "program", State.SUCCEEDED, MONTH);
        add("failed", "program", State.FAILED, MONTH.plusMillis(1));
        add("paused", "program", State.PAUSED, MONTH.multipliedBy(2));
        assertEquals(List.of("due", "paused"), kept(MONTH, Long.MAX_VALUE));
    }

    @Test
    void aSweepThatIsSavedUnderItsNameStaysAndTakesNoRoomFromOtherRuns() {
        var saved = new RunSummary.Identity("sweep.saved", 1, RunSummary.Identity.LIBRARY_KEY, 0);
        var change = new Transaction();
        RunStore.setSummary(change, new RunSummary(saved, "program", State.SUCCEEDED, NOW_MILLIS - 1, ""));
        journal.commit(change);
        fill(Streams.EVENTS.of(saved.id()), 1_000);
        addEnded("nightly", Duration.ofDays(2), 100);
        assertEquals(List.of("nightly", "sweep.saved"), kept(MONTH, 100));
        assertEquals(List.of("sweep.saved"), kept(Duration.ZERO, 0));
    }

    @Test
    void theOldestRunsGoWhenNewerOnesFillTheRoom() {
        addEnded("a", Duration.ofDays(3), 100);
        addEnded("b", Duration.ofDays(2), 200);
        addEnded("c", Duration.ofDays(4), 400);
        assertEquals(List.of("a", "b", "c"), kept(MONTH, 700));
        assertEquals(List.of("a", "b"), kept(MONTH, 699));
        assertEquals(List.of("b"), kept(MONTH, 299));
    }

    @Test
    void noRunIsDeletedForItsSizeDuringItsFirstDay() {
        addEnded("new", DAY, 100);
        addEnded("old", DAY.plusMillis(1), 100);
        assertEquals(List.of("new"), kept(MONTH, 1));
    }

    @ParameterizedTest
    @EnumSource(names = {"RUN", "EVENTS", "PROGRESS", "DATA"})
    void eachStreamOfARunCountsForItsSize(Streams kind) {
        String id = add("sweep", "program", State.SUCCEEDED, Duration.ofDays(2));
        fill(kind == Streams.DATA ? kind.of(id, "slot", "7") : kind.of(id), 100);
        assertEquals(List.of("sweep"), kept(MONTH, 100));
        assertEquals(List.of(), kept(MONTH, 99));
    }

    @Test
    void theJarsOfAProgramCountOnceForAllItsRuns() {
        addWithJar("a", "first", Duration.ofDays(2), 10_000);
        addWithJar("b", "first", Duration.ofDays(3), 10_000);
        addWithJar("c", "second", Duration.ofDays(4), 10_000);
        assertEquals(List.of("a", "b"), kept(MONTH, 15_000));
    }

    @Test
    void aCleanupDeletesOnlyTheCachedResultsThatHaveExpired() {
        var change = new Transaction();
        RecordJournal.setHeader(change, Streams.CACHE.of("expired"), new StepCache.Expiry(NOW_MILLIS - 1));
        RecordJournal.setHeader(change, Streams.CACHE.of("valid"), new StepCache.Expiry(NOW_MILLIS));
        journal.commit(change);

        new Retention(DAY, 0).apply(store, List.of(), NOW_MILLIS);

        assertEquals(
                List.of("valid"),
                journal.listAll(Streams.CACHE.of()).stream()
                        .map(Streams::lastPart)
                        .toList());
    }

    @Test
    void aCleanupShortensTheFeed() {
        var feed = new RunFeed(journal);
        feed.keep(500);
        var ends = new Transaction();
        for (int number = 1; number <= 600; number++)
            RunFeed.addEnd(
                    ends, new RunSummary(new RunSummary.Identity("job", number, "", 0), "p", State.FAILED, 0, ""));
        journal.commit(ends);

        new Retention(DAY, 0).apply(store, List.of(), NOW_MILLIS);

        assertEquals(500, feed.after(0, Optional.empty()).events().size());
    }

    @Test
    void theLimitsAreThirtyDaysAndTenGibibytesUntilOthersAreStored() {
        assertEquals(new Retention(MONTH, 10L << 30), Retention.read(journal));
        new Retention(DAY, 5).write(journal);
        assertEquals(new Retention(DAY, 5), Retention.read(journal));
    }

    @Test
    void aShortAgeBringsMoreCleanupsUpToOneAMinute() {
        assertEquals(Duration.ofHours(1), new Retention(MONTH, 0).cleanupInterval());
        assertEquals(Duration.ofMinutes(15), new Retention(Duration.ofHours(1), 0).cleanupInterval());
        assertEquals(Duration.ofMinutes(1), new Retention(Duration.ofSeconds(1), 0).cleanupInterval());
    }
}

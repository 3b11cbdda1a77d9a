package io.mobula.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.ProgressWriter.End;
import io.mobula.run.ProgressWriter.Target;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Streams;
import io.mobula.run.progress.Headline;
import io.mobula.run.progress.ProgressHeader;
import io.mobula.run.progress.ProgressModel;
import io.mobula.run.progress.ProgressReader;
import io.mobula.run.progress.ProgressSource;
import io.mobula.run.progress.Series;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.train.progress.TrainProgress;
import io.mobula.train.progress.TrainUpdate;
import io.mobula.workflow.FaultyStorage;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The writing of progress logs, against the journal of an embedded program. */
class ProgressWriterTest {
    private static final Optional<End> GOES_ON = Optional.empty();

    private final AtomicBoolean cancelled = new AtomicBoolean();
    private final RunSummary.Identity run = UnsavedRuns.identity("train", "a b/c", System.currentTimeMillis());
    private Mobula mobula;
    private RunStorage storage;
    private RunStore store;

    /** Adds the same number of points to one curve at each call. */
    private static final class Counter implements ProgressSource<TrainUpdate> {
        private final int points;
        private long step;

        Counter(int points) {
            this.points = points;
        }

        @Override
        public String name() {
            return "counter";
        }

        @Override
        public ProgressModel<TrainUpdate> newModel() {
            return new TrainProgress();
        }

        @Override
        public List<TrainUpdate> changes() {
            var series = new Series();
            for (int i = 0; i < points; i++) series.add(++step, 0.1 * i);
            return List.of(new TrainUpdate.Points("loss", series));
        }
    }

    @BeforeEach
    void open(@TempDir Path folder) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        storage = RunStorage.of(mobula);
        store = new RunStore(RecordJournal.of(storage));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private ProgressWriter<TrainUpdate> writer(RecordJournal journal, int points) {
        return new ProgressWriter<>(
                new RunStore(journal),
                new Target.Unsaved(run, storage.process(), () -> cancelled.set(true)),
                new Counter(points),
                Optional.empty());
    }

    private Series curve(ProgressReader<TrainProgress> reader) {
        return reader.refresh(store.journal()).orElseThrow().curves().get("loss");
    }

    private RunStatus status() {
        return Workflows.on(mobula).find(run.id()).orElseThrow().status();
    }

    @Test
    void aLongRunStaysSmallAndItsReaderFollowsEachRewrite() {
        ProgressWriter<TrainUpdate> writer = writer(store.journal(), 50_000);
        var reader = new ProgressReader<>(run.id(), TrainProgress::new);
        for (int round = 1; round <= 16; round++) {
            assertTrue(writer.write(GOES_ON));
            long[] steps = curve(reader).steps();
            assertEquals(List.of(1L, round * 50_000L), List.of(steps[0], steps[steps.length - 1]));
            long sizeBytes = store.journal()
                    .find(Streams.PROGRESS.of(run.id()))
                    .orElseThrow()
                    .sizeBytes();
            assertTrue(sizeBytes < ProgressWriter.GROWTH_BYTES + 100_000, sizeBytes + " bytes");
        }
    }

    @Test
    void nothingIsLostOrDoubledWhenWritesFailBeforeOrAfterTheirCommit() {
        int[] writes = {0};
        RunStorage faulty = FaultyStorage.of(storage, change -> {
            int number = writes[0]++;
            if (number > 2) return RecordJournal.of(storage).write(change);
            if (number != 1) RecordJournal.of(storage).write(change).join();
            return CompletableFuture.failedFuture(new IllegalStateException("no answer"));
        });
        ProgressWriter<TrainUpdate> writer = writer(RecordJournal.ofPrivate(faulty.journal()), 1);
        for (int i = 0; i < 3; i++) assertThrows(IllegalStateException.class, () -> writer.write(GOES_ON));
        assertTrue(writer.write(Optional.of(new End(State.SUCCEEDED, ""))));
        assertEquals(
                4, curve(new ProgressReader<>(run.id(), TrainProgress::new)).size());
        assertEquals(1, store.list().size());
        assertEquals(RunStatus.State.SUCCEEDED, status().state());
    }

    @Test
    void runsOfOneNameAndSecondGetDifferentIdsAndAreNotListed() {
        ProgressWriter<TrainUpdate> first = writer(store.journal(), 1);
        ProgressWriter<TrainUpdate> second = writer(store.journal(), 1);
        assertTrue(first.write(GOES_ON) && second.write(GOES_ON));
        assertTrue(first.id().matches("train\\.a_b_c-\\d{14}"), first.id());
        assertNotEquals(first.id(), second.id());
        assertEquals(2, store.list().size());
        assertEquals(List.of(), Workflows.on(mobula).list());
    }

    @Test
    void aCancelReachesTheProgramAndADeletionEndsTheWriter() {
        ProgressWriter<TrainUpdate> writer = writer(store.journal(), 1);
        assertTrue(writer.write(GOES_ON));
        Workflows.on(mobula).find(run.id()).orElseThrow().cancel();
        assertTrue(writer.write(GOES_ON));
        assertTrue(cancelled.get());
        assertTrue(store.delete(store.find(run.id()).orElseThrow()));
        assertFalse(writer.write(GOES_ON));
        assertEquals(
                List.of("feed/" + run.id() + "/deleted"),
                store.journal().list("", "").stream().map(Journal.Stream::name).toList());
    }

    @Test
    void theNewerProgramOfASavedRunKeepsTheLogAndShutsOutTheOlder() {
        String id = new AttachedRuns(mobula, storage)
                .claim(SavedName.of("train", "line"))
                .orElseThrow()
                .data()
                .id();
        var older = new ProgressWriter<>(store, new Target.Saved(id), new Counter(3), Optional.empty());
        assertTrue(older.write(GOES_ON));
        var later = new Counter(2);
        later.step = 3;
        assertTrue(new ProgressWriter<>(store, new Target.Saved(id), later, Optional.empty()).write(GOES_ON));
        assertFalse(older.write(GOES_ON));
        assertEquals(5, curve(new ProgressReader<>(id, TrainProgress::new)).size());
    }

    @Test
    void aRunWhoseProgramIsGoneFailsOnceAtItsLastReport() {
        store.journal().commit(recorded(new Transaction(), run, "gone", 5_000));
        assertEquals(RunStatus.State.FAILED, status().state());
        assertEquals(5_000, status().since().toEpochMilli());
        for (int i = 0; i < 2; i++) LostRuns.endThoseOf(run.workflow(), storage);
        assertEquals(List.of(State.FAILED), ends());
        assertEquals(UnsavedRuns.LOST, status().note());
        assertEquals(5_000, status().since().toEpochMilli());
    }

    @Test
    void aSilentProgramKeepsItsRun() {
        store.journal().commit(recorded(new Transaction(), run, storage.process(), 5_000));
        LostRuns.endThoseOf(run.workflow(), storage);
        assertEquals(List.of(), ends());
        assertEquals(RunStatus.State.RUNNING, status().state());
    }

    @Test
    void aRunThatNamesNoProcessOnlyShowsAsFailed() {
        store.journal().commit(recorded(new Transaction(), run, "gone", System.currentTimeMillis()));
        var change = new Transaction();
        RunStore.setSummary(change, UnsavedRuns.running(run, "").ownedBy("attached.unsaved." + run.id()));
        store.journal().commit(change);
        LostRuns.endThoseOf(run.workflow(), storage);
        assertEquals(List.of(), ends());
        assertEquals(RunStatus.State.FAILED, status().state());
    }

    @Test
    void anEndWhoseAnswerIsLostIsNotWrittenAgain() {
        RunStorage faulty = FaultyStorage.of(
                storage,
                change -> RecordJournal.of(storage).write(change).thenApply(version -> {
                    if (version.isPresent()) throw new IllegalStateException("no answer");
                    return version;
                }));
        ProgressWriter<TrainUpdate> writer = writer(RecordJournal.ofPrivate(faulty.journal()), 1);
        var end = Optional.of(new End(State.SUCCEEDED, ""));
        assertThrows(IllegalStateException.class, () -> writer.write(end));
        assertFalse(writer.write(end));
        assertEquals(List.of(State.SUCCEEDED), ends());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostSavedRunHasOneEndAndCanBeClaimed(boolean isNoticed) {
        var runs = new AttachedRuns(mobula, storage);
        SavedName name = SavedName.of("train", "line");
        String id = runs.claim(name).orElseThrow().data().id();
        var change = new Transaction();
        RunStore.setSummary(change, store.find(id).orElseThrow().summary().ownedBy("attached.gone"));
        store.journal().commit(change);
        if (isNoticed) LostRuns.endThoseOf("train.line", storage);
        assertEquals(
                RunStatus.State.PAUSED,
                Workflows.on(mobula).find(id).orElseThrow().status().state());
        assertEquals(isNoticed ? List.of(State.FAILED) : List.of(), ends());
        RunLease next = runs.claim(name).orElseThrow();
        LostRuns.endThoseOf("train.line", storage);
        next.release(State.SUCCEEDED, "");
        assertEquals(List.of(State.FAILED, State.SUCCEEDED), ends());
    }

    private List<State> ends() {
        return new RunFeed(store.journal())
                .after(Journal.ABSENT, Optional.empty()).events().stream()
                        .filter(RunFeed.Event::isEnd)
                        .map(event -> event.run().state())
                        .toList();
    }

    @Test
    void onlyTheNewestUnsavedRunsStay() {
        long now = System.currentTimeMillis();
        var change = new Transaction();
        for (int age = 1; age <= 203; age++)
            recorded(change, new RunSummary.Identity("sweep.s", age, "", 0), "gone", now - age * 3_600_000L);
        store.journal().commit(change);
        UnsavedRuns.deleteOld(store, now);
        assertEquals(200, store.list().size());
        assertTrue(store.find("sweep.s-200").isPresent());
    }

    @Test
    void aJournalThatNeverAnswersDoesNotKeepARunFromEnding() throws InterruptedException {
        assertTrue(writer(store.journal(), 1).write(GOES_ON));
        var asked = new CountDownLatch(1);
        var answer = new CompletableFuture<OptionalLong>();
        RunStorage silent = FaultyStorage.of(storage, _ -> {
            asked.countDown();
            return answer;
        });
        // This lease is outdated, so only the progress is written.
        var lease = RunLease.open(
                new RunData(silent, run.id()), Long.MAX_VALUE, () -> {}, Optional.empty(), RunLease.Place.DETACHED);
        var recorder = RunRecorder.start(mobula, Optional.of(lease), new Counter(1), () -> {});
        asked.await();
        recorder.finish(State.SUCCEEDED, "");
        assertTrue(answer.complete(OptionalLong.of(1)));
    }

    private static Transaction recorded(
            Transaction change, RunSummary.Identity run, String process, long writtenMillis) {
        RunStore.setSummary(change, UnsavedRuns.running(run, process));
        var header = new ProgressHeader(
                new ProgressHeader.Edition(1, 1), true, writtenMillis, new Headline(0, 0, Map.of()), Optional.empty());
        return change.setHeader(Streams.PROGRESS.of(run.id()), RecordCodec.bytes(header));
    }
}

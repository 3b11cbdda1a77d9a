package io.mobula.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.ProgressWriter.End;
import io.mobula.run.ProgressWriter.Target;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunId;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Streams;
import io.mobula.run.progress.Headline;
import io.mobula.run.progress.ProgressHeader;
import io.mobula.run.progress.ProgressModel;
import io.mobula.run.progress.ProgressReader;
import io.mobula.run.progress.ProgressSource;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Viewers of a progress log see the entries of its one writer. */
class ProgressWriterTest {
    private static final RunSummary.Identity RUN = UnsavedRuns.identity("sweep", "a", 1_700_000_000_000L);

    /** A sweep whose entries are texts. Its model keeps them all. */
    private static final class Texts implements ProgressModel<RunId>, ProgressSource<RunId> {
        final List<RunId> entries = new ArrayList<>();

        @Override
        public String kind() {
            return "sweep";
        }

        @Override
        public String name() {
            return "a";
        }

        @Override
        public List<String> summary() {
            return entries.stream().map(RunId::id).toList();
        }

        @Override
        public List<Line> log() {
            return List.of();
        }

        @Override
        public Class<RunId> entryType() {
            return RunId.class;
        }

        @Override
        public void add(RunId entry) {
            entries.add(entry);
        }

        @Override
        public List<RunId> compact() {
            return List.copyOf(entries);
        }

        @Override
        public Headline headline() {
            return new Headline(entries.size(), 0, Map.of());
        }

        @Override
        public ProgressModel<RunId> newModel() {
            return new Texts();
        }

        @Override
        public List<RunId> changes() {
            List<RunId> changes = compact();
            entries.clear();
            return changes;
        }
    }

    private final Texts source = new Texts();
    private final AtomicInteger cancels = new AtomicInteger();
    private FolderJournal journal;
    private RunStore store;

    @BeforeEach
    void open(@TempDir Path folder) {
        journal = FolderJournal.open(folder);
        store = new RunStore(RecordJournal.ofPrivate(journal));
    }

    @AfterEach
    void close() {
        journal.close();
    }

    private ProgressWriter<RunId> unsaved() {
        return new ProgressWriter<>(
                store, new Target.Unsaved(RUN, "process", cancels::incrementAndGet), source, Optional.empty());
    }

    private ProgressWriter<RunId> saved() {
        return new ProgressWriter<>(store, new Target.Saved(RUN.id()), source, Optional.empty());
    }

    private boolean write(ProgressWriter<RunId> writer, String text) {
        source.add(new RunId(text));
        return writer.write(Optional.empty());
    }

    private List<String> shown(String run) {
        return new ProgressReader<>(run, Texts::new)
                .refresh(store.journal())
                .map(Texts::summary)
                .orElse(List.of());
    }

    private void setState(State state) {
        var change = new Transaction();
        RunStore.setSummary(change, UnsavedRuns.running(RUN, "process").in(state, 5));
        store.journal().commit(change);
    }

    @Test
    void theLogNamesTheJobsThatHaveWrittenItBefore() {
        assertTrue(write(unsaved(), "start"));
        for (String job : List.of("driver-1", "driver-2", "driver-2", "driver-3"))
            assertTrue(write(new ProgressWriter<>(store, new Target.Saved(RUN.id()), source, Optional.of(job)), job));
        var reader = new ProgressReader<>(RUN.id(), Texts::new);
        assertTrue(reader.refresh(store.journal()).isPresent());
        assertEquals(Optional.of("driver-3"), reader.job());
        assertEquals(List.of("driver-1", "driver-2"), reader.earlierJobs());
    }

    @Test
    void aViewerSeesEachEntryOnceThroughBatchesAndRewrites() {
        ProgressWriter<RunId> writer = unsaved();
        var viewer = new ProgressReader<>(RUN.id(), Texts::new);
        var expected = new ArrayList<String>();
        for (int count : List.of(1, 5, 0, 7, 1)) {
            for (int i = 0; i < count; i++) {
                expected.add(expected.size() + "x".repeat(400_000));
                source.add(new RunId(expected.getLast()));
            }
            assertTrue(writer.write(Optional.empty()));
            assertEquals(expected, viewer.refresh(store.journal()).orElseThrow().summary());
        }
        assertEquals(
                2,
                ProgressHeader.find(store.journal(), RUN.id())
                        .orElseThrow()
                        .edition()
                        .rewrites());
        assertTrue(writer.write(Optional.of(new End(State.FAILED, "no trial has succeeded"))));
        assertEquals(
                "no trial has succeeded",
                store.find(RUN.id()).orElseThrow().summary().note());
    }

    @Test
    void aResumedRunContinuesItsLogAndTheEarlierWriterStops() {
        setState(State.RUNNING);
        ProgressWriter<RunId> first = saved();
        assertTrue(write(first, "one"));
        assertTrue(write(saved(), "two"));
        assertFalse(write(first, "late"));
        assertEquals(List.of("one", "two"), shown(RUN.id()));
    }

    @Test
    void aDeletedRunGetsNoLogAgain() {
        ProgressWriter<RunId> writer = unsaved();
        assertTrue(write(writer, "one"));
        store.delete(store.find(RUN.id()).orElseThrow());
        assertFalse(write(writer, "two"));
        assertFalse(write(saved(), "three"));
        assertEquals(List.of(), shown(RUN.id()));
        assertEquals(List.of(), store.list());
    }

    @Test
    void runsOfOneNameThatStartInTheSameSecondKeepSeparateLogs() {
        for (String text : List.of("one", "two", "three")) assertTrue(write(unsaved(), text));
        assertEquals(
                Set.of(List.of("one"), List.of("two"), List.of("three")),
                store.list().stream().map(run -> shown(run.summary().id())).collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @CsvSource({"CANCELLING,1,true", "CANCELLED,1,false", "FAILED,0,false"})
    void anUnsavedRunHearsOfACancelAndNeverEndsTwice(State setByOthers, int expectedCancels, boolean writesItsEnd) {
        ProgressWriter<RunId> writer = unsaved();
        assertTrue(write(writer, "one"));
        setState(setByOthers);
        assertEquals(writesItsEnd, writer.write(Optional.of(new End(State.CANCELLED, ""))));
        assertEquals(expectedCancels, cancels.get());
        assertEquals(1, new RunFeed(store.journal()).ends(RUN.id()).size());
    }

    @Test
    void oldUnsavedRunsAreDeletedAndNewerOnesStay() {
        long now = System.currentTimeMillis();
        var ids = new ArrayList<String>();
        for (int days : List.of(31, 29, 0)) {
            ProgressWriter<RunId> writer = unsaved();
            assertTrue(writer.write(Optional.of(new End(State.SUCCEEDED, ""))));
            var header = new ProgressHeader(
                    new ProgressHeader.Edition(1, 1),
                    true,
                    now - Duration.ofDays(days).toMillis(),
                    source.headline(),
                    Optional.empty());
            store.journal()
                    .commit(RecordJournal.setHeader(new Transaction(), Streams.PROGRESS.of(writer.id()), header));
            ids.add(writer.id());
        }
        UnsavedRuns.deleteOld(store, now);
        assertEquals(
                List.of(false, true, true),
                ids.stream().map(id -> store.find(id).isPresent()).toList());
    }
}

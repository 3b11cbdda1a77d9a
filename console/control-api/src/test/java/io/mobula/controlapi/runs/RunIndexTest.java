package io.mobula.controlapi.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunIndexTest {
    @TempDir
    private Path folder;

    private static RunSummary run(int number, State state) {
        return new RunSummary(new RunSummary.Identity("job", number, "", number), "p", state, 0, "");
    }

    private static List<RunSummary> listed(RunIndex index) {
        return index.current().stream().map(RunIndex.Row::summary).toList();
    }

    @Test
    void theIndexFollowsStartsChangesAndDeletions() {
        try (var journal = FolderJournal.open(folder)) {
            var store = new RunStore(RecordJournal.ofPrivate(journal));
            var index = new RunIndex(store.journal(), RunIndex.MOST_RUNS);
            var random = new Random(1);
            for (int round = 0; round < 8; round++) {
                var change = new Transaction();
                // Some rounds change more streams than one answer of the journal holds.
                for (int left = round % 3 == 0 ? 4_000 : 5; left > 0; left--) {
                    RunSummary run = run(random.nextInt(6_000), random.nextBoolean() ? State.RUNNING : State.FAILED);
                    if (random.nextInt(4) == 0) change.delete(Streams.RUN.of(run.id()));
                    else RunStore.setSummary(change, run);
                }
                store.journal().commit(change);
                List<RunSummary> stored = store.list().stream()
                        .map(RunStore.Stored::summary)
                        .sorted(Comparator.comparingLong(run -> -run.identity().number()))
                        .toList();
                assertEquals(stored, listed(index));
            }
            List<RunIndex.Row> before = index.current();
            store.journal().commit(new Transaction().append("events/job-1", new byte[1]));
            assertSame(before, index.current());
        }
    }

    @Test
    void aboveItsLimitTheIndexListsTheNewestRuns() {
        try (var journal = FolderJournal.open(folder)) {
            var store = new RunStore(RecordJournal.ofPrivate(journal));
            var index = new RunIndex(store.journal(), 2);
            var change = new Transaction();
            for (int number = 8; number <= 11; number++) RunStore.setSummary(change, run(number, State.FAILED));
            store.journal().commit(change);
            assertEquals(List.of(run(11, State.FAILED), run(10, State.FAILED)), listed(index));
            store.journal().commit(new Transaction().delete("run/job-8").delete("run/job-11"));
            assertEquals(List.of(run(10, State.FAILED)), listed(index));
        }
    }
}

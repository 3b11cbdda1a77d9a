package io.mobula.controlapi.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Times are in hours. */
class EndIndexTest {
    private static final long HOUR = 3_600_000;

    private FolderJournal journal;
    private RunStore store;
    private EndIndex follower;

    @BeforeEach
    void open(@TempDir Path folder) {
        journal = FolderJournal.open(folder);
        store = new RunStore(RecordJournal.ofPrivate(journal));
        follower = index(0);
    }

    @AfterEach
    void close() {
        journal.close();
    }

    private EndIndex index(long countsFrom) {
        return new EndIndex(store.journal(), countsFrom * HOUR, _ -> false);
    }

    private void end(int number, long scheduled, State state, long ended) {
        var run =
                new RunSummary(new RunSummary.Identity("job", number, "", ended * HOUR), "p", state, ended * HOUR, "");
        var change = new Transaction();
        RunStore.setSummary(change, run);
        var start = new RunCommand.Start(Value.NOTHING, scheduled * HOUR, "", Optional.empty(), Value.NOTHING);
        RunStore.appendCommands(change, run.id(), List.of(start));
        store.journal().commit(change);
    }

    private void delete(int number) {
        store.delete(store.find("job-" + number).orElseThrow());
    }

    /** A server that has followed the feed and one that has just started must agree. */
    private void assertLast(long success, long failure) {
        for (EndIndex index : List.of(follower, index(0))) {
            WorkflowEnds ends = index.current().get("job");
            assertEquals(List.of(success, failure), List.of(ends.successMillis() / HOUR, ends.failureMillis() / HOUR));
        }
    }

    @Test
    void eachEndSinceTheServersStartIsCountedOnce() {
        end(1, 1, State.FAILED, 1);
        end(1, 1, State.FAILED, 3);
        EndIndex index = index(2);
        assertEquals(Map.of(State.FAILED, 1L), index.current().get("job").counts());
        end(1, 1, State.SUCCEEDED, 4);
        delete(1);
        assertEquals(
                Map.of(State.SUCCEEDED, 1L, State.FAILED, 1L),
                index.current().get("job").counts());
    }

    @Test
    void aSuccessForAnEarlierDayDoesNotHideAFailure() {
        end(1, 100, State.SUCCEEDED, 101);
        end(2, 123, State.FAILED, 124);
        assertLast(101, 124);
        end(3, 4, State.SUCCEEDED, 125);
        end(4, 100, State.SUCCEEDED, 126);
        assertLast(101, 124);
        end(5, 130, State.FAILED, 130);
        end(2, 123, State.SUCCEEDED, 170);
        assertLast(170, 130);
        new RunFeed(store.journal()).trim(1);
        assertEquals(170 * HOUR, index(0).current().get("job").successMillis());
    }

    @Test
    void aSuccessForAnEarlierDayDoesNotHideThatNothingRuns() {
        end(1, 100, State.SUCCEEDED, 101);
        end(2, 4, State.SUCCEEDED, 200);
        end(3, 4, State.CANCELLED, 201);
        assertLast(101, 0);
        new RunFeed(store.journal()).trim(1);
        assertLast(101, 0);
    }

    @Test
    void aRunForTheFutureOutdatesNoOther() {
        end(1, 9_000, State.SUCCEEDED, 100);
        end(2, 101, State.SUCCEEDED, 150);
        assertLast(150, 0);
    }

    @Test
    void theLastSuccessOutlivesItsRunItsEntryInTheFeedAndTheServer() {
        for (int number = 1; number <= 6; number++) {
            end(number, number, number <= 2 ? State.SUCCEEDED : State.FAILED, number);
            delete(number);
        }
        new RunFeed(store.journal()).trim(2);
        assertLast(2, 6);
    }
}

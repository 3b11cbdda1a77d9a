package io.mobula.run.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.log.Counter;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordJournalTest {
    private static final String NUMBER = "number/job";

    private FolderJournal bytes;
    private RecordJournal journal;

    @BeforeEach
    void open(@TempDir Path folder) {
        bytes = FolderJournal.open(folder);
        journal = RecordJournal.ofPrivate(bytes);
    }

    @AfterEach
    void close() {
        bytes.close();
    }

    @Test
    void anUpdateBeginsAgainIfAnotherWriterWasFaster() {
        var seen = new ArrayList<Optional<Counter>>();
        journal.update(NUMBER, Counter.class, old -> {
            seen.add(old);
            if (seen.size() == 1) set(NUMBER, new Counter(40));
            return Optional.of(new Counter(old.map(Counter::last).orElse(0L) + 2));
        });
        assertEquals(List.of(Optional.empty(), Optional.of(new Counter(40))), seen);
        assertEquals(
                Optional.of(new Counter(42)),
                journal.header(NUMBER, Counter.class).value());
    }

    @Test
    void anUpdateWritesNothingForAnEqualValueAndDeletesForNone() {
        set(NUMBER, new Counter(1));
        long version = journal.version(NUMBER);
        journal.update(NUMBER, Counter.class, _ -> Optional.of(new Counter(1)));
        assertEquals(version, journal.version(NUMBER));
        journal.update(NUMBER, Counter.class, _ -> Optional.empty());
        assertFalse(journal.header(NUMBER, Counter.class).exists());
    }

    @Test
    void aChangeThroughAnOutdatedHeaderIsRefused() {
        Header<Counter> absent = journal.header(NUMBER, Counter.class);
        set(NUMBER, new Counter(1));
        assertTrue(journal.commit(absent.replace(new Transaction(), new Counter(2)))
                .isEmpty());
        assertTrue(journal.commit(absent.delete(new Transaction())).isEmpty());
        assertEquals(1, Counter.last(journal.header(NUMBER, Counter.class)));
    }

    @Test
    void runsWithEqualDefinitionsShareOneObject() {
        var code = new RunCommand.Define("Main", Value.NOTHING, Value.NOTHING, Value.NOTHING);
        var change = new Transaction();
        for (String run : List.of("job-1", "job-2")) RunStore.appendCommands(change, run, List.of(code));
        journal.commit(change);
        var runs = new RunStore(journal);
        assertEquals(List.of(code), runs.commands("job-1", 0));
        assertSame(
                runs.commands("job-1", 0).getFirst(), runs.commands("job-2", 0).getFirst());
    }

    private void set(String stream, Object record) {
        journal.commit(RecordJournal.setHeader(new Transaction(), stream, record));
    }
}

package io.mobula.run.record;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.journal.RecordView;
import io.mobula.journal.ViewedJournal;
import io.mobula.run.earlier.EarlierBytes;
import io.mobula.run.log.Counter;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunId;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Value;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordJournalTest {
    private static final String NUMBER = "number/job";

    /** {@link Counter} as a later release might have it. */
    @StoredRecord(7)
    record GrownCounter(@Field(1) long last, @Field(2) String note) {}

    private FolderJournal bytes;
    private RecordJournal journal;
    private IntSupplier protocol = () -> EarlierRecords.SCHEMAS_SINCE_PROTOCOL;

    @BeforeEach
    void open(@TempDir Path folder) {
        bytes = FolderJournal.open(folder);
        journal = journalOfNewProcess();
    }

    private RecordJournal journalOfNewProcess() {
        return RecordJournal.of((RunStorage) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RunStorage.class},
                (_, method, arguments) ->
                        method.getName().equals("journal") ? bytes : (Integer) arguments[0] <= protocol.getAsInt()));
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
    void schemasAreWrittenOnlyOnceTheClusterHasTheirProtocol() {
        protocol = () -> EarlierRecords.SCHEMAS_SINCE_PROTOCOL - 1;
        set(NUMBER, new Counter(300));
        journal.commit(RecordJournal.append(new Transaction(), "inbox/p", new RunId("a-1")));
        assertArrayEquals(
                EarlierBytes.of("01 ac02"), bytes.find(NUMBER).orElseThrow().header());

        protocol = () -> EarlierRecords.SCHEMAS_SINCE_PROTOCOL;
        journal = journalOfNewProcess();
        journal.commit(RecordJournal.append(new Transaction(), "inbox/p", new RunId("a-2")));
        List<byte[]> stored = bytes.read("inbox/p", 0);
        assertArrayEquals(EarlierBytes.of("612d31"), stored.getFirst());
        assertArrayEquals(EarlierBytes.of("02 06 0a03612d32"), stored.getLast());
        assertEquals(List.of(new RunId("a-1"), new RunId("a-2")), journal.records("inbox/p", 0, RunId.class));
    }

    @Test
    void aWriteSucceedsWhileNobodyCanTellTheProtocol() {
        protocol = () -> {
            throw new CompletionException(new IllegalStateException("the control log has no leader"));
        };
        set(NUMBER, new Counter(300));
        assertArrayEquals(
                EarlierBytes.of("01 ac02"), bytes.find(NUMBER).orElseThrow().header());
    }

    @Test
    void aSavedRecordGetsTheEarlierFormatOnlyIfThatHoldsAllOfIt() {
        var cluster = (RunStorage) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RunStorage.class}, (_, _, _) -> false);
        assertArrayEquals(EarlierBytes.of("01 ac02"), RecordCodec.bytesToSave(new Counter(300), cluster));
        assertArrayEquals(EarlierBytes.of("01 ac02"), RecordCodec.bytesToSave(new GrownCounter(300, ""), cluster));
        var grown = new GrownCounter(300, "new");
        assertArrayEquals(RecordCodec.bytes(grown), RecordCodec.bytesToSave(grown, cluster));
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

    @Test
    void theStreamsOfTheControlApiAreTranslated() {
        Journal earlier = new ViewedJournal(bytes, RecordView.ofEarlierRelease());
        for (String stream : List.of("~/history/1", "ray/packages/a", "~sales:ray/packages/a")) {
            set(stream, new Counter(1));
            assertArrayEquals(
                    EarlierBytes.of("01 01"), earlier.find(stream).orElseThrow().header());
        }
    }

    /** The records fill their pages only with the bytes that the translation removes. */
    @Test
    void anEarlierProgramReadsAllRecordsAndHeadersOfPagesThatHaveShrunk() {
        List<String> ids =
                IntStream.range(0, 2_500).mapToObj(n -> "%0600d".formatted(n)).toList();
        var records = new Transaction();
        var headers = new Transaction();
        for (String id : ids) {
            RecordJournal.append(records, "~sales:inbox/p", new RunId(id));
            RecordJournal.setHeader(headers, "key/job/" + id.substring(590), new RunId(id));
        }
        journal.commit(records);
        journal.commit(headers);

        Journal earlier = new ViewedJournal(bytes, RecordView.ofEarlierRelease());
        var read = new ArrayList<String>();
        RecordJournal.ofPrivate(earlier).readBytes("~sales:inbox/p", 0, record -> read.add(text(record)));
        assertEquals(ids, read);
        assertEquals(
                ids,
                earlier.listAll("key/").stream()
                        .map(stream -> text(stream.header()))
                        .toList());
        assertEquals(
                ids.getFirst(),
                text(earlier.changes("key/", "", 0).changed().getFirst().header()));
    }

    @Test
    void theStreamsOfTheRuntimeAreNotTranslated() {
        Journal earlier = new ViewedJournal(bytes, RecordView.ofEarlierRelease());
        for (String stream : List.of("secret/key", "~/project/sales", "~sales:secret/key")) {
            set(stream, new Counter(1));
            assertArrayEquals(
                    RecordCodec.bytes(new Counter(1)),
                    earlier.find(stream).orElseThrow().header());
        }
    }

    private void set(String stream, Object record) {
        journal.commit(RecordJournal.setHeader(new Transaction(), stream, record));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}

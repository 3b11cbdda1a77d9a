package io.mobula.journal;

import static io.mobula.journal.JournalContract.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.StartException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The format of the files, and what becomes of damaged ones. */
class SegmentStoreTest {
    private static final String GOLDEN_SEGMENT = "4d6f62756c614a6c0000000200000000000000007bbcd5c3"
            + "0000005eeb11c9fc"
            + "010000000161000000000000000102000000016803000000002b464c590000000172"
            + "0100000001620000000000000001040000000266660000000000000007"
            + "0100000001620000000000000000050000000000000002"
            + "00000008e3006ec3";
    private static final String GOLDEN_HEAD = "00000001000000020000002892bd893f";

    @TempDir
    Path folder;

    static SegmentStore open(Path folder, int segmentBytes) throws IOException {
        var store = SegmentStore.open(folder, segmentBytes, SegmentStore.Forcing.SEALED_SEGMENTS);
        try {
            store.recover();
            return store;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private void append(int segmentBytes, String... records) throws IOException {
        try (var store = open(folder, segmentBytes)) {
            for (String record : records) store.commit(List.of(new Transaction().append("a", bytes(record))));
        }
    }

    private List<String> records() throws IOException {
        try (var store = open(folder, 1_000)) {
            return store.read("a", 0).stream().map(JournalContract::text).toList();
        }
    }

    private void assertDamaged(Path file) {
        var failure = assertThrows(ObjectLostException.class, this::records);
        assertEquals(ErrorCode.JOURNAL_DAMAGED, failure.code());
        assertTrue(
                failure.detail().contains(file.toString()) && failure.detail().contains("backup"), failure.detail());
    }

    private static byte[] flipped(byte[] bytes, int at) {
        byte[] copy = bytes.clone();
        copy[at] ^= (byte) (1 << (at % 8));
        return copy;
    }

    @Test
    void theFormatStaysTheSame() throws IOException {
        try (var store = open(folder, 30)) {
            store.commit(List.of(
                    new Transaction()
                            .setHeader("a", bytes("h"))
                            .append("a", bytes("r"))
                            .keep("b", List.of(new SavedValue.File("ff", 7))),
                    new Transaction().delete("b")));
            store.commit(List.of(new Transaction()));
        }
        assertEquals(GOLDEN_SEGMENT, HexFormat.of().formatHex(Files.readAllBytes(Segment.path(folder, 1))));
        assertEquals(GOLDEN_HEAD, HexFormat.of().formatHex(Files.readAllBytes(folder.resolve(HeadFile.NAME))));
    }

    @Test
    void everyChangedByteEveryCutAndEveryMissingSegmentIsReported() throws IOException {
        append(30, "one", "two", "three");
        for (int number = 1; number <= 3; number++) {
            Path file = Segment.path(folder, number);
            byte[] whole = Files.readAllBytes(file);
            for (int at = 0; at < whole.length; at++) {
                assertDamaged(Files.write(file, flipped(whole, at)));
                assertDamaged(Files.write(file, Arrays.copyOf(whole, at)));
            }
            Files.delete(file);
            assertDamaged(file);
            Files.write(file, whole);
        }
        assertEquals(List.of("one", "two", "three"), records());
    }

    @Test
    void aTornLastWriteIsDropped() throws IOException {
        append(1_000, "one");
        Path file = Segment.path(folder, 1);
        byte[] head = Files.readAllBytes(folder.resolve(HeadFile.NAME));
        int acknowledged = (int) Files.size(file);
        append(1_000, "a torn record");
        byte[] whole = Files.readAllBytes(file);

        for (int length = acknowledged; length < whole.length; length++) {
            Files.write(folder.resolve(HeadFile.NAME), head);
            Files.write(file, Arrays.copyOf(whole, length));
            append(1_000, "two");
            assertEquals(List.of("one", "two"), records());
        }
    }

    @Test
    void aLostHeadLosesNothingAndHidesNoDamageBeforeTheLastFrame() throws IOException {
        append(100, "one", "two", "three", "four");
        Files.delete(folder.resolve(HeadFile.NAME));
        assertEquals(List.of("one", "two", "three", "four"), records());

        Files.delete(folder.resolve(HeadFile.NAME));
        Path file = Segment.path(folder, 2);
        assertDamaged(Files.write(file, flipped(Files.readAllBytes(file), 40)));
    }

    @Test
    void aRecordThatChangesWhileTheJournalIsOpenIsReported() throws IOException {
        append(1_000, "one");
        try (var store = open(folder, 1_000)) {
            byte[] whole = Files.readAllBytes(Segment.path(folder, 1));
            Files.write(Segment.path(folder, 1), flipped(whole, whole.length - Long.BYTES - 1));
            assertThrows(ObjectLostException.class, () -> store.read("a", 0));
        }
    }

    @Test
    void aNewerFormatIsNotCalledDamaged() throws IOException {
        append(1_000);
        byte[] header = Files.readAllBytes(Segment.path(folder, 1));
        ByteBuffer.wrap(header).putInt(8, 3).putInt(20, Encoder.checksum(1, Arrays.copyOf(header, 20)));
        Files.write(Segment.path(folder, 1), header);

        assertTrue(assertThrows(StartException.class, this::records).detail().contains("newer release"));
    }

    @Test
    void aCommitOfAnotherProcessWakesOnlyTheWatchersOfItsStreams() throws IOException {
        try (var store = open(folder, 1_000)) {
            var changed = store.changed("a", Journal.ABSENT);
            var unchanged = store.changed("b", Journal.ABSENT);
            append(1_000, "one");
            store.catchUp();
            store.wakeWatchers();
            assertTrue(changed.isDone());
            assertFalse(unchanged.isDone());
        }
    }
}

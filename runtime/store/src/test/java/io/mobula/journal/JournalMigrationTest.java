package io.mobula.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A migrated journal must equal one that got the same transactions in today's format. */
class JournalMigrationTest {
    private static final SpaceRule RULE = new SpaceRule(400, 0);
    private static final int TRANSACTIONS = 150;

    /** The same transactions in both formats. */
    private record History(List<Transaction> old, List<Transaction> today) {
        static History of(Random random) {
            var history = new History(new ArrayList<>(), new ArrayList<>());
            for (int i = 0; i < TRANSACTIONS; i++) history.addOne(random);
            return history;
        }

        private void addOne(Random random) {
            String project = random.nextBoolean() ? "" : "~sales:";
            String name = "/" + random.nextInt(4);
            String number = "%02x".formatted(0x30 + random.nextInt(10));
            switch (random.nextInt(8)) {
                case 0 -> header(project + "number" + name, "01" + number, "030708" + number);
                case 1 -> header(project + "number" + name, "020708" + number, "030708" + number);
                case 2 -> header(project + "secret" + name, "020708" + number, "020708" + number);
                case 3 -> header(project + "pool" + name, "01ff", "01ff"); // damaged
                case 4 ->
                    both(new Transaction().keep(project + "inbox" + name, List.of(new SavedValue.File(number, 7))));
                case 5 -> both(new Transaction().delete(project + "inbox" + name));
                default -> {
                    old.add(new Transaction().append(project + "inbox" + name, bytes("61" + number)));
                    today.add(new Transaction().append(project + "inbox" + name, bytes("03060a0261" + number)));
                }
            }
        }

        private void header(String stream, String before, String after) {
            old.add(new Transaction().setHeader(stream, bytes(before)));
            today.add(new Transaction().setHeader(stream, bytes(after)));
        }

        private void both(Transaction change) {
            old.add(change);
            today.add(change);
        }
    }

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void aMigrationThatIsKilledAgainAndAgainLosesNothing(long seed) throws IOException {
        var random = new Random(seed);
        History history = History.of(random);
        Path folder = markOld(write("journal", history.old));
        List<String> before = contents(folder);
        for (int kills = random.nextInt(30); kills > 0; kills--) migrateUntilKilled(folder, random);

        FolderJournal.open(folder, RULE).close();

        assertFalse(JournalMigration.isNeeded(folder));
        assertEquals(contents(write("expected", history.today)), contents(folder));
        Path copy = JournalMigration.copyOf(folder);
        assertTrue(JournalMigration.isNeeded(copy));
        assertEquals(before, contents(copy));
    }

    /** Takes a few steps, and undoes the end of the last one: its deletion, its write of the head, or a part of its frame. */
    private static void migrateUntilKilled(Path folder, Random random) throws IOException {
        byte[] head;
        Path oldest;
        byte[] oldestBytes;
        Path active;
        long activeBytes;
        try (var store = SegmentStoreTest.open(folder, RULE.segmentBytes())) {
            if (store.active().isOld()) JournalMigration.keepCopy(folder, store);
            if (random.nextBoolean() && store.oldest().isOld()) JournalMigration.step(store, RULE);
            if (!store.oldest().isOld()) return;
            head = Files.readAllBytes(folder.resolve(HeadFile.NAME));
            oldest = Segment.path(folder, store.firstSegment());
            oldestBytes = Files.readAllBytes(oldest);
            active = Segment.path(folder, store.active().number());
            activeBytes = Files.size(active);
            JournalMigration.step(store, RULE);
        }
        if (!Files.exists(oldest)) Files.write(oldest, oldestBytes);
        if (random.nextBoolean()) return;
        Files.write(folder.resolve(HeadFile.NAME), head);
        if (random.nextBoolean()) return;
        Path newest = Segment.path(folder, Segment.numbersIn(folder).getLast());
        boolean isNewSegmentUsed = !newest.equals(active) && Files.size(newest) > Segment.HEADER_BYTES;
        Path torn = isNewSegmentUsed ? newest : active;
        byte[] whole = Files.readAllBytes(torn);
        int start = isNewSegmentUsed ? Segment.HEADER_BYTES : (int) activeBytes;
        Files.write(torn, Arrays.copyOf(whole, random.nextInt(start, whole.length + 1)));
    }

    @Test
    void theProcessThatMigratesSeesTheNewSizes() throws IOException {
        History history = History.of(new Random(7));
        try (var migrated = FolderJournal.open(markOld(write("journal", history.old)), RULE);
                var expected = FolderJournal.open(write("expected", history.today), RULE)) {
            assertEquals(
                    expected.listAll("").stream().map(Journal.Stream::sizeBytes).toList(),
                    migrated.listAll("").stream().map(Journal.Stream::sizeBytes).toList());
        }
    }

    @Test
    void aNewJournalGetsNoCopy() throws IOException {
        Path folder = write("journal", History.of(new Random(8)).today);
        FolderJournal.open(folder, RULE).close();
        assertFalse(Files.exists(JournalMigration.copyOf(folder)));
    }

    /** Replicas have their snapshots at different entries, and one may have none. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 70, TRANSACTIONS})
    void eachReplicaReachesTheSameStateFromItsOldSnapshotAndEntries(int inSnapshot) throws IOException {
        History history = History.of(new Random(9));
        Path snapshot = markOld(write("snapshot", history.old.subList(0, inSnapshot)));
        new ClientTable().save(snapshot);
        List<String> before = contents(snapshot);
        Path next = Files.createDirectory(temp.resolve("next"));
        try (var replica = JournalReplica.open(
                Files.createDirectory(temp.resolve("work")),
                Optional.of(snapshot).filter(_ -> inSnapshot > 0),
                RULE)) {
            for (int i = inSnapshot; i < TRANSACTIONS; i++) {
                byte[] entry =
                        new WriteBatch(new UUID(1, 2), i + 1, i, List.of(Optional.of(history.old.get(i)))).encode();
                entry[0] = 1;
                replica.apply(entry);
            }
            assertTrue(replica.hasReclaimedSinceSnapshot(), "it must ask for a new snapshot");
            replica.snapshot(next);
        }
        assertFalse(JournalMigration.isNeeded(next));
        assertEquals(contents(write("expected", history.today)), contents(next));
        assertArrayEquals(before.toArray(), contents(snapshot).toArray());
    }

    private Path write(String name, List<Transaction> transactions) throws IOException {
        Path folder = Files.createDirectory(temp.resolve(name));
        try (var store = SegmentStoreTest.open(folder, RULE.segmentBytes())) {
            for (Transaction change : transactions) store.commit(List.of(change));
        }
        return folder;
    }

    private static Path markOld(Path folder) throws IOException {
        for (int number : Segment.numbersIn(folder)) {
            byte[] file = Files.readAllBytes(Segment.path(folder, number));
            ByteBuffer.wrap(file).putInt(8, 1).putInt(20, Encoder.checksum(number, Arrays.copyOf(file, 20)));
            Files.write(Segment.path(folder, number), file);
        }
        return folder;
    }

    private static List<String> contents(Path folder) throws IOException {
        try (var store = SegmentStore.open(folder, RULE.segmentBytes(), SegmentStore.Forcing.SEALED_SEGMENTS)) {
            var lines = new ArrayList<>(List.of(store.lastTransaction() + " "
                    + store.keptFiles().stream()
                            .map(SavedValue.File::sha256)
                            .sorted()
                            .toList()));
            for (Journal.Stream stream : store.list("", "")) {
                lines.add("%s %d %d %s"
                        .formatted(
                                stream.name(),
                                stream.version(),
                                stream.sizeBytes(),
                                HexFormat.of().formatHex(stream.header())));
                store.read(stream.name(), 0)
                        .forEach(record -> lines.add(HexFormat.of().formatHex(record)));
            }
            return lines;
        }
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex);
    }
}

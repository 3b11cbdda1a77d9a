package io.mobula.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** JRN-15. Most of each journal is live, so that no rule about space reclaims anything. */
@Timeout(60)
class ErasureTest {
    private static final String PRIVATE = "a private note";
    private static final SpaceRule SMALL_SEGMENTS = new SpaceRule(1_000, 0);
    private static final long DAY = Erasure.INTERVAL.toMillis();

    @TempDir
    private Path folder;

    private static Transaction note() {
        return new Transaction().append("note", PRIVATE.getBytes(ISO_8859_1));
    }

    private static Transaction kept() {
        return new Transaction().append("kept", new byte[2_000]);
    }

    private boolean hasNote() throws IOException {
        for (int number : Segment.numbersIn(folder))
            if (Files.readString(Segment.path(folder, number), ISO_8859_1).contains(PRIVATE)) return true;
        return false;
    }

    @Test
    void aFolderErasesADayAfterItsCreation() throws Exception {
        try (var journal = FolderJournal.open(folder, SMALL_SEGMENTS)) {
            journal.write(kept()).get();
            journal.write(note()).get();
            journal.write(new Transaction().delete("note")).get();
        }
        assertTrue(hasNote());
        int last = Segment.numbersIn(folder).getLast();

        Files.setLastModifiedTime(folder.resolve("writer.lock"), FileTime.fromMillis(System.currentTimeMillis() - DAY));
        try (var journal = FolderJournal.open(folder, SMALL_SEGMENTS)) {
            while (Files.exists(Segment.path(folder, last))) Thread.sleep(10);
            assertEquals(2_000, journal.read("kept", 0).getFirst().length);
        }
        assertFalse(hasNote());
    }

    @Test
    void aMarkIsDueOnceADayIfTheJournalHasChanged() throws IOException {
        try (var replica = JournalReplica.open(folder, Optional.empty())) {
            assertFalse(isDue(replica, 9 * DAY), "it is empty");
            replica.amend(kept());
            assertFalse(isDue(replica, 5 * DAY - 1));
            replica.apply(replica.entryIfDue(new Erasure(5 * DAY, 7), 5 * DAY).orElseThrow());
            assertEquals(Optional.of(new Erasure(5 * DAY, 7)), replica.lastErasure());
            assertFalse(isDue(replica, 9 * DAY), "it is unchanged");
            replica.amend(kept());
            assertFalse(isDue(replica, 6 * DAY - 1));
            assertTrue(isDue(replica, 6 * DAY));
            assertTrue(isDue(replica, 3 * DAY), "the clock was corrected");
        }
    }

    private static boolean isDue(JournalReplica replica, long millis) {
        return replica.entryIfDue(new Erasure(millis, 0), 5 * DAY).isPresent();
    }

    @Test
    void aReplicaErasesAFewSegmentsForEachSnapshot(@TempDir Path snapshots) throws IOException {
        try (var replica = JournalReplica.open(folder, Optional.empty(), SMALL_SEGMENTS)) {
            for (int i = 0; i < 10; i++) replica.amend(kept());
            replica.amend(note());
            replica.amend(new Transaction().delete("note"));
            replica.amend(new Erasure(0, 0).transaction());
            int taken = 0;
            for (; hasNote(); taken++) {
                boolean goesOn = true;
                while (goesOn) goesOn = replica.reclaim();
                replica.snapshot(Files.createDirectory(snapshots.resolve("number-" + taken)));
            }
            assertEquals(3, taken);
            assertFalse(replica.reclaim());
            assertEquals(10, replica.store().read("kept", 0).size());
        }
    }
}

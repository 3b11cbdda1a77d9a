package io.mobula.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalReplicaCompactionTest {
    @Test
    void aSmallJournalShrinksToItsLiveItemsAndKeepsTheirVersions(
            @TempDir Path working, @TempDir Path snapshot, @TempDir Path again) throws IOException {
        try (var replica = JournalReplica.open(working, Optional.empty())) {
            replica.amend(new Transaction().append("kept", new byte[] {7}));
            replica.amend(new Transaction().append("old", new byte[500_000]));
            replica.amend(new Transaction().delete("old"));
            assertFalse(replica.hasReclaimedSinceSnapshot());
            replica.compactIfSmall();
            assertTrue(replica.hasReclaimedSinceSnapshot());
            replica.snapshot(snapshot);
            assertFalse(replica.hasReclaimedSinceSnapshot());
        }
        try (var files = Files.list(snapshot);
                var replica = JournalReplica.open(again, Optional.of(snapshot))) {
            assertTrue(files.mapToLong(file -> file.toFile().length()).sum() < 10_000);
            assertArrayEquals(new byte[] {7}, replica.store().read("kept", 0).getFirst());
            assertEquals(1, replica.store().find("kept").orElseThrow().version());
            assertEquals(3, replica.store().lastTransaction());
        }
    }
}

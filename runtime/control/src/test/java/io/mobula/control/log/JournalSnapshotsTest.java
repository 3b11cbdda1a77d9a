package io.mobula.control.log;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalSnapshotsTest {
    @TempDir
    private Path folder;

    private long nowNanos;

    private Path add(JournalSnapshots snapshots, int index) throws IOException {
        Path snapshot = Files.createDirectories(folder.resolve("term-1-index-" + index));
        Files.writeString(snapshot.resolve("segment"), "entries");
        var _ = snapshots.load();
        snapshots.deleteOld();
        return snapshot;
    }

    @Test
    void aReplacedSnapshotIsDeletedSoonAlthoughNewOnesKeepComing() throws IOException {
        var snapshots = new JournalSnapshots(folder, () -> nowNanos);
        Path replaced = add(snapshots, 1);
        for (int index = 2; index < 5; index++) {
            Path latest = add(snapshots, index);
            assertTrue(Files.exists(replaced));

            nowNanos += Duration.ofSeconds(10).toNanos();
            snapshots.deleteOld();
            assertFalse(Files.exists(replaced));
            replaced = latest;
        }
    }

    @Test
    void aSnapshotStaysForAsLongAsItIsBeingSent() throws IOException {
        var snapshots = new JournalSnapshots(folder, () -> nowNanos);
        Path first = add(snapshots, 1);
        SnapshotInfo sent = Objects.requireNonNull(snapshots.getLatestSnapshot());
        Path second = add(snapshots, 2);

        for (int minute = 3; minute < 20; minute++) {
            assertTrue(Files.exists(sent.getFiles().getFirst().getPath()));
            nowNanos += Duration.ofMinutes(1).toNanos();
            add(snapshots, minute);
        }
        assertFalse(Files.exists(second));

        nowNanos += Duration.ofMinutes(5).toNanos();
        snapshots.deleteOld();
        assertFalse(Files.exists(first));
    }
}

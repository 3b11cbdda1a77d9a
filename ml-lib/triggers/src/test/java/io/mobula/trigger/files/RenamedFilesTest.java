package io.mobula.trigger.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@EnabledOnOs(OS.LINUX)
class RenamedFilesTest {
    @Test
    void onlyARenamedFileArrivesAndItEqualsTheListedOne(@TempDir Path inbox, @TempDir Path outside) throws Exception {
        var filter = new FileFilter("*.csv");
        Path inner = Files.createDirectory(inbox.resolve("inner"));
        var renamed = new RenamedFiles(inbox.toString(), filter);
        renamed.register(
                FolderListing.of(inbox.toString(), filter, OptionalLong.empty()).folders());
        try (OutputStream half = Files.newOutputStream(inbox.resolve("half.csv"))) {
            half.write(1);
            Files.createFile(inbox.resolve("empty.csv"));
            Files.createLink(inbox.resolve("link.csv"), Files.writeString(outside.resolve("linked"), "a"));
            Files.move(Files.writeString(outside.resolve("other"), "a"), inbox.resolve("other.txt"));
            for (Path source : List.of(inner.resolve(".part"), outside.resolve("part"))) {
                Path whole = Files.move(
                        Files.writeString(source, "a,b"), inner.resolve("whole.csv"), StandardCopyOption.ATOMIC_MOVE);
                renamed.arrival().get();
                List<ListedFile> listed = FolderListing.of(inbox.toString(), filter, OptionalLong.empty())
                        .files();
                assertEquals(
                        listed.stream()
                                .filter(file -> file.address().equals(whole.toString()))
                                .toList(),
                        renamed.take());
            }
        }
    }

    @Test
    void aFileThatIsStillOpenForWritingIsLeftToTheListings(@TempDir Path inbox) throws IOException {
        var renamed = new RenamedFiles(inbox.toString(), new FileFilter("*"));
        try (OutputStream half = Files.newOutputStream(inbox.resolve(".part"))) {
            half.write(1);
            renamed.appeared(Files.move(inbox.resolve(".part"), inbox.resolve("half")), 0);
            assertTrue(renamed.settle(RenamedFiles.QUIET_NANOS));
        }
        assertEquals(List.of(), renamed.take());
    }

    @Test
    void aFileThatGrowsOrWhoseEventsAreLostIsLeftToTheListings(@TempDir Path inbox) throws IOException {
        var renamed = new RenamedFiles(inbox.toString(), new FileFilter("*"));
        renamed.appeared(Files.writeString(inbox.resolve("lost"), "a"), 0);
        renamed.eventsWereLost();
        renamed.appeared(Files.writeString(inbox.resolve("grows"), "a"), 0);
        assertFalse(renamed.settle(RenamedFiles.QUIET_NANOS - 1));
        Files.writeString(inbox.resolve("grows"), "ab");
        assertTrue(renamed.settle(RenamedFiles.QUIET_NANOS));
        assertEquals(List.of(), renamed.take());
    }
}

package io.mobula.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DiskTest extends FileSystemContract {
    @TempDir
    Path root;

    @Override
    protected FileSystem files() {
        return Disk.USUAL;
    }

    @Override
    protected Location folder() {
        return Location.of(root.resolve("folder"));
    }

    @Test
    void onlyAStrictListingFailsForABrokenLinkThatItWasAskedFor() throws IOException {
        Location file = write("a.csv", "x");
        Files.createSymbolicLink(folder().resolve("b.txt").path(), root.resolve("missing"));
        List<FileEntry> usual = Disk.USUAL.list(folder());
        assertEquals(List.of(file), usual.stream().map(FileEntry::location).toList());
        assertEquals(usual, Disk.STRICT.list(folder(), 1, path -> path.endsWith(".csv")));
        assertThrows(IOException.class, () -> Disk.STRICT.list(folder()));
    }

    @Test
    void onlyTheUserCanReadAPrivateFile() throws IOException {
        Location file = folder().resolve("backup");
        Disk.PRIVATE.write(file, out -> out.write(1));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())));
    }

    @Test
    void theVersionKeepsTheFormThatStoredHashesCover() throws IOException {
        Location file = write("file", "abc");
        Files.setLastModifiedTime(file.path(), FileTime.from(Instant.parse("2026-03-01T00:00:01.5Z")));
        assertEquals(
                "3 bytes of 2026-03-01T00:00:01.5Z",
                files().find(file).orElseThrow().version());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aListedFileCanBeOpenedAlthoughItsNameIsNoText() throws IOException {
        Files.writeString(Path.of(URI.create(root.toUri() + "caf%E9")), "x");
        assertEquals("x", text(files().open(files().list(Location.of(root)).getFirst(), 0)));
    }
}

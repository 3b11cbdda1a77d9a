package io.mobula.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The behaviour that disks and blob stores share. */
public abstract class FileSystemContract {
    protected abstract FileSystem files();

    /** A folder that does not exist when the test begins. */
    protected abstract Location folder();

    protected final Location write(String path, String text) throws IOException {
        files().write(folder().resolve(path), out -> out.write(text.getBytes(UTF_8)));
        return folder().resolve(path);
    }

    protected static String text(Optional<InputStream> file) throws IOException {
        try (InputStream in = file.orElseThrow()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private List<String> paths(List<FileEntry> listed) {
        return listed.stream().map(file -> file.location().relativeTo(folder())).toList();
    }

    @Test
    public void aMissingFileIsEmptyAndAMissingFolderHasNoFiles() throws IOException {
        Location missing = folder().resolve("missing");
        assertEquals(Optional.empty(), files().find(missing));
        assertEquals(Optional.empty(), files().open(missing));
        assertEquals(List.of(), files().list(folder()));
        files().delete(missing);
        assertThrows(IOException.class, () -> files().copy(missing, folder().resolve("copy")));
    }

    @Test
    public void aFileIsWrittenFoundReadAndDeleted() throws IOException {
        Location file = write("a/b.txt", "hello");
        FileEntry found = files().find(file).orElseThrow();
        assertEquals(file, found.location());
        assertEquals(5, found.sizeBytes());
        assertTrue(Duration.between(found.written(), Instant.now()).abs().toSeconds() < 60, found::toString);
        assertEquals(found.version(), files().list(file).getFirst().version());
        assertEquals("hello", text(files().open(file)));
        assertEquals(Optional.empty(), files().find(folder().resolve("a")), "a folder is no file");
        assertEquals(Optional.empty(), files().find(file.resolve("below")));

        files().delete(file);
        assertEquals(List.of(), files().list(folder()));
    }

    @Test
    public void anEmptyFileIsAFile() throws IOException {
        Location file = write("empty", "");
        assertEquals("", text(files().open(file)));
        assertEquals("", text(files().open(files().find(file).orElseThrow(), 0)));
    }

    @Test
    public void aListingHasTheFileOrTheFolderButNoSimilarNames() throws IOException {
        for (String path : List.of("in/b/c/d", "in/b/a", "in/b.txt", "in/.hidden", "in.txt", "invoices/x"))
            write(path, "x");
        Location in = folder().resolve("in");
        List<String> all = List.of("in/.hidden", "in/b.txt", "in/b/a", "in/b/c/d");
        assertEquals(all, paths(files().list(in)));
        assertEquals(all, paths(files().list(in.asFolder())));
        assertEquals(all.subList(0, 2), paths(files().list(in, 1, _ -> true)));
        assertEquals(all.subList(0, 2), paths(files().list(in.asFolder(), 1, _ -> true)));
        assertEquals(List.of("in/b/a"), paths(files().list(in, 2, path -> path.startsWith("b/"))));
        assertEquals(List.of("in.txt"), paths(files().list(folder().resolve("in.txt"), 1, _ -> false)));
        assertEquals(List.of(), files().list(folder().resolve("in.txt/")));
    }

    @Test
    public void namesKeepTheirSpecialCharacters() throws IOException {
        List<String> names = List.of("100%25", "[x]{y}*?", "a b+c", "q&a=<1>#~");
        for (String name : names) files().copy(write("from/" + name, name), folder().resolve("to/" + name));
        Location to = folder().resolve("to");
        assertEquals(
                names,
                files().list(to).stream().map(file -> file.location().name()).toList());
        for (String name : names) assertEquals(name, text(files().open(to.resolve(name))));
    }

    @Test
    public void aVersionIsReadFromAnyByteUntilItIsReplaced() throws IOException {
        Location file = write("file", "012345");
        FileEntry first = files().list(file).getFirst();
        assertEquals("012345", text(files().open(first, 0)));
        assertEquals("45", text(files().open(first, 4)));
        assertEquals("", text(files().open(first, 6)));

        write("file", "another text");
        assertEquals(Optional.empty(), files().open(first, 4));
        files().delete(file);
        assertEquals(Optional.empty(), files().open(first, 0));
    }

    @Test
    public void aWriteThatFailsKeepsTheOldFileAndItsOwnException() throws IOException {
        Location file = write("file", "old");
        var broken = new IOException("broken");
        for (int sizeBytes : List.of(10, 17 << 20))
            assertEquals(
                    broken,
                    assertThrows(
                            IOException.class,
                            () -> files().write(file, out -> {
                                out.write(new byte[sizeBytes]);
                                throw broken;
                            })));
        assertEquals("old", text(files().open(file)));
        assertEquals(List.of("file"), paths(files().list(folder())));
    }

    @Test
    public void aFileOfSeveralPartsComesBackUnchanged(@TempDir Path local) throws IOException {
        var bytes = new byte[(32 << 20) + 1];
        new SplittableRandom(1).nextBytes(bytes);
        Path source = Files.write(local.resolve("source"), bytes);
        Location file = folder().resolve("large");
        files().put(file, source);
        assertHas(bytes, file);
        files().delete(file);
        files().write(file, out -> Files.copy(source, out));
        assertHas(bytes, file);
    }

    private void assertHas(byte[] bytes, Location file) throws IOException {
        try (InputStream in = files().open(file).orElseThrow()) {
            assertTrue(Arrays.equals(bytes, in.readAllBytes()));
        }
    }
}

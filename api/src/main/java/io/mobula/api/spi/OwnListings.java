package io.mobula.api.spi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Counts how often Mobula's own processes list a {@linkplain ProgramFiles#withheld withheld} folder, or a folder directly
 * in it. Any further listing fails the work, and the kernel does not say who lists. Each count is the size of a file.
 *
 * @param copy a node's copy of a program's folder, or of a submitted project. Its name is always {@code files}
 */
public record OwnListings(Path copy) {
    /** Call it once before each listing of a folder that may lie in a copy. */
    public static void announce(Path folder) {
        Path whole = folder.toAbsolutePath().normalize();
        for (Path above = whole.getParent(); above != null; above = above.getParent())
            if (above.endsWith("files")) new OwnListings(above).add(whole);
    }

    private void add(Path folder) {
        if (!Files.exists(noteOf(folder)) && !Files.exists(noteOf(folder.resolveSibling("")))) return;
        try {
            Files.write(noteOf(folder), new byte[1], CREATE, APPEND);
        } catch (IOException ended) {
            // Nobody watches the copy any more.
        }
    }

    /** The folder with the counts. */
    public Path notes() {
        return copy.resolveSibling("listings");
    }

    private Path noteOf(Path folder) {
        return notes().resolve(UUID.nameUUIDFromBytes(folder.toString().getBytes(UTF_8))
                .toString());
    }

    /** Begins to count for this folder and those directly in it. */
    public void begin(Path folder) throws IOException {
        Files.createDirectories(notes());
        Files.write(noteOf(folder), new byte[0], CREATE, APPEND);
    }

    public long count(Path folder) {
        return noteOf(folder).toFile().length();
    }
}

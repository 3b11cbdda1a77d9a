package io.mobula.data.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Temporary folders. Each has the id of its process in its name, so that a later process can delete it. */
public final class Scratch {
    private static final String PREFIX = "mobula-table-";

    private Scratch() {}

    static Path create() throws IOException {
        return Files.createTempDirectory(PREFIX + ProcessHandle.current().pid() + "-");
    }

    /** Deletes a file, or a folder with its content. It follows no link. */
    public static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> children = Files.list(path)) {
                for (Path child : children.toList()) delete(child);
            }
        }
        Files.deleteIfExists(path);
    }

    /** Like {@link #delete}, for files that do no harm if they stay. */
    public static void tryToDelete(Path path) {
        try {
            delete(path);
        } catch (IOException | java.io.UncheckedIOException _) {
            // An error here would hide the result or the failure of the work itself.
        }
    }
}

package io.mobula.watch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The path of a file that does not exist yet, in a folder that only this user can read. Closing deletes both. */
record ScratchFile(Path path) implements AutoCloseable {
    static ScratchFile named(String name) throws IOException {
        return new ScratchFile(
                Files.createTempDirectory("mobula-").toAbsolutePath().resolve(name));
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(path);
        Files.deleteIfExists(path.getParent());
    }
}

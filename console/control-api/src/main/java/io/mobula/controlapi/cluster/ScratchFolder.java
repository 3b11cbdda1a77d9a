package io.mobula.controlapi.cluster;

import io.mobula.system.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A new temporary folder that only this user can read. Closing deletes it with its files. */
public record ScratchFolder(Path path) implements AutoCloseable {
    public static ScratchFolder create() throws IOException {
        return new ScratchFolder(Files.createTempDirectory("mobula-upload-"));
    }

    @Override
    public void close() throws IOException {
        FileTrees.delete(path);
    }
}

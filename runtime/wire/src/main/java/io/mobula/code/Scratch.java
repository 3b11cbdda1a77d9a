package io.mobula.code;

import io.mobula.reuse.JvmState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A folder for files that this JVM needs until it ends. They are deleted after all shutdown hooks have run, because an
 * application may still finish its work in one.
 */
public final class Scratch {
    private final Path folder;

    private Scratch(Path folder) {
        this.folder = folder;
    }

    public static Scratch folder() throws IOException {
        JvmState.changedForGood("temporary files wait for the end of the JVM");
        return new Scratch(deletedAtExit(Files.createTempDirectory("mobula-code-")));
    }

    /** The path for a new file in this folder. */
    public Path file(String name) {
        return deletedAtExit(folder.resolve(name));
    }

    private static Path deletedAtExit(Path path) {
        path.toFile().deleteOnExit();
        return path;
    }
}

package io.mobula.code;

import io.mobula.system.FileTrees;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates folders for files that this JVM needs until it ends. */
public final class Scratch {
    private Scratch() {}

    /** Creates an empty folder that is deleted when the JVM ends normally. */
    public static Path folder() throws IOException {
        Path folder = Files.createTempDirectory("mobula-code-");
        Runtime.getRuntime().addShutdownHook(Threads.platform("mobula-scratch").unstarted(() -> delete(folder)));
        return folder;
    }

    private static void delete(Path folder) {
        try {
            FileTrees.delete(folder);
        } catch (IOException left) {
            // The system clears its folder of temporary files itself.
        }
    }
}

package io.mobula.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Operations on a folder and everything in it. */
public final class FileTrees {
    private FileTrees() {}

    /** Gives a file that never changes a second name. Copies it where the file system has no hard links. */
    public static void linkOrCopy(Path existing, Path target) throws IOException {
        try {
            Files.createLink(target, existing);
        } catch (IOException | UnsupportedOperationException noHardLinks) {
            Files.copy(existing, target);
        }
    }

    /** Deletes a folder with its contents, if it exists. Does not follow symbolic links. */
    public static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) return;
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(file);
        }
    }
}

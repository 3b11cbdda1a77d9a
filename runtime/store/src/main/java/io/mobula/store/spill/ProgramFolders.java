package io.mobula.store.spill;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** The spill folders of programs. A program has no lasting name, so a folder whose lock is free belongs to a dead one. */
final class ProgramFolders {
    private static final String PREFIX = "program-";

    /** Process ids repeat between containers and machines that share a home folder. */
    private static final String OWN_PREFIX =
            PREFIX + Long.toHexString(ThreadLocalRandom.current().nextLong()) + "-";

    /** A younger folder without objects may be about to be locked. */
    private static final Duration MIN_EMPTY_AGE = Duration.ofMinutes(1);

    private static final AtomicInteger COUNT = new AtomicInteger();

    private ProgramFolders() {}

    /** A new folder, which is not created yet. */
    static SpillFolder next(Path parent) {
        return new SpillFolder(parent.resolve(OWN_PREFIX + COUNT.incrementAndGet()), Disk.REAL);
    }

    static synchronized void removeLeft(Path parent) {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path folder : folders) {
                // Closing a second channel of a lock file would end this process's own lock.
                if (!folder.getFileName().toString().startsWith(OWN_PREFIX)) removeIfUnlocked(folder);
            }
        } catch (IOException | DirectoryIteratorException noFolder) {
            // No program has spilled here yet.
        }
    }

    private static void removeIfUnlocked(Path folder) {
        try {
            if (mayBeStarting(folder)) return;
            var left = new SpillFolder(folder, Disk.REAL);
            left.open();
            left.close();
        } catch (IOException inUse) {
            // Its program lives, or another one is deleting it.
        }
    }

    private static boolean mayBeStarting(Path folder) throws IOException {
        try (DirectoryStream<Path> objects = Files.newDirectoryStream(folder, SpillFolder.PREFIX + "*")) {
            long ageMillis = System.currentTimeMillis()
                    - Files.getLastModifiedTime(folder).toMillis();
            return !objects.iterator().hasNext() && ageMillis < MIN_EMPTY_AGE.toMillis();
        }
    }
}

package io.mobula.data.sql;

import io.mobula.api.spi.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Temporary folders, below one private folder of this process in {@code java.io.tmpdir}. The process holds a lock
 * there, so a later one can tell that it has ended, and delete what it has left.
 */
public final class Scratch {
    private static final String PREFIX = "mobula-tables-";
    private static final String LOCK = "lock";

    /** The lock ends when its channel is collected, so it must stay reachable. */
    private record Root(Path folder, FileLock lock) {}

    private static @Nullable Root root;

    private Scratch() {}

    public static Path create() throws IOException {
        return Files.createTempDirectory(root(), "");
    }

    static synchronized Path root() throws IOException {
        if (root == null || !Files.isDirectory(root.folder())) {
            String own = PREFIX + ProcessHandle.current().pid() + "-";
            Path folder = Files.createTempDirectory(own);
            Path draft = folder.resolve(LOCK + AtomicFile.DRAFT);
            FileLock lock = FileChannel.open(draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)
                    .lock();
            AtomicFile.rename(draft, folder.resolve(LOCK));
            root = new Root(folder, lock);
            deleteAbandoned(folder, own);
        }
        return root.folder();
    }

    private static void deleteAbandoned(Path ownFolder, String ownPrefix) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(ownFolder.resolve(".."), PREFIX + "*")) {
            for (Path folder : folders) {
                // Closing a channel would end the lock that another class loader of this process holds.
                if (String.valueOf(folder.getFileName()).startsWith(ownPrefix)) continue;
                try (var channel = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
                    if (Files.getOwner(folder).equals(Files.getOwner(ownFolder)) && channel.tryLock() != null) {
                        tryToDelete(folder);
                    }
                } catch (IOException _) {
                    // It belongs to another user, or its process has only just made it.
                }
            }
        }
    }

    /** Deletes a file, or a folder with its content, as far as it can. It follows no link. */
    public static void tryToDelete(Path path) {
        try {
            if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                try (Stream<Path> children = Files.list(path)) {
                    children.toList().forEach(Scratch::tryToDelete);
                }
            }
            Files.deleteIfExists(path);
        } catch (IOException | UncheckedIOException _) {
            // An error here would hide the result or the failure of the work itself.
        }
    }
}

package io.mobula.run.host;

import io.mobula.api.spi.system.UserCache;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A private folder for files that a process may need for months. It lies in the user's cache, because systems delete old
 * files in {@code /tmp}. Only a user without a writable cache gets a temporary folder.
 *
 * <p>The process locks a file in the folder. So a later process can tell which folders were left by processes that died,
 * and deletes them. Thread safety: any thread.
 */
public final class LastingFolder implements AutoCloseable {
    private static final String OWN_PREFIX = ProcessHandle.current().pid() + "-";
    private static final String LOCK = "lock";

    private final Path path;
    private final FileChannel lock;

    private LastingFolder(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /** @param purpose a word for the folder's name */
    public static LastingFolder create(String purpose) throws IOException {
        return hold(Files.createTempDirectory(root(), OWN_PREFIX + purpose + "-"));
    }

    /** @param folder a new folder in the {@link #root}, whose name begins with the id of this process and a hyphen */
    static LastingFolder hold(Path folder) throws IOException {
        Path draft = folder.resolve("new-lock");
        var held =
                new LastingFolder(folder, FileChannel.open(draft, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        try {
            var _ = held.lock.tryLock();
            Files.move(draft, folder.resolve(LOCK)); // others see it only when it is locked
        } catch (IOException withoutLocks) {
            // The folder works without its lock, but stays if this process dies.
        }
        for (Path other : CommandFolders.entries(folder.resolveSibling(""))) if (isAbandoned(other)) delete(other);
        return held;
    }

    /** Each machine has its own, because a lock in a shared home folder may hold on one machine only. */
    static Path root() throws IOException {
        try {
            Path cache = UserCache.folder().orElseThrow(() -> new IOException("The user has no cache folder"));
            Path root = Files.createDirectories(cache.resolve("running").resolve(hostName()));
            return Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException | UnsupportedOperationException withoutCache) {
            return CommandFolders.ofUser().root();
        }
    }

    /** On Linux, no name server is asked. */
    private static String hostName() throws IOException {
        Path ofKernel = Path.of("/proc/sys/kernel/hostname");
        return Files.exists(ofKernel)
                ? Files.readString(ofKernel).strip()
                : InetAddress.getLocalHost().getHostName();
    }

    /** Skips the folders of this process, because closing any channel of a file would release its lock. */
    private static boolean isAbandoned(Path folder) {
        if (folder.getFileName().toString().startsWith(OWN_PREFIX) || CommandFolders.hasOrphan(folder)) return false;
        try (FileChannel lock = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
            return lock.tryLock() != null;
        } catch (IOException | IllegalStateException newOrBeingDeleted) {
            return false;
        }
    }

    /** Deletes the lock last, so that another process finishes a deletion that was cut short. */
    private static void delete(Path folder) {
        for (Path entry : CommandFolders.entries(folder)) if (!entry.endsWith(LOCK)) CommandFolders.delete(entry);
        CommandFolders.delete(folder);
    }

    public Path path() {
        return path;
    }

    /** Deletes the folder. May be called again. */
    @Override
    public synchronized void close() {
        try (lock) {
            delete(path);
        } catch (IOException notClosed) {
            // The lock ends with this process.
        }
    }
}

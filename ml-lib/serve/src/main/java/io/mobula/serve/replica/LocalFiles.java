package io.mobula.serve.replica;

import io.mobula.api.spi.ShutdownTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The copy of a version's files in a temporary folder, which its replicas in this process share. The last one deletes it.
 *
 * <p>The process locks a file in the folder. So the next process that writes files can tell which folders were left by processes that died, and deletes them.
 *
 * <p>Thread safety: all methods from any thread.
 */
public final class LocalFiles {
    private static final Logger LOG = LoggerFactory.getLogger(LocalFiles.class);
    private static final String PREFIX = "mobula-deployment-";
    private static final String OWN_PREFIX = PREFIX + ProcessHandle.current().pid() + "-";
    private static final String LOCK = "lock";
    private static final Duration DELETE_LIMIT = Duration.ofSeconds(5);

    /** By the id of the files. The map's lock for the key guards {@link #users}. */
    private static final ConcurrentHashMap<String, LocalFiles> SHARED = new ConcurrentHashMap<>();

    /** The files of one version, before they are written. */
    public interface Source {
        /** Equal for the replicas of one version. */
        String id();

        boolean isEmpty();

        /** Writes the files, and returns them by their names. */
        Map<String, Path> writeTo(Path folder) throws IOException;
    }

    private record Copy(Path folder, FileChannel lock, ShutdownTask atExit, Map<String, Path> byName) {}

    private final String id;
    private int users;

    /** Null until the files are written. Guarded by this object. */
    private @Nullable Copy copy;

    private LocalFiles(String id) {
        this.id = id;
    }

    /** Counts one more user, who must call {@link #release} once. */
    public static LocalFiles use(Source files) {
        return SHARED.compute(files.id(), (id, known) -> {
            LocalFiles local = known == null ? new LocalFiles(id) : known;
            local.users++;
            return local;
        });
    }

    /** Returns the files by their names. The first caller writes them. */
    public synchronized Map<String, Path> paths(Source files) throws IOException {
        if (files.isEmpty()) return Map.of();
        if (copy == null) copy = write(files);
        return copy.byName;
    }

    private static Copy write(Source files) throws IOException {
        Path folder = Files.createTempDirectory(OWN_PREFIX);
        FileChannel lock = FileChannel.open(folder.resolve("new"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            var _ = lock.lock();
            Files.move(folder.resolve("new"), folder.resolve(LOCK)); // others see it only when it is locked
            deleteAbandoned(folder);
            Map<String, Path> byName = files.writeTo(Files.createDirectory(folder.resolve("files")));
            return new Copy(
                    folder,
                    lock,
                    ShutdownTask.register("deployment-files", DELETE_LIMIT, () -> delete(folder)),
                    byName);
        } catch (IOException | RuntimeException | Error e) {
            delete(folder);
            lock.close();
            throw e;
        }
    }

    /** Skips the folders of this process, because closing any channel of a file would release its lock. */
    private static void deleteAbandoned(Path own) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(own.getParent(), PREFIX + "*")) {
            for (Path folder : folders)
                if (!folder.getFileName().toString().startsWith(OWN_PREFIX) && isAbandoned(folder, own)) delete(folder);
        }
    }

    private static boolean isAbandoned(Path folder, Path own) {
        try {
            if (!Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own))) return false;
            try (FileChannel lock = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
                return lock.tryLock() != null;
            }
        } catch (IOException | IllegalStateException newOrBeingDeleted) {
            return false;
        }
    }

    public void release() {
        if (SHARED.computeIfPresent(id, (_, local) -> --local.users == 0 ? null : local) != null) return;
        synchronized (this) {
            if (copy == null) return;
            delete(copy.folder);
            copy.atExit.close();
            try {
                copy.lock.close();
            } catch (IOException e) {
                LOG.debug("Could not close the lock of {}: {}", copy.folder, e.toString());
            }
        }
    }

    /** Deletes the lock file last, so that an interrupted deletion is finished later. After Ctrl-C, the shutdown task and the last replica both call this method. */
    public static synchronized void delete(Path folder) {
        if (Files.notExists(folder)) return;
        try (Stream<Path> all = Files.walk(folder)) {
            Path lock = folder.resolve(LOCK);
            for (Path path : all.sorted(Comparator.reverseOrder()).toList())
                if (!path.equals(lock) && !path.equals(folder)) Files.deleteIfExists(path);
            Files.deleteIfExists(lock);
            Files.deleteIfExists(folder);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("Could not delete the files of a deployment in {}: {}", folder, e.toString());
        }
    }
}

package io.mobula.durable;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.code.Blob;
import io.mobula.code.BlobFiles;
import io.mobula.code.Sha256;
import io.mobula.core.message.DurableValue;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The {@link DurableValues} of embedded programs: files in a folder that several programs share.
 *
 * <p>The modification time of a file is the time of its last claim. Claims and deletions take a lock on the folder, so
 * no program deletes a file that another has just claimed.
 */
public final class SharedFolderValues implements DurableValues {
    /** Disk space that stays free for the journal. */
    private static final long MIN_FREE_BYTES = 256L << 20;

    private static final int MOST_VERIFIED = 10_000;
    private static final String LOCK_FILE = "lock";
    private static final long LOCK_POLL_NANOS = 200_000;

    /** A file lock belongs to the whole JVM, so its threads must take turns. */
    private static final Object JVM_LOCK = new Object();

    private interface FileAction<T> {
        T run() throws IOException;
    }

    private final Path folder;
    private final BlobFiles files;

    /** The modification times at which files were known to be undamaged. A file with another time is hashed again. */
    private final Map<String, FileTime> verified = new ConcurrentHashMap<>();

    /** The folder is created when the first value is saved. */
    public SharedFolderValues(Path folder) {
        this.folder = folder;
        this.files = new BlobFiles(folder);
    }

    @Override
    public DurableValue save(Blob bytes) {
        try {
            var value = new DurableValue(Sha256.of(bytes), bytes.sizeBytes());
            if (tryClaim(value.sha256())) return value;
            long free = Files.getFileStore(Files.createDirectories(folder)).getUsableSpace();
            if (free - value.sizeBytes() < MIN_FREE_BYTES)
                throw new NoRoomException("the disk has %,d bytes free, of which %,d are kept for the journal"
                        .formatted(free, MIN_FREE_BYTES));
            files.write(value.sha256(), value.sizeBytes(), bytes::copyTo);
            markVerified(value.sha256());
            return value;
        } catch (IOException e) {
            throwIfInterrupted(e);
            throw new ObjectStoreFullException(
                    ErrorCode.DURABLE_STORE_FULL,
                    "A value of %,d bytes could not be saved in %s: %s. Free space there, delete old runs, or set MOBULA_DIR to another folder"
                            .formatted(bytes.sizeBytes(), folder, e instanceof NoRoomException ? e.getMessage() : e),
                    e);
        }
    }

    @Override
    public void claim(DurableValue value) {
        try {
            if (!tryClaim(value.sha256())) throw lost(value, "its file is missing or damaged");
        } catch (IOException e) {
            throwIfInterrupted(e);
            throw lost(value, e.toString());
        }
    }

    @Override
    public void unclaim(DurableValue value) {
        try {
            locked(() -> Files.setLastModifiedTime(files.path(value.sha256()), FileTime.from(Instant.EPOCH)));
        } catch (IOException _) {
            // The claim expires by itself.
        }
    }

    @Override
    public MemorySegment load(DurableValue value) {
        claim(value);
        try {
            return ProcessValues.map(files.path(value.sha256()));
        } catch (IOException e) {
            throwIfInterrupted(e);
            throw lost(value, e.toString());
        }
    }

    /** Claims the file, and returns whether it exists and is undamaged. */
    private boolean tryClaim(String sha256) throws IOException {
        if (!Sha256.isName(sha256) || !Files.exists(files.path(sha256))) return false;
        Path file = files.path(sha256);
        try {
            boolean known = locked(() -> {
                boolean unchanged = Files.getLastModifiedTime(file).equals(verified.remove(sha256));
                Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
                if (unchanged) markVerified(sha256);
                return unchanged;
            });
            if (known) return true;
            if (!files.isWhole(sha256)) return false;
            markVerified(sha256);
            return true;
        } catch (NoSuchFileException deletedMeanwhile) {
            return false;
        }
    }

    private void markVerified(String sha256) throws IOException {
        if (verified.size() >= MOST_VERIFIED) verified.clear();
        verified.put(sha256, Files.getLastModifiedTime(files.path(sha256)));
    }

    /**
     * Deletes the files that were last claimed before the given time and are not kept, also unfinished ones.
     *
     * @param kept the hashes of the files that must stay; asked only if there are old files
     */
    public void deleteUnclaimed(Instant before, Supplier<Set<String>> kept) throws IOException {
        if (!Files.isDirectory(folder)) return;
        List<String> old;
        try (Stream<Path> all = Files.list(folder)) {
            old = all.filter(file -> isOlder(file, before))
                    .map(file -> file.getFileName().toString())
                    .filter(name -> Sha256.isName(name) || name.endsWith(BlobFiles.TEMPORARY))
                    .toList();
        }
        if (old.isEmpty()) return;
        Set<String> needed = kept.get();
        for (String name : old) {
            Path file = folder.resolve(name);
            if (!needed.contains(name)) locked(() -> isOlder(file, before) && Files.deleteIfExists(file));
        }
    }

    private static boolean isOlder(Path file, Instant time) {
        try {
            return Files.getLastModifiedTime(file).toInstant().isBefore(time);
        } catch (IOException deletedMeanwhile) {
            return false;
        }
    }

    private <T> T locked(FileAction<T> action) throws IOException {
        synchronized (JVM_LOCK) {
            try (var channel = FileChannel.open(
                            folder.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var _ = lock(channel)) {
                return action.run();
            }
        }
    }

    /**
     * Polls for the lock, because the operating system looks for deadlocks between processes, not threads. It would
     * refuse a blocking wait while this process commits to the journal and the lock's holder waits to do the same.
     */
    private static FileLock lock(FileChannel channel) throws IOException {
        while (!Thread.currentThread().isInterrupted()) {
            FileLock taken = channel.tryLock();
            if (taken != null) return taken;
            LockSupport.parkNanos(LOCK_POLL_NANOS);
        }
        throw new FileLockInterruptionException();
    }

    /** An interrupt makes file operations fail, which says nothing about the disk or the file. */
    private static void throwIfInterrupted(IOException failure) {
        if (Thread.currentThread().isInterrupted())
            throw new WaitInterruptedException(
                    ErrorCode.WAIT_INTERRUPTED, "The access to a saved value was interrupted", failure);
    }

    private ObjectLostException lost(DurableValue value, String why) {
        return new ObjectLostException(
                ErrorCode.OBJECT_LOST,
                "Saved value %s (%,d bytes) cannot be read from %s: %s. Restore the file, or retry the run from the step that made the value"
                        .formatted(value.sha256(), value.sizeBytes(), folder, why),
                null);
    }
}

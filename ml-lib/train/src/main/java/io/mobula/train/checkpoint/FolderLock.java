package io.mobula.train.checkpoint;

import io.mobula.train.checkpoint.CheckpointException.Reason;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Locks a checkpoint folder against other runs. The operating system releases the lock when its process dies.
 *
 * <p>A process loses its lock on a file when it closes any channel to that file. So a second run in this JVM must not
 * even open it. Locked folders are therefore also noted in the system properties. A static field would not do, because
 * jobs that share a JVM may each have their own copy of this class.
 */
final class FolderLock implements AutoCloseable {
    private static final String FILE = "lock";
    private static final String TAKEN = "io.mobula.train.folder:";

    /** A failed write is explained by a full disk if fewer bytes than this are free. */
    private static final long NEARLY_FULL_BYTES = 1 << 20;

    private final String mark;
    private final FileChannel channel;

    private FolderLock(String mark, FileChannel channel) {
        this.mark = mark;
        this.channel = channel;
    }

    /** Creates the folder if necessary, and locks it. */
    static FolderLock take(Path folder) {
        try {
            Files.createDirectories(folder);
            String mark = TAKEN + folder.toRealPath();
            if (System.getProperties().putIfAbsent(mark, "taken") != null) throw inUse(folder);
            FolderLock lock = locked(folder, mark);
            if (lock != null) return lock;
            throw inUse(folder);
        } catch (IOException e) {
            throw unusable("Checkpoints", folder, e);
        }
    }

    /** Returns null if another process holds the lock. */
    private static @Nullable FolderLock locked(Path folder, String mark) throws IOException {
        FileChannel channel = null;
        boolean locked = false;
        try {
            channel = FileChannel.open(folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            locked = channel.tryLock() != null;
            return locked ? new FolderLock(mark, channel) : null;
        } finally {
            if (!locked) release(mark, channel);
        }
    }

    private static CheckpointException inUse(Path folder) {
        return new CheckpointException(
                Reason.FOLDER_IN_USE,
                "Checkpoints cannot be kept in " + folder
                        + ": another run writes there. Wait until it ends, or choose another name or folder",
                null);
    }

    /** Creates the exception for a failed file operation. A full disk gets its own reason and remedy. */
    static CheckpointException unusable(String what, Path folder, IOException e) {
        String observed = e.toString();
        if (isFull(observed, usableBytes(folder))) {
            return new CheckpointException(
                    Reason.FOLDER_FULL,
                    what + " cannot be kept in " + folder
                            + ": no space is left. Free some, keep fewer checkpoints (keepNewest, keepHighest), or"
                            + " choose a folder on a larger disk",
                    e);
        }
        return new CheckpointException(
                Reason.FOLDER_UNUSABLE,
                what + " cannot be kept in " + folder + ": " + observed
                        + ". Give this process permission to write there, or choose another folder: Checkpoints.in(…)",
                e);
    }

    /** Checks the free space as well as the message, because the operating system may translate its messages. */
    static boolean isFull(String observed, long usableBytes) {
        return usableBytes < NEARLY_FULL_BYTES
                || observed.contains("No space left")
                || observed.contains("quota exceeded");
    }

    /** The free space on the disk that holds the folder, or would hold it. */
    private static long usableBytes(Path folder) {
        try {
            Path there = folder.toAbsolutePath();
            while (there.getParent() != null && Files.notExists(there)) there = there.getParent();
            FileStore disk = Files.getFileStore(there);
            return disk.getTotalSpace() == 0 ? Long.MAX_VALUE : disk.getUsableSpace(); // 0: no disk, such as /proc
        } catch (IOException | SecurityException unknown) {
            return Long.MAX_VALUE;
        }
    }

    /** Releases the lock. A second call does nothing, because another run may have locked the folder since. */
    @Override
    public void close() {
        if (channel.isOpen()) release(mark, channel);
    }

    private static void release(String mark, @Nullable FileChannel channel) {
        try {
            if (channel != null) channel.close();
        } catch (IOException e) {
            LoggerFactory.getLogger(FolderLock.class).debug("Closing a lock file: {}", e.toString());
        } finally {
            System.getProperties().remove(mark);
        }
    }
}

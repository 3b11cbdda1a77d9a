package io.mobula.api.spi.system;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The lock on a file, which keeps out other processes and other threads. It ends with its process. Never delete the file,
 * because another process may be about to lock it. Thread safety: any thread.
 */
public final class ProcessLock implements Closeable {
    /** Closing any channel of a file ends this process's lock on it, so no second one may be opened. */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;

    private ProcessLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Empty if the lock is taken. The folder of the file must exist. */
    public static Optional<ProcessLock> tryTake(Path file) throws IOException {
        Path real = real(file);
        if (!HELD.add(real)) return Optional.empty();
        FileChannel channel = null;
        boolean isTaken = false;
        try {
            channel = FileChannel.open(real, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            isTaken = channel.tryLock() != null;
            return isTaken ? Optional.of(new ProcessLock(real, channel)) : Optional.empty();
        } catch (OverlappingFileLockException byAnotherCopyOfThisClass) {
            return Optional.empty();
        } finally {
            if (channel == null) HELD.remove(real);
            else if (!isTaken) new ProcessLock(real, channel).close();
        }
    }

    public static boolean isHeldByThisProcess(Path file) throws IOException {
        return HELD.contains(real(file));
    }

    private static Path real(Path file) throws IOException {
        return file.toAbsolutePath().resolveSibling("").toRealPath().resolve(file.getFileName());
    }

    /** A second call does nothing, because another thread may have taken the lock since. */
    @Override
    public synchronized void close() throws IOException {
        if (!channel.isOpen()) return;
        try {
            channel.close();
        } finally {
            HELD.remove(file);
        }
    }
}

package io.mobula.journal;

import io.mobula.system.LazyLogger;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * The file lock that makes a process the writer of a folder. A process locks a second byte while it waits, so that a
 * busy writer cannot take the lock again before it.
 *
 * <p>A JVM must have one instance for a folder, because closing any channel of a file releases all its locks.
 */
final class WriterLock implements Closeable {
    private static final Logger LOG = LazyLogger.of(WriterLock.class);
    private static final long WARN_AFTER_SECONDS = 10;
    private static final int WRITER_BYTE = 0;
    private static final int WAITER_BYTE = 1;

    private final Path file;
    private final FileChannel channel;

    WriterLock(Path folder) throws IOException {
        file = folder.resolve("writer.lock");
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** The age of the journal, because nothing is ever written into the file. */
    long createdMillis() throws IOException {
        return Files.getLastModifiedTime(file).toMillis();
    }

    FileLock acquire() throws IOException {
        try (var _ = lock(WAITER_BYTE)) {
            return lock(WRITER_BYTE);
        }
    }

    private FileLock lock(int position) throws IOException {
        FileLock taken = channel.tryLock(position, 1, false);
        if (taken != null) return taken;
        var waiting = new CompletableFuture<Void>();
        var _ = waiting.orTimeout(WARN_AFTER_SECONDS, TimeUnit.SECONDS).exceptionally(_ -> {
            LOG.warn(
                    "Runs have waited {} s for another process that has locked {}. If that process is suspended, continue or end it.",
                    WARN_AFTER_SECONDS,
                    file);
            return null;
        });
        try {
            return channel.lock(position, 1, false);
        } finally {
            waiting.complete(null);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

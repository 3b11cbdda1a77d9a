package io.mobula.workflow.io;

import io.mobula.run.reuse.CachedThreads;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Copies a named pipe into a file, until all processes have closed the pipe. Java closes its own pipe when the program
 * ends, which would cut the output of children. With a plain file, a program that opens {@code /dev/stdout} would empty it.
 */
final class PipeCopy implements AutoCloseable {
    private static final int PIECE_BYTES = 1 << 16;
    private static final Executor THREADS = new CachedThreads("mobula-command-output");

    /** Keeps the pipe open until the program has it. Opening only one end would block. */
    private @Nullable RandomAccessFile bothEnds;

    /** A channel, because closing it ends a blocked read. */
    private @Nullable FileChannel source;

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean whole;
    private volatile @Nullable IOException failure;

    /** @param pipe empty if the program writes to the file itself */
    PipeCopy(Optional<Path> pipe) throws IOException {
        whole = pipe.isEmpty();
        if (pipe.isEmpty()) return;
        bothEnds = new RandomAccessFile(pipe.get().toFile(), "rw");
        try {
            source = new FileInputStream(pipe.get().toFile()).getChannel();
        } catch (IOException notOpened) {
            bothEnds.close();
            throw notOpened;
        }
    }

    /** Begins the copy. The program must have been started. */
    void start(Path file) throws IOException {
        if (bothEnds != null) bothEnds.close();
        FileChannel pipe = source;
        if (pipe == null) ended.complete(true);
        else THREADS.execute(() -> copy(pipe, file));
    }

    private void copy(FileChannel pipe, Path file) {
        try (pipe;
                var target = new FileOutputStream(file.toFile(), true)) {
            for (var piece = ByteBuffer.allocate(PIECE_BYTES); pipe.read(piece) >= 0; piece.clear())
                target.write(piece.array(), 0, piece.position());
            whole = true;
        } catch (ClosedChannelException stopped) {
            whole = false;
        } catch (IOException notWritten) {
            failure = notWritten;
            whole = false;
        } finally {
            ended.complete(true);
        }
    }

    /** Returns whether the copy has ended within this time. */
    boolean await(Duration limit) throws InterruptedException {
        try {
            return ended.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException notEnded) {
            return false;
        }
    }

    /** Stops the copy unless it ends within this time. An interrupt does not end the wait. */
    void finish(Duration limit) throws IOException {
        if (!ended.isDone())
            ended.copy()
                    .completeOnTimeout(false, limit.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        close();
        ended.join();
    }

    /** Whether all processes have closed the pipe, and the file has all that they wrote. */
    boolean isWhole() {
        return whole;
    }

    /** Null unless the file could not be written. */
    @Nullable
    IOException failure() {
        return failure;
    }

    @Override
    public void close() throws IOException {
        if (bothEnds != null) bothEnds.close();
        if (source != null) source.close();
    }
}

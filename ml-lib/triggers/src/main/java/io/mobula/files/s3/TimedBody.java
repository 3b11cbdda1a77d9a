package io.mobula.files.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The body of an answer, with a time limit for each call that reads it. The JDK's client has no such limit. */
final class TimedBody extends InputStream {
    private static final long NOT_READING = Long.MIN_VALUE;

    private final InputStream body;
    private final Duration limit;
    private volatile long readingSinceNanos = NOT_READING;
    private volatile boolean isLate;

    /** One timer serves many reads, because a timer for each of them slows a download. */
    private final AtomicBoolean isCheckPending = new AtomicBoolean();

    TimedBody(InputStream body, Duration limit) {
        this.body = body;
        this.limit = limit;
    }

    @Override
    public int read() throws IOException {
        return timed(body::read);
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        return timed(() -> body.read(bytes, from, length));
    }

    @Override
    public byte[] readNBytes(int length) throws IOException {
        return timed(() -> body.readNBytes(length));
    }

    private <T> T timed(S3Http.Read<T> read) throws IOException {
        readingSinceNanos = System.nanoTime();
        checkAfter(limit.toNanos());
        try {
            return read.run();
        } catch (IOException broken) {
            String reason = isLate ? "has not come within " + limit.toSeconds() + " s" : "has broken off";
            throw new IOException("the answer " + reason + ". Check the network", broken);
        } finally {
            readingSinceNanos = NOT_READING;
        }
    }

    private void checkAfter(long nanos) {
        if (isCheckPending.compareAndSet(false, true))
            CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(this::check);
    }

    /** Closing the body ends a read that waits. */
    private void check() {
        isCheckPending.set(false);
        long sinceNanos = readingSinceNanos;
        if (sinceNanos == NOT_READING) return;
        long leftNanos = limit.toNanos() - (System.nanoTime() - sinceNanos);
        isLate = leftNanos <= 0;
        try {
            if (isLate) body.close();
            else checkAfter(leftNanos);
        } catch (IOException unclosed) {
            throw new UncheckedIOException(unclosed);
        }
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}

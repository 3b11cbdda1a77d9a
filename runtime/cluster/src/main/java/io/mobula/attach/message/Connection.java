package io.mobula.attach.message;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;

/**
 * Sends and receives messages over a blocking channel; each message is preceded by its length in four bytes. Sends
 * pings, and closes itself when the peer is silent.
 *
 * <p>Thread safety: one thread reads; any thread may write or close. A peer that does not read blocks the writers until
 * it counts as silent or the connection is closed.
 */
public final class Connection implements AutoCloseable {
    public static final int MAX_MESSAGE_BYTES = 16 << 20;

    /** The memory allocated when a peer announces a long message. */
    private static final int FIRST_READ_BYTES = 64 << 10;

    private static final long LOOKS_PER_SILENCE = 8;

    private static final Logger LOG = LazyLogger.of(Connection.class);

    private final ByteChannel channel;
    private final AttachTiming timing;
    private final ByteBuffer head = ByteBuffer.allocate(Integer.BYTES);
    private final ReentrantLock writing = new ReentrantLock();

    /**
     * The time of the last received bytes or of the last call to {@code read}. The peer is judged only while a thread
     * reads, because otherwise it cannot be heard.
     */
    private volatile long heardNanos = System.nanoTime();

    private volatile boolean reading;

    /** The time of the last progress of the current write. Valid only while {@link #stuckable} is set. */
    private volatile long wroteNanos;

    private volatile boolean stuckable;
    private volatile boolean ignoresSilence;
    private volatile boolean closed;
    private volatile String closeReason = "it was closed on this side";

    public Connection(ByteChannel channel, AttachTiming timing) {
        this.channel = channel;
        this.timing = timing;
    }

    /** Starts to send pings and to expect messages. */
    public void startPings(byte[] ping) {
        Threads.virtual("attach-ping").start(() -> ping(ping));
        Threads.virtual("attach-watch").start(this::watch);
    }

    private void ping(byte[] ping) {
        try {
            while (!closed) {
                Optional<IOException> failure = write(frame(ping)); // nobody interrupts this thread
                if (failure.isPresent()) throw failure.get();
                LockSupport.parkNanos(this, timing.ping().toNanos());
            }
        } catch (IOException e) {
            fail("writing to it failed: " + e.getMessage());
        }
    }

    /**
     * Ignores silence from now on. For peers whose end is noticed by other means: a process that pauses, perhaps for
     * garbage collection, will continue.
     */
    public void ignoreSilence() {
        ignoresSilence = true;
    }

    private void watch() {
        long silenceNanos = timing.silence().toNanos();
        for (long before = System.nanoTime(); !closed && !ignoresSilence; ) {
            long now = System.nanoTime();
            if (now - before >= silenceNanos / 2) { // this process itself was paused and could not receive
                heardNanos = now;
                wroteNanos = now;
            }
            before = now;
            if (reading && now - heardNanos >= silenceNanos) {
                fail("nothing was heard for " + timing.silence().toMillis() + " ms");
                return;
            }
            if (stuckable && now - wroteNanos >= silenceNanos) {
                fail("it accepted no data for " + timing.silence().toMillis() + " ms");
                return;
            }
            LockSupport.parkNanos(this, silenceNanos / LOOKS_PER_SILENCE);
        }
    }

    /** Reads the next message; empty if the peer has closed the connection after a complete one. */
    public Optional<byte[]> read() throws IOException {
        heardNanos = System.nanoTime();
        reading = true;
        try {
            head.clear();
            if (channel.read(head) < 0) return Optional.empty();
            fill(head);
            int length = head.getInt(0);
            if (length <= 0 || length > MAX_MESSAGE_BYTES)
                throw new AttachProtocolException("it announced a message of " + Integer.toUnsignedString(length)
                        + " bytes; allowed are 1 to " + MAX_MESSAGE_BYTES);
            return Optional.of(body(length));
        } finally {
            reading = false;
        }
    }

    /** Allocates memory as the bytes arrive, not for the announced length. */
    private byte[] body(int length) throws IOException {
        ByteBuffer body = ByteBuffer.allocate(Math.min(length, FIRST_READ_BYTES));
        fill(body);
        while (body.capacity() < length) {
            ByteBuffer larger = ByteBuffer.allocate((int) Math.min(length, 2L * body.capacity()));
            body = larger.put(body.flip());
            fill(body);
        }
        return body.array();
    }

    private void fill(ByteBuffer buffer) throws IOException {
        while (buffer.hasRemaining()) {
            if (channel.read(buffer) < 0)
                throw new EOFException("the other end closed the connection within a message");
            heardNanos = System.nanoTime();
        }
    }

    /**
     * Returns when the channel has accepted the message.
     *
     * <p>Another thread does the writing. The calling thread may run user code and be interrupted at any time, and an
     * interrupt during a write would close the channel. The caller keeps its interrupt flag.
     */
    public void write(byte[] message) throws IOException {
        if (message.length > MAX_MESSAGE_BYTES)
            throw new AttachProtocolException(
                    "a message of " + message.length + " bytes is too long, allowed are " + MAX_MESSAGE_BYTES);
        ByteBuffer frame = frame(message);
        Optional<IOException> failure = CompletableFuture.supplyAsync(
                        () -> write(frame), Threads.virtual("attach-writer")::start)
                .join();
        if (failure.isPresent()) throw new IOException(failure.get().getMessage(), failure.get());
    }

    private static ByteBuffer frame(byte[] message) {
        return ByteBuffer.allocate(Integer.BYTES + message.length)
                .putInt(message.length)
                .put(message)
                .flip();
    }

    private Optional<IOException> write(ByteBuffer frame) {
        writing.lock();
        try {
            wroteNanos = System.nanoTime();
            stuckable = true;
            while (frame.hasRemaining()) {
                channel.write(frame);
                wroteNanos = System.nanoTime();
            }
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(failed);
        } finally {
            stuckable = false;
            writing.unlock();
        }
    }

    public boolean isOpen() {
        return !closed;
    }

    /** The reason why the connection was closed, for messages. */
    public String closeReason() {
        return closeReason;
    }

    public void fail(String reason) {
        if (closed) return;
        closeReason = reason;
        close();
    }

    @Override
    public void close() {
        closed = true;
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("Could not close a connection cleanly: {}", e.toString());
        }
    }
}

package io.mobula.attach.message;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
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

    /** Many short messages need only one read. Small, because a node may have thousands of connections. */
    private static final int READ_AHEAD_BYTES = 4 << 10;

    private static final long LOOKS_PER_SILENCE = 8;

    private static final Logger LOG = LazyLogger.of(Connection.class);

    private final ByteChannel channel;
    private final AttachTiming timing;
    private final ByteBuffer head = ByteBuffer.allocate(Integer.BYTES);
    private final MessageWriter writer = new MessageWriter(this::writeFully);

    /** Bytes that were read from the channel and not used yet. */
    private final ByteBuffer ahead = ByteBuffer.allocate(READ_AHEAD_BYTES).flip();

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
                write(ping);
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
            if (!ahead.hasRemaining() && !readAhead()) return Optional.empty();
            fill(head.clear());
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
            if (ahead.hasRemaining()) {
                int bytes = Math.min(ahead.remaining(), buffer.remaining());
                buffer.put(ahead.array(), ahead.position(), bytes);
                ahead.position(ahead.position() + bytes);
            } else if (!(buffer.remaining() < READ_AHEAD_BYTES ? readAhead() : readInto(buffer))) {
                throw new EOFException("the other end closed the connection within a message");
            }
        }
    }

    private boolean readAhead() throws IOException {
        try {
            return readInto(ahead.clear());
        } finally {
            ahead.flip();
        }
    }

    /** Returns false at the end of the stream. */
    private boolean readInto(ByteBuffer buffer) throws IOException {
        if (channel.read(buffer) < 0) return false;
        heardNanos = System.nanoTime();
        return true;
    }

    /** Returns when the channel has accepted the message. An interrupt does not end the wait, and stays set. */
    public void write(byte[] message) throws IOException {
        try {
            send(() -> message).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof AttachProtocolException tooLong) throw tooLong;
            if (e.getCause() instanceof IOException failed) throw new IOException(failed.getMessage(), failed);
            throw e;
        }
    }

    /**
     * Sends a message after all earlier ones, without waiting.
     *
     * @param message encodes the message, on the thread that writes
     * @return completes when the channel has accepted the message. Dependent stages must not block
     */
    public CompletableFuture<Void> send(Supplier<byte[]> message) {
        return writer.add(message);
    }

    private void writeFully(ByteBuffer frames) throws IOException {
        wroteNanos = System.nanoTime();
        stuckable = true;
        try {
            while (frames.hasRemaining()) {
                channel.write(frames);
                wroteNanos = System.nanoTime();
            }
        } finally {
            stuckable = false;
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

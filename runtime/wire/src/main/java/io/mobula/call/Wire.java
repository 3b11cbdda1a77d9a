package io.mobula.call;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a session: a non-blocking conduit, its received frames, and methods to wait for it.
 *
 * <p>Thread safety: reading requires the session's reading role, writing its writing role. Any thread may call {@link
 * #close}, {@link #wakeReader} and {@link #unpark}.
 */
final class Wire implements Closeable {
    final FrameReader frames;
    private final Conduit channel;
    private final Selector readable;
    private volatile @Nullable Selector writable;
    private volatile boolean closed;
    private volatile boolean writeFailed;

    /** The number of reads that brought bytes. */
    private final AtomicLong reads = new AtomicLong();

    /** The number of writes that the socket accepted. */
    private final AtomicLong writes = new AtomicLong();

    private final SilenceDetector silence;
    private final boolean overNetwork;

    /** Gives the connection a thread again. Set only while it is parked. */
    private final AtomicReference<@Nullable Runnable> resume = new AtomicReference<>();

    /** The registration with {@link IdleWires}; null until the connection is parked for the first time. */
    private volatile @Nullable SelectionKey idleKey;

    /** A moving average of the waits for input. Guarded by the reading role. */
    private long meanWaitNanos;

    // The session's frame count, and since when it has been the same. Used by the connection's thread.
    private long frameCount = -1;
    private long frameCountSinceNanos;

    Wire(Conduit channel, SessionLimits limits, SilenceRule rule) throws IOException {
        this.channel = channel;
        this.frames = new FrameReader(limits);
        this.silence = new SilenceDetector(rule, System.nanoTime());
        this.overNetwork = channel.isOverNetwork();
        channel.socket().configureBlocking(false);
        readable = Selector.open();
        channel.socket().register(readable, SelectionKey.OP_READ);
    }

    boolean isOpen() {
        return !closed;
    }

    /**
     * Reads the available bytes.
     *
     * @return whether there were any
     */
    boolean fill() throws IOException, FrameInvalidException {
        int n = channel.read(frames.space());
        if (n < 0) throw new EOFException("the peer closed the connection");
        frames.filled();
        if (n > 0) reads.setRelease(reads.getPlain() + 1); // only one thread reads at a time
        return n > 0;
    }

    /**
     * Checks for input for a short time if it has lately come soon. Then sleeps until there is input, {@link #wakeReader} is called or the time is
     * over.
     *
     * @return whether there was input
     */
    boolean fill(long timeoutNanos) throws IOException, FrameInvalidException {
        if (fill()) return true;
        long start = System.nanoTime();
        if (meanWaitNanos < Spin.SHORT_WAIT_NANOS) {
            long end = start + Math.min(Spin.NANOS, timeoutNanos);
            for (long now = start; now < end && Spin.allowed(now); ) {
                now = Spin.yieldOnce(now);
                if (!fill()) continue;
                noteWait(now - start);
                return true;
            }
        }
        select(readable, timeoutNanos);
        noteWait(System.nanoTime() - start);
        return fill();
    }

    /** A long wait counts little, so that a single pause does not end the spinning. */
    private void noteWait(long nanos) {
        meanWaitNanos += (Math.min(nanos, 3 * Spin.SHORT_WAIT_NANOS) - meanWaitNanos) / 8;
    }

    /** Sleeps until there is input, {@link #wakeReader} is called or the time is over. */
    void awaitInput(long timeoutNanos) throws IOException {
        if (!channel.hasBuffered()) select(readable, timeoutNanos);
    }

    /** Whether received bytes wait in this process, where no selector sees them. */
    boolean hasUnread() {
        return !frames.isEmpty() || channel.hasBuffered();
    }

    /** The time since the session's frame count last changed, as far as the calls of this method have seen it. */
    long idleNanos(long framesNow) {
        long now = System.nanoTime();
        if (framesNow != frameCount) frameCountSinceNanos = now;
        frameCount = framesNow;
        return now - frameCountSinceNanos;
    }

    /**
     * Leaves the waiting for input to {@code idle}. Unless this throws, the calling thread no longer serves the connection.
     *
     * @param onResume run once, by the thread that calls {@link #unpark} first
     */
    void park(IdleWires idle, Runnable onInput, Runnable onResume) throws IOException {
        idleKey = idle.watch(channel.socket(), onInput); // first: otherwise the interest could outlast an early unpark
        resume.set(onResume);
    }

    boolean isParked() {
        return resume.get() != null;
    }

    /** Gives a parked connection a thread. Does nothing for any other. */
    void unpark() {
        Runnable onResume = isParked() ? resume.getAndSet(null) : null;
        SelectionKey key = idleKey;
        if (onResume == null || key == null) return;
        try {
            key.interestOps(0);
        } catch (CancelledKeyException closedMeanwhile) {
            // The new thread finds the connection closed.
        }
        onResume.run();
    }

    /**
     * Whether the peer is silent. Always fine for a Unix socket: its silence can only mean that the process is paused,
     * and a new connection would not help.
     *
     * @param notReading whether a handler runs, so that no thread reads at present
     */
    SilenceDetector.Verdict checkSilence(boolean notReading, long nowNanos) {
        if (!overNetwork || notReading) silence.resetSilence(nowNanos);
        return overNetwork
                ? silence.check(reads.getAcquire(), writes.getAcquire(), nowNanos)
                : SilenceDetector.Verdict.FINE;
    }

    /** The time when data last arrived. */
    long heardNanos() {
        return silence.heardNanos();
    }

    void wakeReader() {
        readable.wakeup();
        unpark();
    }

    int write(ByteBuffer bytes) throws IOException {
        int n = channel.write(bytes);
        if (n > 0) writes.setRelease(writes.getPlain() + 1); // only one thread writes at a time
        return n;
    }

    /**
     * Notes that the peer accepts no more bytes. Its earlier bytes can still be read; the reader then finds the end.
     */
    void writeFailed() {
        writeFailed = true;
        wakeReader();
    }

    boolean takesWrites() {
        return !closed && !writeFailed;
    }

    /**
     * Waits until the socket accepts bytes, or until one of the other operations is possible, at most {@code
     * timeoutNanos}.
     */
    void awaitWritable(int alsoOperations, long timeoutNanos) throws IOException {
        if ((alsoOperations & SelectionKey.OP_READ) != 0 && channel.hasBuffered()) return;
        Selector selector = writable;
        if (selector == null) {
            selector = Selector.open();
            writable = selector;
            if (closed) selector.close();
        }
        try {
            channel.socket().register(selector, SelectionKey.OP_WRITE | alsoOperations);
        } catch (ClosedSelectorException | CancelledKeyException e) {
            throw new ClosedChannelException();
        }
        select(selector, timeoutNanos);
    }

    private static void select(Selector selector, long timeoutNanos) throws IOException {
        try {
            if (timeoutNanos == Long.MAX_VALUE) selector.select();
            else selector.select(Math.max(1, TimeUnit.NANOSECONDS.toMillis(timeoutNanos)));
            selector.selectedKeys().clear();
        } catch (ClosedSelectorException e) {
            throw new ClosedChannelException();
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            channel.close();
            readable.close();
            Selector selector = writable;
            if (selector != null) selector.close();
        } catch (IOException e) {
            // Nothing more can be done about a connection whose closing fails.
        }
        SelectionKey key = idleKey;
        if (key != null) key.selector().wakeup(); // the socket stays open until that selector has dropped it
        unpark();
    }
}

package io.mobula.python.protocol;

import io.mobula.python.values.Value;
import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries frames as 64-bit numbers in little-endian order: the size of the whole frame, its kind, the counts of numbers and
 * of blobs, the numbers, and the sizes of the blobs. The blobs follow. The channel does not block, because an interrupt
 * would otherwise close it.
 *
 * <p>Thread safety: one thread at a time reads, and any may write.
 */
@SuppressWarnings("ByteBufferBackingArray") // both buffers are allocated here
public final class MessageSocket {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final int HEAD_NUMBERS = 4;

    private final SocketChannel channel;
    private final List<WorkerOutput> outputs = new ArrayList<>(0);
    private final Selector readable = Selector.open();
    private final ByteBuffer in = buffer().flip();
    private final ByteBuffer out = buffer();
    private final Consumer<SelectionKey> noteReady = this::noteReady;
    private final List<Message.Printed> printed = new ArrayList<>();
    private final Consumer<Message.Printed> print = printed::add;
    private boolean hasInput;
    private volatile boolean hasProcessEnded;

    public MessageSocket(SocketChannel channel) throws IOException {
        this.channel = channel;
        channel.configureBlocking(false).register(readable, SelectionKey.OP_READ);
    }

    /** The sockets of a worker. */
    public MessageSocket(SocketChannel messages, SocketChannel output, SocketChannel errors) throws IOException {
        this(messages);
        outputs.addAll(List.of(new WorkerOutput(output, false), new WorkerOutput(errors, true)));
        for (WorkerOutput one : outputs)
            one.channel.configureBlocking(false).register(readable, SelectionKey.OP_READ, one);
    }

    private static ByteBuffer buffer() {
        return ByteBuffer.allocate(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    }

    boolean hasBufferedInput() {
        return in.hasRemaining();
    }

    /** Null if only lines have arrived, or nothing before an interrupt. All that was printed before a frame is there with it. */
    @Nullable
    Frame read() throws IOException {
        if (in.hasRemaining()) {
            if (!outputs.isEmpty()) select(false);
        } else if (!fill()) return null;
        var _ = readNumber();
        int kind = (int) readNumber();
        var numbers = new long[(int) readNumber()];
        var sizes = new long[(int) readNumber()];
        for (int i = 0; i < numbers.length; i++) numbers[i] = readNumber();
        for (int i = 0; i < sizes.length; i++) sizes[i] = readNumber();
        var blobs = new ArrayList<MemorySegment>(sizes.length);
        for (long size : sizes) blobs.add(readBlob(size));
        return new Frame(kind, numbers, blobs);
    }

    private long readNumber() throws IOException {
        while (in.remaining() < Long.BYTES) fillWithinFrame();
        return in.getLong();
    }

    private MemorySegment readBlob(long size) throws IOException {
        if (size <= in.remaining()) {
            var bytes = new byte[(int) size];
            in.get(bytes);
            return MemorySegment.ofArray(bytes);
        }
        MemorySegment blob = Value.allocate(size);
        for (long at = 0; at < size; ) {
            if (!in.hasRemaining()) fillWithinFrame();
            int count = (int) Math.min(in.remaining(), size - at);
            MemorySegment.copy(in.array(), in.position(), blob, ValueLayout.JAVA_BYTE, at, count);
            in.position(in.position() + count);
            at += count;
        }
        return blob;
    }

    /** Keeps an interrupt for later, because the rest of the frame would be taken for another one. */
    private void fillWithinFrame() throws IOException {
        boolean wasInterrupted = Thread.interrupted();
        try {
            var _ = fill();
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    /** Returns whether bytes have arrived. */
    private boolean fill() throws IOException {
        boolean wasDead = hasProcessEnded; // a process that it has forked may keep the sockets open
        select(!wasDead);
        if (!hasInput && wasDead) throw new EOFException();
        if (!hasInput) return false;
        int count = channel.read(in.compact());
        in.flip();
        if (count < 0) throw new EOFException();
        return count > 0;
    }

    private void select(boolean waits) throws IOException {
        hasInput = false;
        try {
            var _ = waits ? readable.select(noteReady) : readable.selectNow(noteReady);
        } catch (ClosedSelectorException | CancelledKeyException closed) {
            throw new EOFException();
        }
    }

    private void noteReady(SelectionKey key) {
        if (!(key.attachment() instanceof WorkerOutput output)) hasInput = true;
        else if (!output.read(print)) key.cancel();
    }

    /** Ends the lines without a line feed, which would otherwise go to the next task. */
    void callEnded() {
        for (WorkerOutput output : outputs) {
            output.endLine(print);
            output.forget();
        }
    }

    List<Message.Printed> takePrinted() {
        if (printed.isEmpty()) return List.of();
        List<Message.Printed> taken = List.copyOf(printed);
        printed.clear();
        return taken;
    }

    /** The output that is left after the process has ended. */
    List<Message.Printed> takeRest() {
        for (WorkerOutput output : outputs) {
            var _ = output.read(print);
            output.endLine(print);
        }
        return takePrinted();
    }

    /** The innermost frames from the report of Python's {@code faulthandler}, if the worker has printed one. */
    public Optional<String> crashPlace() {
        return outputs.stream().flatMap(output -> output.crashPlace().stream()).findFirst();
    }

    synchronized void write(Frame frame) throws IOException {
        long sizeBytes = Long.BYTES * ((long) HEAD_NUMBERS + frame.numberCount + frame.blobs.size());
        for (MemorySegment blob : frame.blobs) sizeBytes += blob.byteSize();
        out.clear()
                .putLong(sizeBytes)
                .putLong(frame.kind)
                .putLong(frame.numberCount)
                .putLong(frame.blobs.size());
        for (int i = 0; i < frame.numberCount; i++) writeNumber(frame.numbers[i]);
        for (MemorySegment blob : frame.blobs) writeNumber(blob.byteSize());
        for (MemorySegment blob : frame.blobs) {
            for (long at = 0; at < blob.byteSize(); ) {
                if (!out.hasRemaining()) flush();
                int count = (int) Math.min(out.remaining(), blob.byteSize() - at);
                MemorySegment.copy(blob, ValueLayout.JAVA_BYTE, at, out.array(), out.position(), count);
                out.position(out.position() + count);
                at += count;
            }
        }
        flush();
    }

    private void writeNumber(long number) throws IOException {
        if (out.remaining() < Long.BYTES) flush();
        out.putLong(number);
    }

    private void flush() throws IOException {
        for (out.flip(); out.hasRemaining(); ) if (channel.write(out) == 0) awaitRoom();
        out.clear();
    }

    /** Keeps an interrupt for later, because half a message would end the connection. */
    private void awaitRoom() throws IOException {
        if (hasProcessEnded) throw new EOFException();
        boolean wasInterrupted = Thread.interrupted();
        try (Selector writable = Selector.open()) {
            channel.register(writable, SelectionKey.OP_WRITE);
            writable.select(TimeUnit.SECONDS.toMillis(1)); // a close does not wake it
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    /** Tells a worker that no more calls will come. */
    public void endOutput() {
        try {
            channel.shutdownOutput();
        } catch (IOException ended) {
            // It needs no request to end.
        }
    }

    public void processEnded() {
        hasProcessEnded = true;
        readable.wakeup();
    }

    public void close() {
        try (channel) {
            readable.close();
            for (WorkerOutput output : outputs) output.channel.close();
        } catch (IOException ignored) {
            // Nothing more is sent.
        }
    }
}

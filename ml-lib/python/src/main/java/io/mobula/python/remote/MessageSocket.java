package io.mobula.python.remote;

import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;

/**
 * Carries messages as 64-bit numbers in little-endian order: the kind, the counts of numbers and of blobs, the numbers, and
 * the sizes of the blobs. The blobs follow. The channel does not block, because an interrupt would otherwise close it.
 *
 * <p>Thread safety: one thread reads, and any may write.
 */
@SuppressWarnings("ByteBufferBackingArray") // both buffers are allocated here
final class MessageSocket {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int MAX_HEAP_BYTES = 1 << 20;
    private static final Kind[] KINDS = Kind.values();

    private final SocketChannel channel;
    private final Selector readable = Selector.open();
    private final ByteBuffer in = buffer().flip();
    private final ByteBuffer out = buffer();

    MessageSocket(SocketChannel channel) throws IOException {
        this.channel = channel;
        channel.configureBlocking(false).register(readable, SelectionKey.OP_READ);
    }

    private static ByteBuffer buffer() {
        return ByteBuffer.allocate(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    }

    Message read() throws IOException {
        var message = new Message(KINDS[(int) readNumber()]);
        long numbers = readNumber();
        var sizes = new long[(int) readNumber()];
        for (; numbers > 0; numbers--) message.add(readNumber());
        for (int i = 0; i < sizes.length; i++) sizes[i] = readNumber();
        for (long size : sizes) message.add(readBlob(size));
        return message;
    }

    private long readNumber() throws IOException {
        while (in.remaining() < Long.BYTES) fill();
        return in.getLong();
    }

    private MemorySegment readBlob(long size) throws IOException {
        MemorySegment blob = size <= MAX_HEAP_BYTES
                ? MemorySegment.ofArray(new byte[(int) size])
                : Arena.ofAuto().allocate(size, 64);
        for (long at = 0; at < size; ) {
            if (!in.hasRemaining()) fill();
            int count = (int) Math.min(in.remaining(), size - at);
            MemorySegment.copy(in.array(), in.position(), blob, ValueLayout.JAVA_BYTE, at, count);
            in.position(in.position() + count);
            at += count;
        }
        return blob;
    }

    private void fill() throws IOException {
        try {
            readable.select(_ -> {});
        } catch (ClosedSelectorException closed) {
            throw new EOFException();
        }
        if (channel.read(in.compact()) < 0) throw new EOFException();
        in.flip();
    }

    @SuppressWarnings("EnumOrdinal") // both ends are of one release, and a test compares their lists
    synchronized void write(Message message) throws IOException {
        out.clear();
        writeNumber(message.kind.ordinal());
        writeNumber(message.numbers.size());
        writeNumber(message.blobs.size());
        for (long number : message.numbers) writeNumber(number);
        for (MemorySegment blob : message.blobs) writeNumber(blob.byteSize());
        for (MemorySegment blob : message.blobs) {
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
        boolean wasInterrupted = Thread.interrupted();
        try (Selector writable = Selector.open()) {
            channel.register(writable, SelectionKey.OP_WRITE);
            writable.select(TimeUnit.SECONDS.toMillis(1)); // a close does not wake it
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }

    void close() {
        try (channel) {
            readable.close();
        } catch (IOException ignored) {
            // Nothing more is sent.
        }
    }
}

package io.mobula.attach.message;

import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the messages of a {@link Connection} in their order. Messages that arrive during a write share the next one.
 *
 * <p>A thread of its own writes, and exists only while messages wait. A sender's thread may run user code and be
 * interrupted at any time, and an interrupt during a write would close the channel.
 *
 * <p>Thread safety: any thread.
 */
final class MessageWriter {
    /** A write takes no further messages once it has this size. */
    private static final int BYTES_PER_WRITE = 64 << 10;

    private final Sink sink;

    /** Guarded by this, like {@link #writing}. Each message has a waiting thread or an open request, which limits their number. */
    private final ArrayDeque<Waiting> queue = new ArrayDeque<>();

    private boolean writing;

    @FunctionalInterface
    interface Sink {
        void writeFully(ByteBuffer frames) throws IOException;
    }

    private record Waiting(Supplier<byte[]> message, CompletableFuture<Void> written) {}

    MessageWriter(Sink sink) {
        this.sink = sink;
    }

    /** See {@link Connection#send}. */
    CompletableFuture<Void> add(Supplier<byte[]> message) {
        var waiting = new Waiting(message, new CompletableFuture<>());
        synchronized (this) {
            queue.add(waiting);
            if (writing) return waiting.written();
            writing = true;
        }
        Threads.virtual("attach-writer").start(this::writeAll);
        return waiting.written();
    }

    private void writeAll() {
        do writeSome();
        while (continues());
    }

    private synchronized boolean continues() {
        writing = !queue.isEmpty();
        return writing;
    }

    private synchronized @Nullable Waiting next() {
        return queue.poll();
    }

    private void writeSome() {
        var messages = new ArrayList<byte[]>();
        var results = new ArrayList<CompletableFuture<Void>>();
        int bytes = 0;
        for (Waiting one; bytes < BYTES_PER_WRITE && (one = next()) != null; ) {
            try {
                messages.add(checked(one.message().get()));
                results.add(one.written());
                bytes += Integer.BYTES + messages.getLast().length;
            } catch (Throwable notEncoded) { // if this thread ended, no other would take its place
                one.written().completeExceptionally(notEncoded);
            }
        }
        try {
            sink.writeFully(frames(messages, bytes));
            results.forEach(written -> written.complete(null));
        } catch (Throwable failed) {
            results.forEach(written -> written.completeExceptionally(failed));
        }
    }

    private static byte[] checked(byte[] message) throws AttachProtocolException {
        if (message.length <= Connection.MAX_MESSAGE_BYTES) return message;
        throw new AttachProtocolException(
                "a message of " + message.length + " bytes is too long, allowed are " + Connection.MAX_MESSAGE_BYTES);
    }

    private static ByteBuffer frames(List<byte[]> messages, int bytes) {
        ByteBuffer frames = ByteBuffer.allocate(bytes);
        for (byte[] message : messages) frames.putInt(message.length).put(message);
        return frames.flip();
    }
}

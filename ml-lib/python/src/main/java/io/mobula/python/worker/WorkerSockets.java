package io.mobula.python.worker;

import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Set;

/**
 * The two sockets of a worker. A thread that waits for messages prints the worker's output meanwhile, so the lines belong
 * to its task. Used by one thread at a time; any thread may close it.
 */
final class WorkerSockets {
    private static final int BUFFER_BYTES = 1 << 17;

    private final SocketChannel messages;
    private final SocketChannel output;
    private final Selector selector = Selector.open();
    private final SelectionKey messageKey;
    private final SelectionKey outputKey;
    private final ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
    private final WorkerOutput printed = new WorkerOutput();
    private volatile boolean hasProcessEnded;

    WorkerSockets(SocketChannel messages, SocketChannel output) throws IOException {
        this.messages = messages;
        this.output = output;
        messageKey = messages.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        outputKey = output.configureBlocking(false).register(selector, SelectionKey.OP_READ);
    }

    void write(MemorySegment bytes) throws IOException, InterruptedException {
        for (long at = 0; at < bytes.byteSize(); ) {
            if (!out.hasRemaining()) flush();
            int count = (int) Math.min(out.remaining(), bytes.byteSize() - at);
            MemorySegment.copy(bytes, ValueLayout.JAVA_BYTE, at, out.array(), out.position(), count);
            out.position(out.position() + count);
            at += count;
        }
    }

    void flush() throws IOException, InterruptedException {
        out.flip();
        while (out.hasRemaining()) if (messages.write(out) == 0) await(SelectionKey.OP_WRITE);
        out.clear();
    }

    /** Fills the segment. */
    void read(MemorySegment bytes) throws IOException, InterruptedException {
        for (long at = 0; at < bytes.byteSize(); ) {
            while (!in.hasRemaining()) {
                await(SelectionKey.OP_READ);
                if (messages.read(in.clear()) < 0) throw new EOFException();
                in.flip();
            }
            int count = (int) Math.min(in.remaining(), bytes.byteSize() - at);
            MemorySegment.copy(in.array(), in.position(), bytes, ValueLayout.JAVA_BYTE, at, count);
            in.position(in.position() + count);
            at += count;
        }
    }

    /** All that the worker has printed before it sent a message is printed before this returns for that message. */
    private void await(int operation) throws IOException, InterruptedException {
        try {
            messageKey.interestOps(operation);
            while (true) {
                boolean wasDead = hasProcessEnded; // a process that it has forked may keep the sockets open
                Set<SelectionKey> ready = selector.selectedKeys();
                ready.clear();
                var _ = wasDead ? selector.selectNow() : selector.select();
                if (Thread.interrupted()) throw new InterruptedException();
                if (ready.contains(outputKey) && !printed.copyFrom(output)) outputKey.cancel();
                if (ready.contains(messageKey)) return;
                if (wasDead) throw new EOFException();
            }
        } catch (ClosedSelectorException | CancelledKeyException closed) {
            throw new EOFException();
        }
    }

    /** Whether the other side of an idle connection is still there. */
    boolean isOpen() {
        try {
            return messages.read(ByteBuffer.allocate(1)) == 0;
        } catch (IOException broken) {
            return false;
        }
    }

    WorkerOutput printed() {
        return printed;
    }

    /** Prints the output that is left after the process has ended. */
    void printRest() {
        try {
            var _ = printed.copyFrom(output);
        } catch (IOException closed) {
            // Another thread has closed the worker, and nobody waits for its output.
        }
        printed.endLine();
    }

    /** Tells the worker that no more calls will come. */
    void endMessages() throws IOException {
        messages.shutdownOutput();
    }

    void processEnded() {
        hasProcessEnded = true;
        selector.wakeup();
    }

    void close() {
        try (messages;
                output) {
            selector.close();
        } catch (IOException ignored) {
            // The process has ended, so nothing is lost.
        }
    }
}

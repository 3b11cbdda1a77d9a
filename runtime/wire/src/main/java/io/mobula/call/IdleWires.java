package io.mobula.call;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Waits for input on all parked connections of a process, on one thread (SES-7). It is a platform thread, because tasks
 * may occupy all carriers of virtual threads, and their cancellation must still arrive.
 *
 * <p>Thread safety: any thread.
 */
final class IdleWires implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(IdleWires.class);

    // Guarded by this. The selector and its thread are made for the first idle connection.
    private @Nullable Selector selector;
    private boolean closed;

    /** Runs {@code onInput} whenever the socket has input, until the key's interest is cleared. It must not block. */
    synchronized SelectionKey watch(SocketChannel socket, Runnable onInput) throws IOException {
        if (closed) throw new ClosedChannelException();
        Selector present = selector == null ? start() : selector;
        try {
            SelectionKey key = socket.register(present, SelectionKey.OP_READ, onInput);
            present.wakeup();
            return key;
        } catch (CancelledKeyException | ClosedSelectorException e) {
            throw new ClosedChannelException();
        }
    }

    private Selector start() throws IOException {
        Selector fresh = Selector.open();
        try {
            Threads.daemon("session-idle").start(() -> run(fresh));
        } catch (OutOfMemoryError noThread) {
            fresh.close();
            throw new IOException(noThread);
        }
        selector = fresh;
        return fresh;
    }

    private static void run(Selector selector) {
        while (selector.isOpen()) {
            try {
                selector.select(key -> ((Runnable) key.attachment()).run());
            } catch (IOException | RuntimeException | Error e) { // the other connections still need this thread
                if (selector.isOpen()) LOG.error("Could not watch idle connections", e);
            }
        }
    }

    @Override
    public void close() {
        Selector last;
        synchronized (this) {
            closed = true;
            last = selector;
        }
        try {
            if (last != null) last.close();
        } catch (IOException e) {
            LOG.debug("The selector of idle connections was not closed: {}", e.toString());
        }
    }
}

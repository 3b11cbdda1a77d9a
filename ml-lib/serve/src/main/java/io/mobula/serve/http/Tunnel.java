package io.mobula.serve.http;

import java.io.ByteArrayOutputStream;
import java.util.Optional;

/** A client's connection after an answer with status 101, which carries plain bytes in both directions. Thread safety: one reader and one writer. */
public final class Tunnel {
    /** The listener reads no more from the client while so many bytes wait. */
    private static final int MAX_UNREAD_BYTES = 32 << 10;

    private final Chunks toClient;
    private final Runnable whenRead;

    /** Guarded by this object, like the next field. */
    private final ByteArrayOutputStream unread = new ByteArrayOutputStream();

    private boolean isClosed;

    /** @param whenRead lets the connection read again */
    Tunnel(Chunks toClient, Runnable whenRead) {
        this.toClient = toClient;
        this.whenRead = whenRead;
    }

    /** Its end closes the connection. The owner of the tunnel must end it, also after the client has left. */
    public Chunks toClient() {
        return toClient;
    }

    /** Waits for bytes of the client. Empty when the connection is closed and all were read. */
    public Optional<byte[]> read() throws InterruptedException {
        byte[] bytes;
        synchronized (this) {
            while (unread.size() == 0 && !isClosed) wait();
            bytes = unread.toByteArray();
            unread.reset();
        }
        if (bytes.length >= MAX_UNREAD_BYTES) whenRead.run();
        return bytes.length == 0 ? Optional.empty() : Optional.of(bytes);
    }

    synchronized void arrived(byte[] bytes) {
        unread.writeBytes(bytes);
        notifyAll();
    }

    synchronized boolean isFull() {
        return unread.size() >= MAX_UNREAD_BYTES;
    }

    synchronized void closed() {
        isClosed = true;
        notifyAll();
    }
}

package io.mobula.call;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A connection that reads and writes unencrypted bytes, whether or not the socket uses TLS. It blocks if its socket
 * does. Reads return 0 for "nothing yet" and -1 for the end, as sockets do.
 *
 * <p>Bytes that a non-blocking {@code write} did not accept must be offered again first, because some of them may
 * already be on their way.
 *
 * <p>Thread safety: one thread reads and one writes at a time; any thread may close.
 */
public sealed interface Conduit extends ByteChannel permits PlainConduit, TlsConduit {
    /** A connection without TLS. */
    static Conduit plain(SocketChannel socket) {
        return new PlainConduit(socket);
    }

    /** Writes several buffers in order. On a blocking socket, writes all of them. */
    long write(ByteBuffer[] parts) throws IOException;

    /** Whether bytes can be read although the socket has none. Ask this before waiting on the socket. */
    boolean hasBuffered();

    /** The socket, for waiting and for setting its blocking mode. Only the conduit reads and writes it. */
    SocketChannel socket();

    /** Whether the connection may cross a network. A Unix socket has TLS only if it leads into an SSH tunnel. */
    default boolean isOverNetwork() throws IOException {
        return this instanceof TlsConduit || socket().getLocalAddress() instanceof InetSocketAddress;
    }

    /** The peer's verified certificate chain, with its own certificate first; empty if it showed none. */
    List<X509Certificate> peerChain();
}

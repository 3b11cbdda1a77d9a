package io.mobula.api.spi;

import io.mobula.api.Mobula;
import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/**
 * TCP connections for libraries whose tasks or actors talk to each other directly. They follow the settings of the
 * node: its range of ports, and TLS with the certificates of both nodes.
 *
 * <p>A secured channel blocks if its socket does. Use the socket only to wait and to set the blocking mode, and wait
 * only after the channel has read or written 0 bytes. Offer bytes that a write did not accept again, before any others.
 *
 * <p>Thread safety: any thread.
 */
public interface NodeSockets {
    /** Any free port, and no TLS. */
    NodeSockets PLAIN = new PlainSockets();

    /** The sockets of the node that runs this session's task or actor. {@link #PLAIN} in a driver and when embedded. */
    static NodeSockets of(Mobula session) {
        return Providers.get().sockets(session);
    }

    /** Listens on a free port of the node's range. If there is none, the exception names the range and its setting. */
    ServerSocketChannel listen(String host, int backlog) throws IOException;

    /** Secures a socket that was accepted. Fails unless the other side is a node of this cluster, if TLS is on. */
    ByteChannel secureAccepted(SocketChannel socket, Duration limit) throws IOException;

    /** Secures a socket that was connected to this host. Fails unless a node at that host answers, if TLS is on. */
    ByteChannel secureDialed(SocketChannel socket, String host, Duration limit) throws IOException;

    /** The ports in words, for messages: {@code the ports 17400-17999 (node.port-range)} or {@code all ports}. */
    String ports();
}

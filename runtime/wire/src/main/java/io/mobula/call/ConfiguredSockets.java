package io.mobula.call;

import io.mobula.api.spi.NodeSockets;
import io.mobula.tls.Credentials;
import io.mobula.tls.NodeCertificate;
import io.mobula.tls.TlsRefusedException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The {@link NodeSockets} of a node and its executors.
 *
 * @param firstPort the first port of the range; 0 for any free port
 * @param tls the node's certificates; empty if TLS is off
 */
public record ConfiguredSockets(int firstPort, int lastPort, Optional<Credentials> tls) implements NodeSockets {
    /** Begins at a random port, so that a new process seldom gets connections meant for one that has just ended. */
    @Override
    public ServerSocketChannel listen(String host, int backlog) throws IOException {
        if (firstPort == 0) return NodeSockets.PLAIN.listen(host, backlog);
        InetAddress address = InetAddress.getByName(host);
        int count = lastPort - firstPort + 1;
        int start = ThreadLocalRandom.current().nextInt(count);
        for (int i = 0; i < count; i++) {
            Optional<ServerSocketChannel> bound = bind(address, firstPort + (start + i) % count, backlog);
            if (bound.isPresent()) return bound.get();
        }
        NodeSockets.PLAIN.listen(host, backlog).close(); // throws if the address is at fault, and not the ports
        throw new BindException("all ports from " + firstPort + " to " + lastPort + " are in use on " + host
                + ". Widen mobula.node.port-range");
    }

    private static Optional<ServerSocketChannel> bind(InetAddress address, int port, int backlog) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            return Optional.of(server.bind(new InetSocketAddress(address, port), backlog));
        } catch (IOException e) {
            server.close();
            if (e instanceof BindException) return Optional.empty();
            throw e;
        }
    }

    @Override
    public ByteChannel secureAccepted(SocketChannel socket, Duration limit) throws IOException {
        if (tls.isEmpty()) return socket;
        return TlsHandshake.on(socket, tls.get().answeringNodes(), System.nanoTime() + limit.toNanos());
    }

    @Override
    public ByteChannel secureDialed(SocketChannel socket, String host, Duration limit) throws IOException {
        if (tls.isEmpty()) return socket;
        Conduit conduit = TlsHandshake.on(socket, tls.get().dialing(), System.nanoTime() + limit.toNanos());
        NodeCertificate certificate = NodeCertificate.of(conduit.peerChain().getFirst());
        if (certificate.covers(host) || socket.socket().getInetAddress().isLoopbackAddress()) return conduit;
        conduit.close();
        throw new TlsRefusedException(
                "its certificate is for " + certificate + ", but the expected peer is at " + host);
    }

    @Override
    public String ports() {
        return firstPort == 0
                ? "all ports (or set node.port-range)"
                : "the ports " + firstPort + "-" + lastPort + " (node.port-range)";
    }
}

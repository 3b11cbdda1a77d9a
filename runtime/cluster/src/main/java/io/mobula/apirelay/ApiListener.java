package io.mobula.apirelay;

import io.mobula.config.ApiConfig;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/** Accepts connections on the port of the control API, and relays each to the {@link ServerProcess}. */
public final class ApiListener implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(ApiListener.class);

    /** Further connections wait in the operating system's queue. */
    private static final int MOST_CONNECTIONS = 1_024;

    private static final int BUFFER_BYTES = 8 << 10;

    /** The time for a client to read its last answer. Closing a socket with unread input would discard that answer. */
    private static final Duration LINGER = Duration.ofSeconds(2);

    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(200);

    private final ServerSocketChannel listener;
    private final ServerProcess server;
    private final Semaphore places = new Semaphore(MOST_CONNECTIONS);

    private ApiListener(ServerSocketChannel listener, ServerProcess server) {
        this.listener = listener;
        this.server = server;
    }

    /**
     * Listens on the preferred port, or on another one if it is taken.
     *
     * @param previous the port before the node's restart
     * @throws IOException if no port of the host can be bound
     */
    public static ApiListener open(String host, ApiConfig.Port preferred, OptionalInt previous, ServerProcess server)
            throws IOException {
        IOException failure = new IOException("the host is not known");
        if (new InetSocketAddress(host, 0).isUnresolved()) throw failure;
        for (int port : ApiPorts.candidates(preferred, previous)) {
            ServerSocketChannel channel = ServerSocketChannel.open();
            try {
                channel.bind(new InetSocketAddress(host, port), MOST_CONNECTIONS);
            } catch (IOException taken) {
                channel.close();
                failure = taken;
                continue;
            }
            var opened = new ApiListener(channel, server);
            Threads.daemon("mobula-api-listener").start(opened::accept);
            return opened;
        }
        throw failure;
    }

    public int port() {
        return listener.socket().getLocalPort();
    }

    private void accept() {
        while (listener.isOpen()) {
            places.acquireUninterruptibly();
            try {
                SocketChannel client = listener.accept();
                start(() -> relay(client));
            } catch (IOException failed) { // closed, or out of file descriptors
                places.release();
                LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos());
            }
        }
    }

    private void relay(SocketChannel client) {
        try (client;
                SocketChannel inner = server.connect()) {
            client.setOption(StandardSocketOptions.TCP_NODELAY, true);
            client.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
            String header = proxyHeader(
                    (InetSocketAddress) client.getRemoteAddress(), (InetSocketAddress) client.getLocalAddress());
            inner.write(ByteBuffer.wrap(header.getBytes(StandardCharsets.US_ASCII)));
            Thread requests = start(() -> copyRequests(client, inner));
            copy(inner, client);
            var _ = requests.join(LINGER);
        } catch (IOException | InterruptedException e) {
            LOG.debug("A connection to the control API ended", e);
        } finally {
            places.release();
        }
    }

    /** Copies until the client ends. If the server stops reading first, the rest is discarded. */
    private static void copyRequests(SocketChannel client, SocketChannel inner) {
        copy(client, inner);
        try {
            var rest = ByteBuffer.allocate(BUFFER_BYTES);
            while (client.read(rest) >= 0) rest.clear();
        } catch (IOException ended) {
            LOG.trace("The client has left", ended);
        }
    }

    /** Copies until either side ends, and passes the end on. */
    private static void copy(SocketChannel from, SocketChannel to) {
        var buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            try {
                while (from.read(buffer) >= 0) {
                    buffer.flip();
                    while (buffer.hasRemaining()) to.write(buffer);
                    buffer.clear();
                }
            } finally {
                to.shutdownOutput();
            }
        } catch (IOException ended) {
            LOG.trace("A side of a connection has ended", ended);
        }
    }

    /** Tells the server the client's address. Source: version 1 of HAProxy's PROXY protocol. */
    static String proxyHeader(InetSocketAddress client, InetSocketAddress local) {
        return "PROXY " + (client.getAddress() instanceof Inet6Address ? "TCP6 " : "TCP4 ") + withoutZone(client) + " "
                + withoutZone(local) + " " + client.getPort() + " " + local.getPort() + "\r\n";
    }

    private static String withoutZone(InetSocketAddress address) {
        return address.getAddress().getHostAddress().replaceFirst("%.*", "");
    }

    private static Thread start(Runnable work) {
        return Threads.virtual("api-relay").start(work);
    }

    /** Also stops the server, which ends all connections. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            LOG.debug("Could not close the port of the control API", e);
        }
        server.close();
    }
}

package io.mobula.call;

import io.mobula.api.error.ConnectionException;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;

/**
 * Accepts connections from other processes: on a TCP port, and on a Unix socket for processes of the same host.
 *
 * <p>Failure: an unknown peer can use only its own connection, one thread and 64 KiB, for {@link #HANDSHAKE_TIMEOUT}. At
 * most {@link #MAX_HANDSHAKES} connections are in their handshake; others wait in the system's backlog.
 */
public final class Listener implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(Listener.class);

    /** The largest number of connections in their handshake. */
    static final int MAX_HANDSHAKES = 64;

    static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    /** For Unix sockets. Only this user's processes can connect there, and a slow one is starved, not cut off. */
    static final Duration LOCAL_HANDSHAKE_TIMEOUT = Duration.ofSeconds(30);

    /** Pause after a failed accept, which mostly means that file descriptors have run out. */
    private static final long ACCEPT_PAUSE_NANOS = 50_000_000;

    /** The time that {@link #close} waits for the accepting threads. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The addresses to listen at.
     *
     * @param unix the Unix socket; empty if processes of the same host use TCP, too
     */
    public record Places(InetSocketAddress tcp, Optional<Path> unix) {}

    /**
     * The services that check and serve connections.
     *
     * @param bulk serves bulk connections and connections to the journal
     * @param forwarder forwards connections meant for another process; empty if these are refused
     */
    public record Services(
            Gate gate,
            Sessions sessions,
            ConnectionConsumer bulk,
            ConnectionConsumer attach,
            Optional<Forwarder> forwarder) {
        public Services(Gate gate, Sessions sessions, ConnectionConsumer bulk, ConnectionConsumer attach) {
            this(gate, sessions, bulk, attach, Optional.empty());
        }
    }

    private final HandshakeAcceptor reception;
    private final BoundSockets sockets;
    private final Semaphore handshakes = new Semaphore(MAX_HANDSHAKES);
    private final Set<Thread> inHandshake = ConcurrentHashMap.newKeySet();
    private final List<Thread> acceptors = new ArrayList<>();
    private volatile boolean closed;

    private Listener(HandshakeAcceptor reception, BoundSockets sockets) {
        this.reception = reception;
        this.sockets = sockets;
    }

    /**
     * Starts to listen.
     *
     * @throws ConnectionException PORT_IN_USE if another process has the port or the socket file
     */
    public static Listener open(Places places, Services services) {
        return open(places, services, Optional.empty());
    }

    /**
     * Starts to listen.
     *
     * @param tls the TLS settings; if present, the TCP port accepts only TLS
     */
    public static Listener open(Places places, Services services, Optional<TlsAnswering> tls) {
        return open(BoundSockets.bind(places), services, tls);
    }

    /** Starts to accept on sockets that were bound earlier. Closing the listener closes them. */
    public static Listener open(BoundSockets sockets, Services services, Optional<TlsAnswering> tls) {
        Listener listener = new Listener(new HandshakeAcceptor(services, tls), sockets);
        sockets.channels().forEach(listener::start);
        return listener;
    }

    /** The TCP address, with the actual port if 0 was requested. */
    public Address.Tcp address() {
        return sockets.address();
    }

    public Optional<Address.Unix> unixAddress() {
        return sockets.unixAddress();
    }

    private void start(ServerSocketChannel server) {
        acceptors.add(Threads.daemon("acceptor").start(() -> accept(server)));
    }

    private void accept(ServerSocketChannel server) {
        while (!closed) {
            handshakes.acquireUninterruptibly();
            try {
                SocketChannel channel = server.accept();
                boolean served = false;
                try {
                    if (closed) return;
                    Threads.daemon("handshake").start(() -> serve(channel));
                    served = true;
                } finally {
                    if (!served) channel.close();
                }
            } catch (IOException | OutOfMemoryError e) { // also thrown when no further threads can be started
                handshakes.release();
                if (closed) return;
                LOG.warn("Accepting a connection failed: {}", e.toString());
                LockSupport.parkNanos(this, ACCEPT_PAUSE_NANOS);
            }
        }
    }

    private void serve(SocketChannel channel) {
        Optional<HandshakeAcceptor.Welcomed> welcomed = Optional.empty();
        inHandshake.add(Thread.currentThread());
        try {
            TcpOptions.set(channel, channel.getLocalAddress());
            Duration timeout = channel.getLocalAddress() instanceof UnixDomainSocketAddress
                    ? LOCAL_HANDSHAKE_TIMEOUT
                    : HANDSHAKE_TIMEOUT;
            welcomed = reception.receive(channel, System.nanoTime() + timeout.toNanos());
        } catch (IOException | RuntimeException e) {
            LOG.debug("A handshake failed: {}", e.toString());
        } finally {
            handshakes.release();
            inHandshake.remove(Thread.currentThread());
        }
        try {
            boolean taken = false;
            try {
                if (welcomed.isEmpty() || closed) return;
                welcomed.get().go();
                taken = true;
            } finally {
                if (!taken) channel.close(); // otherwise the other end would wait for an answer
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            LOG.warn("A connection failed after its handshake: {}", e.toString());
        }
    }

    /** Accepts no more connections. Accepted ones stay open, because they belong to their consumers. */
    @Override
    public void close() {
        closed = true;
        sockets.close();
        inHandshake.forEach(Thread::interrupt);
        handshakes.release(acceptors.size());
        acceptors.forEach(this::join); // the system accepts further connections until these threads have ended
    }

    private void join(Thread acceptor) {
        try {
            acceptor.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

package io.mobula.call;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;

/** Holds the port of a node that has not joined its cluster yet, and tells each dialer why it is refused. */
public final class NotReadyListener implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(NotReadyListener.class);
    private static final int MAX_HANDSHAKES = 16;

    private final BoundSockets sockets;
    private final Gate gate;
    private final Optional<TlsAnswering> tls;
    private final Semaphore handshakes = new Semaphore(MAX_HANDSHAKES);
    private final Thread acceptor;

    /** @param gate gives the reason for the refusal; a dialer that it admits gets no answer */
    public NotReadyListener(InetSocketAddress address, Gate gate, Optional<TlsAnswering> tls) {
        this.sockets = BoundSockets.bind(new Listener.Places(address, Optional.empty()));
        this.gate = gate;
        this.tls = tls;
        this.acceptor = Threads.daemon("not-ready-acceptor")
                .unstarted(() -> accept(sockets.channels().getFirst()));
        acceptor.start();
    }

    private void accept(ServerSocketChannel server) {
        try {
            while (true) {
                SocketChannel socket = server.accept();
                if (handshakes.tryAcquire()) Threads.virtual("not-ready").start(() -> refuse(socket));
                else socket.close();
            }
        } catch (IOException ended) {
            sockets.close();
        }
    }

    private void refuse(SocketChannel socket) {
        long deadlineNanos = System.nanoTime() + Listener.HANDSHAKE_TIMEOUT.toNanos();
        try (socket;
                Conduit conduit = tls.isPresent() ? tls.get().secure(socket, deadlineNanos) : Conduit.plain(socket);
                var io = new HandshakeIo(conduit, deadlineNanos)) {
            if (gate.admit(HandshakeCodec.hello(io.read())) instanceof Gate.Verdict.Rejected(var code, var text))
                io.write(HandshakeCodec.encode(new Answer.Reject(code, text)));
        } catch (IOException | FrameInvalidException e) {
            LOG.debug("A handshake failed: {}", e.toString());
        } finally {
            handshakes.release();
        }
    }

    /** Returns when the port is free. */
    @Override
    public void close() {
        sockets.close();
        try {
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

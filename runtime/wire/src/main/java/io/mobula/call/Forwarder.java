package io.mobula.call;

import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Connects processes that cannot reach each other: this node dials the one in the name of the other and passes the bytes on.
 *
 * <p>The sender shows its token here and there. A sender's certificate is checked only here. Only drivers and the processes in this node's own view are reached, and nothing is forwarded twice.
 *
 * @param tls of this node, whose certificate the process sees
 * @param addresses of the processes in this node's view
 * @param drivers the way to drivers, which have no address
 */
public record Forwarder(Optional<TlsDialing> tls, PeerAddresses addresses, CallBacks drivers) {
    private static final Logger LOG = LazyLogger.of(Forwarder.class);
    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(2);
    private static final int BUFFER_BYTES = 64 << 10;

    /** Whether this node would forward such a connection. */
    boolean takes(Hello hello, Purpose.ToProcess purpose) {
        return hello.from().sender().isPresent()
                && hello.forwardedBy().isEmpty()
                && (!purpose.to().isNode() || addresses.of(purpose.to()).isPresent());
    }

    /** Dials the process that is meant, in the name of the sender. */
    Dialer.Dialed dial(ProcessId self, Hello hello, Purpose.ToProcess purpose)
            throws IOException, FrameInvalidException, RejectedException {
        if (!purpose.to().isNode()) return dialDriver(self, hello.from(), purpose);
        Address address = addresses.of(purpose.to()).orElseThrow(() -> new IOException("it has just left"));
        return new Dialer(hello.from(), tls, Optional.of(self)).dialOnce(address, purpose, DIAL_TIMEOUT);
    }

    /** The driver gets no credentials of the sender: it trusts this node, which has checked them. */
    private Dialer.Dialed dialDriver(ProcessId self, Identity sender, Purpose.ToProcess purpose)
            throws IOException, FrameInvalidException, RejectedException {
        var named = Identity.of(sender.cluster(), Token.of(""), sender.sender().orElseThrow(), sender.host());
        Conduit calledBack = drivers.await(purpose.to(), DIAL_TIMEOUT);
        try {
            return new Dialer(named, tls, Optional.of(self))
                    .greet(calledBack, purpose, System.nanoTime() + DIAL_TIMEOUT.toNanos());
        } catch (IOException | FrameInvalidException | RejectedException | RuntimeException e) {
            calledBack.close();
            throw e;
        }
    }

    /** Passes bytes on in both directions until either end closes. Both conduits are in blocking mode. */
    static void join(ProcessId sender, Conduit one, Conduit other) {
        LOG.debug("Connections of {} are forwarded", sender);
        carry("forward-to-" + sender, one, other);
        carry("forward-from-" + sender, other, one);
    }

    private static void carry(String name, Conduit from, Conduit to) {
        Threads.virtual(name).start(() -> {
            try (from;
                    to) {
                ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
                while (from.read(buffer.clear()) >= 0) {
                    buffer.flip();
                    while (buffer.hasRemaining()) to.write(buffer);
                }
            } catch (IOException closed) {
                LOG.debug("A forwarded connection has ended: {}", closed.toString());
            }
        });
    }
}

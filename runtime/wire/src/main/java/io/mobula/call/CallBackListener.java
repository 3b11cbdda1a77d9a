package io.mobula.call;

import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Accepts the connections of other drivers in a driver, which has no {@link Listener}. It dials the node that forwards
 * such a connection, and then answers the handshake as a listener would (ATT-8).
 *
 * <p>Thread safety: any thread.
 */
public final class CallBackListener {
    private static final Logger LOG = LazyLogger.of(CallBackListener.class);

    private final Dialer dialer;
    private final PeerAddresses addresses;
    private final HandshakeAcceptor acceptor;

    /** @param bulk serves the bulk connections */
    public CallBackListener(Dialer dialer, PeerAddresses addresses, Sessions sessions, ConnectionConsumer bulk) {
        this.dialer = dialer;
        this.addresses = addresses;
        ProcessId self = dialer.self().sender().orElseThrow();
        // The node has checked the sender's credentials.
        Gate gate = hello -> hello.purpose() instanceof Purpose.Session || hello.purpose() instanceof Purpose.Bulk
                ? new Gate.Verdict.Admitted(self)
                : new Gate.Verdict.Rejected(RejectCode.HELLO_INVALID, "a driver takes only sessions and bulk data");
        var services = new Listener.Services(gate, sessions, bulk, (_, _) -> {});
        acceptor = new HandshakeAcceptor(services, Optional.empty());
    }

    /** Takes one connection from the node, in the background. After a failure, the other driver dials again. */
    public void callBack(ProcessId node) {
        Threads.daemon("call-back").start(() -> {
            try {
                Optional<Address> address = addresses.of(node);
                if (address.isPresent()) accept(node, address.get());
            } catch (IOException | RuntimeException e) {
                LOG.debug("Calling {} back failed: {}", node, e.toString());
            }
        });
    }

    private void accept(ProcessId node, Address address) throws IOException {
        Conduit connection = dialer.dial(address, new Purpose.CallBack(node), Listener.HANDSHAKE_TIMEOUT)
                .channel();
        try {
            var welcomed = acceptor.receive(connection, System.nanoTime() + Listener.HANDSHAKE_TIMEOUT.toNanos());
            if (welcomed.isPresent()) welcomed.get().go();
        } catch (IOException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }
}

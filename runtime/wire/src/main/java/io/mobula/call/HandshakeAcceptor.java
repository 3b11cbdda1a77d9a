package io.mobula.call;

import io.mobula.core.id.ProcessId;
import io.mobula.release.ThisRelease;
import io.mobula.system.LazyLogger;
import io.mobula.tls.TlsRefusedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * The acceptor's side of a handshake: reads the dialer's message, checks it and answers.
 *
 * <p>Thread safety: one thread per connection, any number of connections.
 */
final class HandshakeAcceptor {
    private static final Logger LOG = LazyLogger.of(HandshakeAcceptor.class);

    /** Starts to serve an accepted connection. */
    @FunctionalInterface
    interface Welcomed {
        void go() throws IOException;
    }

    @FunctionalInterface
    private interface Next {
        void go(Conduit channel) throws IOException;
    }

    private sealed interface Plan {
        record Refuse(RejectCode code, String text) implements Plan {}

        /** The connection cannot be forwarded. The dialer reports that, so it is not logged here. */
        record NoWay(String text) implements Plan {}

        /**
         * Accepts the connection.
         *
         * @param self the process to which the dialer is connected
         */
        record Welcome(ProcessId self, long received, Next then) implements Plan {}
    }

    private final Listener.Services services;
    private final Optional<TlsAnswering> tls;

    HandshakeAcceptor(Listener.Services services, Optional<TlsAnswering> tls) {
        this.services = services;
        this.tls = tls;
    }

    /**
     * Performs one handshake.
     *
     * @return empty if the connection was refused or was no Mobula connection; it is then closed, and the reason is in
     * the log
     */
    Optional<Welcomed> receive(SocketChannel socket, long deadlineNanos) throws IOException {
        Optional<Conduit> conduit = conduit(socket, deadlineNanos);
        if (conduit.isEmpty()) return Optional.empty();
        return receive(conduit.get(), deadlineNanos);
    }

    /** Performs one handshake on a connection that needs no further TLS. */
    Optional<Welcomed> receive(Conduit channel, long deadlineNanos) throws IOException {
        Optional<Next> next = shakeHands(channel, deadlineNanos);
        if (next.isEmpty()) channel.close();
        return next.map(then -> () -> then.go(channel));
    }

    /** Adds TLS to TCP connections. Unix sockets use none (TLS-3). */
    private Optional<Conduit> conduit(SocketChannel socket, long deadlineNanos) throws IOException {
        if (tls.isEmpty() || !(socket.getRemoteAddress() instanceof InetSocketAddress dialer))
            return Optional.of(Conduit.plain(socket));
        try {
            return Optional.of(tls.get().secure(socket, deadlineNanos));
        } catch (TlsHandshake.PlainPeerException e) {
            Conduit plain = Conduit.plain(socket);
            try (HandshakeIo io = new HandshakeIo(plain, deadlineNanos)) {
                refuse(io, new Answer.Reject(RejectCode.TLS_REQUIRED, "this node accepts only TLS"), dialer);
            }
            socket.close();
            return Optional.empty();
        } catch (TlsRefusedException e) {
            LOG.warn("Connection of {} refused: {}", dialer, e.getMessage());
            socket.close();
            return Optional.empty();
        }
    }

    private Optional<Next> shakeHands(Conduit channel, long deadlineNanos) throws IOException {
        try (HandshakeIo io = new HandshakeIo(channel, deadlineNanos)) {
            try {
                return receive(io, channel, HandshakeCodec.hello(io.read()));
            } catch (FrameInvalidException e) {
                refuse(io, new Answer.Reject(RejectCode.HELLO_INVALID, e.getMessage()), "an unknown peer");
                return Optional.empty();
            }
        }
    }

    private Optional<Next> receive(HandshakeIo io, Conduit channel, Hello hello) throws IOException {
        if (hello.protocol() != ThisRelease.protocol()) {
            String text =
                    "the node runs release %s with protocol version %d, and the program, command or node that connects is too %s: it has version %d"
                            .formatted(
                                    ThisRelease.name(),
                                    ThisRelease.protocol(),
                                    hello.protocol() < ThisRelease.protocol() ? "old" : "new",
                                    hello.protocol());
            return refuse(io, new Answer.Reject(RejectCode.VERSION_MISMATCH, text), hello.from());
        }
        return switch (services.gate().admit(hello)) {
            case Gate.Verdict.Rejected no -> refuse(io, new Answer.Reject(no.code(), no.text()), hello.from());
            case Gate.Verdict.Admitted yes ->
                switch (plan(channel, hello, yes.self())) {
                    case Plan.Refuse no -> refuse(io, new Answer.Reject(no.code(), no.text()), hello.from());
                    case Plan.NoWay(String text) -> {
                        io.write(HandshakeCodec.encode(new Answer.Reject(RejectCode.NOT_READY, text)));
                        yield Optional.empty();
                    }
                    case Plan.Welcome welcome -> {
                        io.write(HandshakeCodec.encode(new Answer.Welcome(welcome.self(), welcome.received())));
                        yield Optional.of(welcome.then());
                    }
                };
        };
    }

    private static Optional<Next> refuse(HandshakeIo io, Answer.Reject answer, Object dialer) throws IOException {
        // After a death, its peers try every node as a detour, several times a second. They report that themselves.
        LOG.atLevel(answer.code() == RejectCode.STALE_INCARNATION ? Level.DEBUG : Level.WARN)
                .log(
                        "Connection of {} refused ({}): {}. The answer to the peer: {}",
                        dialer,
                        answer.code(),
                        answer.text(),
                        answer.code().remedy());
        io.write(HandshakeCodec.encode(answer));
        return Optional.empty();
    }

    private Plan plan(Conduit channel, Hello hello, ProcessId self) {
        Optional<Answer.Reject> objection = objection(channel, hello);
        if (objection.isPresent())
            return new Plan.Refuse(objection.get().code(), objection.get().text());
        return plan(hello, self);
    }

    /**
     * The reason to refuse a dialer's certificate. Checked before sessions are looked up, because an unverified dialer
     * must not interrupt one.
     */
    private Optional<Answer.Reject> objection(Conduit channel, Hello hello) {
        return channel instanceof TlsConduit && tls.isPresent()
                ? tls.get().objection(hello, channel.peerChain())
                : Optional.empty();
    }

    private Plan plan(Hello hello, ProcessId self) {
        if (hello.purpose() instanceof Purpose.ToProcess meant && !meant.to().equals(self))
            return services.forwarder()
                    .filter(forwarder -> forwarder.takes(hello, meant))
                    .map(forwarder -> forwarded(forwarder, self, hello, meant))
                    .orElseGet(() ->
                            new Plan.Refuse(RejectCode.STALE_INCARNATION, "this is " + self + ", not " + meant.to()));
        return switch (hello.purpose()) {
            case Purpose.Session session -> session(hello, session, self);
            case Purpose.Bulk bulk ->
                hello.from().sender().isEmpty()
                        ? anonymous("a bulk connection")
                        : new Plan.Welcome(self, 0, channel -> services.bulk().accept(channel, hello));
            case Purpose.Journal _ ->
                hello.from().sender().isEmpty()
                        ? anonymous("a connection to the journal")
                        : new Plan.Welcome(self, 0, channel -> services.bulk().accept(channel, hello));
            case Purpose.CallBack _ -> callBack(hello, self);
            case Purpose.Attach _, Purpose.Relay _ ->
                new Plan.Welcome(self, 0, channel -> services.attach().accept(channel, hello));
        };
    }

    private static Plan forwarded(Forwarder forwarder, ProcessId self, Hello hello, Purpose.ToProcess meant) {
        try {
            Dialer.Dialed beyond = forwarder.dial(self, hello, meant);
            ProcessId sender = hello.from().sender().orElseThrow();
            return new Plan.Welcome(
                    beyond.welcome().self(),
                    beyond.welcome().received(),
                    channel -> Forwarder.join(sender, channel, beyond.channel()));
        } catch (RejectedException e) {
            return new Plan.Refuse(e.code(), e.getMessage());
        } catch (IOException | FrameInvalidException | RuntimeException e) {
            return new Plan.NoWay("this node cannot reach " + meant.to() + " either: " + e.getMessage());
        }
    }

    private Plan callBack(Hello hello, ProcessId self) {
        Optional<ProcessId> driver = hello.from().sender().filter(sender -> !sender.isNode());
        if (driver.isEmpty() || services.forwarder().isEmpty())
            return new Plan.Refuse(RejectCode.HELLO_INVALID, "only a driver can call back, and only a node");
        CallBacks waiting = services.forwarder().get().drivers();
        return new Plan.Welcome(self, 0, channel -> waiting.arrived(driver.get(), channel));
    }

    private static Plan anonymous(String what) {
        return new Plan.Refuse(RejectCode.HELLO_INVALID, what + " needs a sender, and this Hello names none");
    }

    private Plan session(Hello hello, Purpose.Session purpose, ProcessId self) {
        Optional<ProcessId> sender = hello.from().sender();
        if (sender.isEmpty()) return anonymous("a session");
        return switch (services.sessions().admit(sender.get(), purpose)) {
            case Sessions.Admission.Refused no -> new Plan.Refuse(no.code(), no.text());
            case Sessions.Admission.Ready(AcceptedSession session, long attempt) ->
                new Plan.Welcome(
                        self,
                        session.inbound.received(),
                        channel -> session.attach(attempt, channel, purpose.received()));
        };
    }
}

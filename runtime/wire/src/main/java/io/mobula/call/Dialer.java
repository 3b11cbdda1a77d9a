package io.mobula.call;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.SessionException;
import io.mobula.core.id.ProcessId;
import io.mobula.release.ThisRelease;
import io.mobula.ssh.Tunnel;
import io.mobula.ssh.Tunnels;
import io.mobula.tls.TlsErrorText;
import io.mobula.tls.TlsRefusedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * Opens connections and performs the handshake.
 *
 * <p>Thread safety: any thread; blocks the caller up to the timeout.
 */
public final class Dialer {
    private final Identity self;
    private final Optional<TlsDialing> tls;
    private final Optional<ProcessId> forwardedBy;
    private final Optional<Tunnels> tunnels;

    /** Dials without TLS. */
    public Dialer(Identity self) {
        this(self, Optional.empty());
    }

    /** @param tls the TLS settings for TCP; Unix sockets use no TLS */
    public Dialer(Identity self, Optional<TlsDialing> tls) {
        this(self, tls, Optional.empty());
    }

    /** @param forwardedBy the node that dials, if it does so in the name of another process */
    Dialer(Identity self, Optional<TlsDialing> tls, Optional<ProcessId> forwardedBy) {
        this(self, tls, forwardedBy, Optional.empty());
    }

    Dialer(Identity self, Optional<TlsDialing> tls, Optional<ProcessId> forwardedBy, Optional<Tunnels> tunnels) {
        this.tunnels = tunnels;
        this.forwardedBy = forwardedBy;
        this.self = self;
        this.tls = tls;
    }

    public Identity self() {
        return self;
    }

    /** A connection after a successful handshake, in blocking mode. Its owner closes it. */
    public record Dialed(Conduit channel, Answer.Welcome welcome) {}

    /**
     * Connects and performs the handshake.
     *
     * @param timeout for both together
     * @throws ConnectionException with the remedy, if no process answers or the acceptor refuses
     */
    public Dialed dial(Address address, Purpose purpose, Duration timeout) {
        try {
            return dialOnce(address, purpose, timeout);
        } catch (RejectedException e) {
            throw refused(address, e);
        } catch (SocketTimeoutException e) {
            throw new ConnectionException(
                    ErrorCode.CONNECTION_TIMED_OUT,
                    "Connection to " + address + " failed: no answer within " + timeout.toMillis()
                            + " ms. Check the address, firewalls, and that the node is not overloaded.",
                    e);
        } catch (FrameInvalidException e) {
            throw new ConnectionException(
                    ErrorCode.FRAME_INVALID,
                    "Connection to " + address + " failed: " + e.getMessage()
                            + ". Check that a Mobula node listens at this address.",
                    e);
        } catch (TlsRefusedException e) {
            String remedy = e instanceof TlsRefusedException.Closed
                    ? "Check that this is its node.port, and that neither machine is overloaded. If it refused a certificate, its log says so."
                    : "Give both sides certificates of one CA (docs/security.md).";
            throw new ConnectionException(
                    ErrorCode.TLS_REFUSED,
                    "Connection to " + address + " failed: " + e.getMessage() + ". " + remedy,
                    e);
        } catch (IOException | UnresolvedAddressException | UnsupportedOperationException e) {
            throw new ConnectionException(
                    ErrorCode.CONNECTION_REFUSED,
                    "Connection to " + address + " failed: " + cause(e) + ". Check that a node runs there.",
                    e);
        }
    }

    private static MobulaException refused(Address address, RejectedException e) {
        String message = "Connection to " + address + " was refused (" + e.code() + "): " + e.getMessage() + ". "
                + e.code().remedy();
        ErrorCode code = e.code().error();
        return code == ErrorCode.SESSION_CLOSED
                ? new SessionException(code, message, e)
                : new ConnectionException(code, message, e);
    }

    private static String cause(Exception e) {
        if (e instanceof UnresolvedAddressException) return "the host name is unknown";
        String message = e.getMessage();
        if (e instanceof TunnelDialing.Refused) return message;
        return e instanceof ConnectException || message == null ? "nobody listens there" : message;
    }

    /** Like {@link #dial(Address, Purpose, Duration)}, but connects through a node that can reach the process. */
    public Dialed dial(PeerAddresses.Detour by, Purpose.ToProcess purpose, Duration timeout)
            throws IOException, RejectedException {
        try {
            return dialOnce(by.address(), Optional.of(by.through()), purpose, timeout);
        } catch (FrameInvalidException e) {
            throw new IOException(e);
        } catch (RejectedException e) {
            // The forwarding node does not know the process, which says nothing about the process itself.
            if (e.code() == RejectCode.STALE_INCARNATION) throw new IOException(e.getMessage(), e);
            throw e;
        }
    }

    Dialed dialOnce(Address address, Purpose purpose, Duration timeout)
            throws IOException, FrameInvalidException, RejectedException {
        Optional<ProcessId> meant = purpose instanceof Purpose.ToProcess one ? Optional.of(one.to()) : Optional.empty();
        return dialOnce(address, meant, purpose, timeout);
    }

    /** @param answers the process whose certificate is expected */
    private Dialed dialOnce(Address address, Optional<ProcessId> answers, Purpose purpose, Duration timeout)
            throws IOException, FrameInvalidException, RejectedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        if (tunnels.isPresent() && tls.isPresent() && address instanceof Address.Tcp tcp) {
            Optional<Tunnel> tunnel = tunnels.get().to(tcp.host(), tcp.port());
            if (tunnel.isPresent())
                return greetOrClose(
                        address, new TunnelDialing(tunnel.get(), tls.get()).open(answers, deadline), purpose, deadline);
        }
        SocketAddress target = address.resolve();
        Optional<TlsDialing> secured = target instanceof InetSocketAddress ? tls : Optional.empty();
        try {
            return dialOnce(new Route(address, answers, target, secured), purpose, deadline);
        } catch (TlsHandshake.PlainPeerException e) {
            boolean plainly = target instanceof InetSocketAddress tcp
                    && secured.orElseThrow().mayBePlain(tcp);
            if (!plainly) throw e;
            return dialOnce(new Route(address, answers, target, Optional.empty()), purpose, deadline);
        }
    }

    /** An address with the TLS settings for dialing it. */
    private record Route(Address address, Optional<ProcessId> answers, SocketAddress target, Optional<TlsDialing> tls) {
        Conduit open(SocketChannel socket, long deadline) throws IOException {
            return tls.isPresent() && address instanceof Address.Tcp tcp
                    ? tls.get().secure(socket, new TlsDialing.Target(tcp.host(), answers), deadline)
                    : Conduit.plain(socket);
        }
    }

    private Dialed dialOnce(Route way, Purpose purpose, long deadline)
            throws IOException, FrameInvalidException, RejectedException {
        SocketAddress target = way.target();
        SocketChannel channel = target instanceof InetSocketAddress
                ? SocketChannel.open()
                : SocketChannel.open(StandardProtocolFamily.UNIX);
        boolean kept = false;
        try {
            connect(channel, target, deadline);
            Dialed dialed = towards(way.address()).greet(way.open(channel, deadline), purpose, deadline);
            kept = true;
            return dialed;
        } finally {
            if (!kept) channel.close();
        }
    }

    private Dialed greetOrClose(Address address, Conduit conduit, Purpose purpose, long deadline)
            throws IOException, FrameInvalidException, RejectedException {
        try {
            return towards(address).greet(conduit, purpose, deadline);
        } catch (IOException | FrameInvalidException | RejectedException | RuntimeException failed) {
            conduit.socket().close();
            throw failed;
        }
    }

    /** This dialer, with the credential that the process at the address may see. */
    private Dialer towards(Address address) {
        if (address.project().isEmpty()) return this;
        Token shown = ProjectTokens.forExecutorOf(address.project().get(), self.token());
        return new Dialer(
                new Identity(self.cluster(), shown, self.sender(), self.jobCapability(), self.host()),
                tls,
                forwardedBy,
                tunnels);
    }

    /** Performs the handshake on an open connection. The caller closes it after a failure. */
    Dialed greet(Conduit conduit, Purpose purpose, long deadline)
            throws IOException, FrameInvalidException, RejectedException {
        Answer.Welcome welcome = welcomeOf(shakeHands(conduit, purpose, deadline));
        checkIsMeant(welcome, purpose);
        return new Dialed(conduit, welcome);
    }

    private static void connect(SocketChannel channel, SocketAddress target, long deadline) throws IOException {
        channel.configureBlocking(false);
        TcpOptions.set(channel, target);
        if (channel.connect(target)) return;
        try (Selector selector = Selector.open()) {
            channel.register(selector, SelectionKey.OP_CONNECT);
            while (!channel.finishConnect()) {
                long leftMillis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
                if (leftMillis <= 0) throw new SocketTimeoutException("no connection in time");
                if (Thread.currentThread().isInterrupted()) throw new IOException("interrupted while connecting");
                selector.select(leftMillis);
                selector.selectedKeys().clear();
            }
        }
    }

    private Answer shakeHands(Conduit channel, Purpose purpose, long deadline)
            throws IOException, FrameInvalidException {
        try (HandshakeIo io = new HandshakeIo(channel, deadline)) {
            io.write(HandshakeCodec.encode(new Hello(ThisRelease.protocol(), self, purpose, forwardedBy)));
            return HandshakeCodec.answer(io.read());
        } catch (SSLException e) { // the acceptor may refuse this side's certificate after the handshake has ended here
            throw new TlsRefusedException(TlsErrorText.reason(e), e);
        }
    }

    private static Answer.Welcome welcomeOf(Answer answer) throws RejectedException {
        return switch (answer) {
            case Answer.Reject reject -> throw new RejectedException(reject);
            case Answer.Welcome welcome -> welcome;
        };
    }

    /**
     * Checks that the right process answered. The acceptor checks this, too, but another program may listen at the
     * address.
     */
    private void checkIsMeant(Answer.Welcome welcome, Purpose purpose) throws RejectedException {
        if (purpose instanceof Purpose.ToProcess meant && !meant.to().equals(welcome.self()))
            throw new RejectedException(new Answer.Reject(
                    RejectCode.STALE_INCARNATION, "this is " + welcome.self() + ", not " + meant.to()));
    }
}

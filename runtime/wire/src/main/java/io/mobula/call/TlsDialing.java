package io.mobula.call;

import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import io.mobula.tls.BadCertificateException;
import io.mobula.tls.Credentials;
import io.mobula.tls.NodeCertificate;
import io.mobula.tls.TlsRefusedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * The TLS settings for dialing over TCP.
 *
 * @param names finds the names of known nodes; other nodes are verified by the dialed host
 * @param loopback whether a node on this machine may be dialed without TLS. Such nodes use none by default, and a
 * program cannot know their setting; a node knows its own
 */
public record TlsDialing(Source source, PeerNames names, Loopback loopback) {
    private static final Logger LOG = LazyLogger.of(TlsDialing.class);

    /** Reads the certificates at the first use, because programs that only use Unix sockets do not need them. */
    @FunctionalInterface
    public interface Source {
        Credentials get() throws BadCertificateException;
    }

    /** The handling of nodes on this machine that use no TLS. */
    public enum Loopback {
        MAY_BE_PLAIN,
        TLS_TOO
    }

    public static TlsDialing ofNode(Credentials credentials, PeerNames names) {
        return new TlsDialing(() -> credentials, names, Loopback.TLS_TOO);
    }

    /** The same settings with newly known node names. */
    public TlsDialing withNames(PeerNames known) {
        return new TlsDialing(source, known, loopback);
    }

    /** Performs the TLS handshake and verifies the node. */
    Conduit secure(SocketChannel socket, Target target, long deadlineNanos) throws IOException {
        Conduit conduit = TlsHandshake.on(socket, credentials().dialing(), deadlineNanos);
        NodeCertificate certificate = NodeCertificate.of(conduit.peerChain().getFirst());
        Optional<String> name = target.node().flatMap(names::of);
        boolean meant = name.isPresent() ? certificate.belongsTo(name.get()) : certificate.covers(target.host());
        if (meant) return conduit;
        conduit.close();
        throw new TlsRefusedException("its certificate is for " + certificate + ", but the expected peer is "
                + name.map(known -> "node " + known).orElse("at " + target.host()));
    }

    /** The intended destination of a dial. */
    record Target(String host, Optional<ProcessId> node) {}

    /** Whether to dial again without TLS, after the node has answered that it uses none. */
    boolean mayBePlain(InetSocketAddress resolved) {
        boolean may = loopback == Loopback.MAY_BE_PLAIN
                && !resolved.isUnresolved()
                && resolved.getAddress().isLoopbackAddress();
        if (may) LOG.debug("{} does not use TLS and is on this machine, so the connection is not encrypted", resolved);
        return may;
    }

    private Credentials credentials() throws TlsRefusedException {
        try {
            return source.get();
        } catch (BadCertificateException e) {
            throw new TlsRefusedException("this side cannot verify it: " + e.getMessage(), e);
        }
    }
}

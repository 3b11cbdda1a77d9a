package io.mobula.call;

import io.mobula.api.spi.ProjectName;
import io.mobula.ssh.Tunnels;
import io.mobula.tls.BadCertificateException;
import io.mobula.tls.Credentials;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Credentials for a cluster: the token to present, and the way to verify the cluster's nodes.
 *
 * @param tls empty without a CA certificate; connections are then unencrypted, and a node that requires TLS refuses
 * them
 * @param project the project that questions to nodes are about; empty for all that the token may see
 * @param tunnels present if this machine reaches the nodes only through SSH
 */
public record Access(Token token, Optional<TlsDialing> tls, Optional<ProjectName> project, Optional<Tunnels> tunnels) {
    public Access(Token token, Optional<TlsDialing> tls) {
        this(token, tls, Optional.empty(), Optional.empty());
    }

    public Access about(Optional<ProjectName> chosen) {
        return new Access(token, tls, chosen, tunnels);
    }

    public Access through(Optional<Tunnels> chosen) {
        return new Access(token, tls, project, chosen);
    }

    /** Verifies known nodes by these names. */
    public Access withNames(PeerNames names) {
        return new Access(token, tls.map(dialing -> dialing.withNames(names)), project, tunnels);
    }

    public static Access of(Token token) {
        return new Access(token, Optional.empty());
    }

    /**
     * Verifies nodes with a CA certificate.
     *
     * @param ca the certificate's file, read when a node is first dialed over TCP
     */
    public static Access of(Token token, Optional<Path> ca) {
        return new Access(
                token,
                ca.map(file ->
                        new TlsDialing(new ReadOnce(file), PeerNames.UNKNOWN, TlsDialing.Loopback.MAY_BE_PLAIN)));
    }

    /** A dialer for the process that has these credentials. */
    public Dialer dialer(Identity self) {
        return new Dialer(self, tls, Optional.empty(), tunnels);
    }

    private static final class ReadOnce implements TlsDialing.Source {
        private final Path ca;
        private final ReentrantLock reading = new ReentrantLock();
        private @Nullable Credentials read;

        ReadOnce(Path ca) {
            this.ca = ca;
        }

        @Override
        public Credentials get() throws BadCertificateException {
            reading.lock();
            try {
                Credentials present = read;
                if (present == null) {
                    present = Credentials.ofClient(ca);
                    read = present;
                }
                return present;
            } finally {
                reading.unlock();
            }
        }
    }
}

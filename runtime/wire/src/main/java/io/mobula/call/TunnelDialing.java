package io.mobula.call;

import io.mobula.core.id.ProcessId;
import io.mobula.ssh.Tunnel;
import io.mobula.tls.TlsRefusedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.Optional;

/** Opens a connection through an SSH tunnel. TLS still runs from end to end, and verifies the node as usual. */
record TunnelDialing(Tunnel tunnel, TlsDialing tls) {
    /** The first try after a sleep of this machine may only make {@code ssh} notice that its connection is dead. */
    private static final int MAX_TRIES = 2;

    /** The tunnel has closed the connection at once. That is how it passes on a refusal. */
    static final class Refused extends ConnectException {
        private static final long serialVersionUID = 1L;

        Refused(Tunnel tunnel) {
            super("nobody listens there, or the sshd of %s forbids tunnels (AllowTcpForwarding)"
                    .formatted(tunnel.connection().destination()));
        }
    }

    /** @param answers the process whose certificate is expected */
    Conduit open(Optional<ProcessId> answers, long deadlineNanos) throws IOException {
        for (int tries = 1; ; tries++) {
            SocketChannel channel = connect(deadlineNanos);
            try {
                return tls.secure(channel, new TlsDialing.Target(tunnel.host(), answers), deadlineNanos);
            } catch (IOException failed) {
                channel.close();
                if (!hasEnded(failed)) throw failed;
                if (tries == MAX_TRIES) throw new Refused(tunnel);
            }
        }
    }

    private static boolean hasEnded(IOException failure) {
        if (failure instanceof TlsRefusedException) return failure instanceof TlsRefusedException.Closed;
        return !(failure instanceof SocketTimeoutException);
    }

    private SocketChannel connect(long deadlineNanos) throws IOException {
        try {
            return tunnel.connect(deadlineNanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while connecting", e);
        }
    }
}

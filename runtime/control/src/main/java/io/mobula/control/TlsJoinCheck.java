package io.mobula.control;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.tls.Credentials;
import io.mobula.tls.TlsErrorText;
import io.mobula.tls.TlsProbe;
import io.mobula.tls.TokenCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * Finds out whether TLS is the reason why this node cannot join. Pekko only keeps trying and reports no cause, so this class connects to the control nodes itself. It says nothing about control nodes
 * that it cannot reach.
 */
final class TlsJoinCheck {
    private static final int TIMEOUT_MILLIS = 5_000;

    /** Wait for a refusal after the handshake. A node that accepts our certificate sends nothing. */
    private static final int ANSWER_MILLIS = 1_000;

    private final Optional<Credentials> tls;

    TlsJoinCheck(Optional<Credentials> tls) {
        this.tls = tls;
    }

    /** Whether this node's key follows from its token, so that a foreign certificate means another token. */
    boolean provesToken() {
        return tls.filter(TokenCertificate::isIn).isPresent();
    }

    /** @param problem from {@link #problemAt} */
    ConnectionException refusal(String problem, Exception cause) {
        return provesToken()
                ? new ConnectionException(
                        ErrorCode.TOKEN_REFUSED,
                        problem + ". Give all nodes the same token and the same tls.mode.",
                        cause)
                : new ConnectionException(
                        ErrorCode.TLS_REFUSED,
                        problem + ". Give both sides certificates of one CA (docs/security.md).",
                        cause);
    }

    /** The TLS problem that keeps this node out; empty if at least one control node may still accept it. */
    Optional<String> problemAt(List<String> memberships) {
        Optional<String> last = Optional.empty();
        for (String each : memberships) {
            last = at(each);
            if (last.isEmpty()) return last;
        }
        return last;
    }

    private Optional<String> at(String membership) {
        int colon = membership.lastIndexOf(':');
        String host = membership.substring(0, colon).replaceAll("[\\[\\]]", "");
        int port = Integer.parseInt(membership.substring(colon + 1));
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            return (tls.isPresent() ? secured(tls.get(), socket, host, port) : plain(socket, host, port))
                    .map(reason -> "The control node at " + membership + " refuses this node: " + reason);
        } catch (IOException notThere) {
            return Optional.empty();
        }
    }

    private Optional<String> secured(Credentials credentials, Socket socket, String host, int port) throws IOException {
        try (SSLSocket secure = credentials.dialingSocket(socket, host, port)) {
            secure.setSoTimeout(TIMEOUT_MILLIS);
            secure.startHandshake();
            secure.setSoTimeout(ANSWER_MILLIS);
            var _ = secure.getInputStream().read(); // the server refuses our certificate only after the handshake
            return Optional.empty();
        } catch (SocketTimeoutException content) {
            return Optional.empty();
        } catch (SSLException e) {
            return provesToken()
                    ? TlsErrorText.certificate(e).map(_ -> "its key does not follow from this node's token")
                    : Optional.of(TlsErrorText.reason(e));
        }
    }

    private static Optional<String> plain(Socket socket, String host, int port) {
        return TlsProbe.speaksTls(socket, host, port, TIMEOUT_MILLIS)
                ? Optional.of("it requires TLS, and this node does not use TLS (mobula.tls.mode)")
                : Optional.empty();
    }
}

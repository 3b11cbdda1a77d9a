package io.mobula.call;

import io.mobula.core.id.ProcessId;
import io.mobula.tls.Credentials;
import io.mobula.tls.NodeCertificate;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** The TLS settings of a listener whose node has certificates (TLS-1). */
public record TlsAnswering(Credentials credentials, PeerNames names) {
    Conduit secure(SocketChannel socket, long deadlineNanos) throws IOException {
        return TlsHandshake.on(socket, credentials.answeringAnyone(), deadlineNanos);
    }

    /**
     * The reason to refuse the dialer; empty if it is trusted. A node must show a certificate, and any certificate must
     * be valid. A forwarded connection shows the certificate of the node that forwards it.
     */
    Optional<Answer.Reject> objection(Hello hello, List<X509Certificate> chain) {
        Optional<ProcessId> node =
                hello.forwardedBy().or(() -> hello.from().sender().filter(ProcessId::isNode));
        if (chain.isEmpty())
            return node.map(id -> refusal(id + " shows no certificate, and every node of this cluster has one"));
        Optional<String> bad = credentials.verify(chain);
        if (bad.isPresent()) return Optional.of(refusal(bad.get()));
        return node.flatMap(id -> misnamed(id, NodeCertificate.of(chain.getFirst())));
    }

    private Optional<Answer.Reject> misnamed(ProcessId node, NodeCertificate certificate) {
        Optional<String> name = names.of(node);
        if (name.isEmpty())
            return Optional.of(
                    new Answer.Reject(RejectCode.NOT_READY, "the name of " + node + " is not known here yet"));
        return certificate.belongsTo(name.get())
                ? Optional.empty()
                : Optional.of(refusal(
                        "its certificate is for " + certificate + ", and " + node + " is called " + name.get()));
    }

    private static Answer.Reject refusal(String text) {
        return new Answer.Reject(RejectCode.CERTIFICATE_REFUSED, text);
    }
}

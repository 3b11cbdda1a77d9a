package io.mobula.node;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.config.MobulaConfig;
import io.mobula.config.TlsConfig;
import io.mobula.system.Threads;
import io.mobula.tls.BadCertificateException;
import io.mobula.tls.Credentials;
import io.mobula.tls.OwnCertificateCheck;
import io.mobula.tls.TlsFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Loads and verifies a node's certificates before the node starts. */
final class NodeTls {
    private static final Duration EVERY = Duration.ofDays(1);

    private NodeTls() {}

    /** Loads the node's certificates and key; empty if TLS is off. */
    static Optional<Credentials> load(MobulaConfig config, Instant now) {
        if (!config.tls().on()) return Optional.empty();
        TlsConfig.Files named = config.tls().files().orElseThrow();
        var files = new TlsFiles(named.ca(), named.certificate(), named.key());
        String node = config.node().name();
        try {
            Credentials credentials = Credentials.ofNode(files);
            var subject = new OwnCertificateCheck.Subject(node, config.node().host());
            OwnCertificateCheck.fault(files, credentials, subject, now).ifPresent(fault -> {
                throw switch (fault) {
                    case OwnCertificateCheck.Fault.Expired expired ->
                        refused(ErrorCode.CERTIFICATE_EXPIRED, config, expired.text(), null);
                    case OwnCertificateCheck.Fault.Unusable bad ->
                        refused(ErrorCode.CERTIFICATE_INVALID, config, bad.text(), null);
                };
            });
            return Optional.of(credentials);
        } catch (BadCertificateException e) {
            throw refused(ErrorCode.CERTIFICATE_INVALID, config, e.getMessage(), e);
        }
    }

    static Instant end(Credentials credentials) {
        return credentials.own().orElseThrow().certificate().notAfter();
    }

    private static StartException refused(
            ErrorCode code, MobulaConfig config, @Nullable String what, @Nullable Exception cause) {
        String node = config.node().name();
        return new StartException(
                code,
                "Node %s cannot start: %s. Where the cluster's CA is, run `mobula cluster cert %s --host %s --renew`, and copy the files here"
                        .formatted(node, what, node, config.node().host()),
                cause);
    }

    /** Checks now and then daily, and warns if the certificate expires soon. Peers refuse new connections after it has expired. */
    static void watch(String node, Instant end, Consumer<String> warn) {
        Threads.virtual("certificate-watch").start(() -> {
            try {
                while (true) {
                    warning(node, end, Instant.now()).ifPresent(warn);
                    Thread.sleep(EVERY);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** The expiry warning; empty if the certificate is valid for long enough. */
    static Optional<String> warning(String node, Instant end, Instant now) {
        Duration left = Duration.between(now, end);
        if (left.compareTo(OwnCertificateCheck.WARNING) >= 0) return Optional.empty();
        String state =
                left.isNegative() ? "expired on " + end : "is good for " + left.toDays() + " more days, until " + end;
        return Optional.of(
                "The certificate of %s %s. Renew it with `mobula cluster cert %s --renew`, and start the node again"
                        .formatted(node, state, node));
    }
}

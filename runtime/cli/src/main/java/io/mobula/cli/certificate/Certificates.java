package io.mobula.cli.certificate;

import io.mobula.system.FileErrors;
import io.mobula.tls.BadCertificateException;
import io.mobula.tls.NodeCertificate;
import io.mobula.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Makes and renews the certificates in a folder. A renewed certificate gets a new key. */
public record Certificates(CertificateFolder folder) {
    public static final Duration NODE_LIFE = Duration.ofDays(2 * 365);

    /** The action to take if the node already has a certificate. */
    public enum IfExists {
        REFUSE,
        REPLACE
    }

    /** Creates the cluster's CA. Never overwrites an existing one, because that would make every node's certificate invalid. */
    public void createAuthority(String cluster) {
        if (Files.exists(folder.caCertificate()) || Files.exists(folder.caKey()))
            throw new CertificateFailed(
                    "%s already contains a certificate authority (ca.crt or ca.key), which is never overwritten. Choose another folder with --dir."
                            .formatted(folder.dir()));
        Authority made = Authority.create(cluster, Authority.Validity.of(Instant.now(), Authority.LIFE));
        try {
            Files.createDirectories(folder.dir());
            PemWriter.write(folder.caKey(), "PRIVATE KEY", made.key().getEncoded(), PemWriter.Readers.OWNER);
            PemWriter.write(folder.caCertificate(), "CERTIFICATE", encoded(made.certificate()), PemWriter.Readers.ALL);
        } catch (IOException failed) {
            throw notWritten(failed);
        }
    }

    /** Issues a certificate for a node and writes it with its key to the node's files. Returns the time when the certificate expires. */
    public Instant issue(NodeSubject node, Duration life, IfExists ifExists) {
        if (ifExists == IfExists.REFUSE && Files.exists(folder.certificate(node.name())))
            throw new CertificateFailed(
                    "%s already exists. To replace it, pass --renew.".formatted(folder.certificate(node.name())));
        Authority authority = authority();
        Instant now = Instant.now();
        Instant end = authority.certificate().getNotAfter().toInstant();
        if (now.isAfter(end))
            throw new CertificateFailed(
                    "The cluster's CA certificate %s expired on %s. docs/security.md explains how to replace it."
                            .formatted(folder.caCertificate(), end));
        Authority.Validity wanted = Authority.Validity.of(now, life);
        var validity = new Authority.Validity(wanted.from(), wanted.until().isAfter(end) ? end : wanted.until());
        write(node, authority.issue(node, validity));
        return validity.until();
    }

    private void write(NodeSubject node, Authority.Issued issued) {
        try {
            PemWriter.write(folder.key(node.name()), "PRIVATE KEY", issued.key().getEncoded(), PemWriter.Readers.OWNER);
            PemWriter.write(
                    folder.certificate(node.name()),
                    "CERTIFICATE",
                    encoded(issued.certificate()),
                    PemWriter.Readers.ALL);
        } catch (IOException failed) {
            throw notWritten(failed);
        }
    }

    private Authority authority() {
        if (!folder.hasAuthority())
            throw new CertificateFailed(
                    "There is no ca.crt and ca.key in %s. Run this command on the machine where the cluster was created with `mobula cluster init`."
                            .formatted(folder.dir()));
        try {
            return Authority.read(folder.caCertificate(), folder.caKey());
        } catch (BadCertificateException e) {
            throw new CertificateFailed("Cannot use the cluster's CA: %s.".formatted(e.getMessage()), e);
        }
    }

    /** The hosts in a node's present certificate; empty if there is no readable certificate. */
    public List<String> hosts(String node) {
        return present(node).map(NodeCertificate::hosts).orElse(List.of());
    }

    /** Whether the node has a certificate for all these hosts. */
    public boolean covers(NodeSubject node) {
        return present(node.name())
                .filter(certificate -> node.hosts().stream().allMatch(certificate::covers))
                .isPresent();
    }

    private Optional<NodeCertificate> present(String node) {
        try {
            return Optional.of(NodeCertificate.of(
                    Pem.certificates(folder.certificate(node)).getFirst()));
        } catch (BadCertificateException none) {
            return Optional.empty();
        }
    }

    private static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("cannot encode a new certificate", e);
        }
    }

    private CertificateFailed notWritten(IOException failed) {
        return new CertificateFailed(
                "Cannot write the certificates to %s: %s.".formatted(folder.dir(), FileErrors.reason(failed)), failed);
    }
}

package io.mobula.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Translates exceptions of the JDK's TLS library into clear messages. */
public final class TlsErrorText {
    private static final String ALERT = "Received fatal alert: ";

    private TlsErrorText() {}

    /** The reason why a handshake failed, as a clause about the peer. */
    public static String reason(Throwable failure) {
        return certificate(failure).orElseGet(() -> other(failure));
    }

    /** The problem with the peer's certificate, as a clause; empty if the failure has another reason. */
    public static Optional<String> certificate(Throwable failure) {
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (t instanceof CertificateExpiredException) return Optional.of("its certificate has expired");
            if (t instanceof CertificateNotYetValidException) return Optional.of("its certificate is not valid yet");
            if (t instanceof CertPathBuilderException)
                return Optional.of("its certificate was not issued by this cluster's CA");
        }
        for (Throwable t = failure; t != null; t = t.getCause()) {
            if (t instanceof CertPathValidatorException)
                return Optional.of("its certificate was not issued by this cluster's CA (" + t.getMessage() + ")");
        }
        return Optional.empty();
    }

    private static String other(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        int alert = message.indexOf(ALERT);
        if (alert >= 0) return refused(message.substring(alert + ALERT.length()));
        if (failure instanceof SSLException && message.contains("plaintext connection")) return "it does not use TLS";
        return message;
    }

    /** The meaning of a TLS alert from the peer. An alert has no details; those are in the peer's log. */
    private static String refused(String alert) {
        return switch (alert.replaceAll("[^a-z_]", "")) {
            case "certificate_unknown",
                    "bad_certificate",
                    "unknown_ca",
                    "certificate_expired",
                    "certificate_required" -> "it does not accept this side's certificate (" + alert + ")";
            case "protocol_version" -> "it does not support TLS 1.3";
            default -> "it ended the TLS handshake (" + alert.toLowerCase(Locale.ROOT) + ")";
        };
    }
}

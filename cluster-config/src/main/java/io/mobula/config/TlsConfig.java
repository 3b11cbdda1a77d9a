package io.mobula.config;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Whether a node uses TLS, and the paths of its certificates. The files are checked only when the node starts.
 *
 * @param on whether all TCP connections use TLS; if true, {@code files} is present
 * @param forControl whether membership and the control log use TLS. Unless {@code on}, its key follows from the token
 * @param files the certificate files; empty if {@code tls.ca} is not set
 */
public record TlsConfig(boolean on, boolean forControl, Optional<Files> files) {
    public record Files(Path ca, Path certificate, Path key) {}
}

package io.mobula.cli.job;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The node that a command connects to, with the secrets to do so.
 *
 * @param address address of the node, as {@code host:port} or {@code unix:/path}; or several, separated by commas
 * @param ca file with the CA certificate that verifies nodes; empty for a connection without TLS, which a node with TLS refuses
 */
public record Target(String address, String token, Optional<Path> ca) {
    /** Another node of the same cluster. */
    public Target at(String nodeAddress) {
        return new Target(nodeAddress, token, ca);
    }

    /** Only the address, so that the token does not get into messages. */
    @Override
    public String toString() {
        return address;
    }
}

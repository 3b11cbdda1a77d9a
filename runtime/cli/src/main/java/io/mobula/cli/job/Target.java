package io.mobula.cli.job;

import io.mobula.api.spi.ProjectName;
import io.mobula.ssh.Tunnels;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The node that a command connects to, with the secrets to do so.
 *
 * @param address address of the node, as {@code host:port} or {@code unix:/path}; or several, separated by commas
 * @param ca file with the CA certificate that verifies nodes; empty for a connection without TLS, which a node with TLS refuses
 * @param project the nodes answer only about this project, and start submitted jobs in it; empty for answers about all
 * @param tunnels present if this machine reaches the nodes only through SSH
 */
public record Target(
        String address, String token, Optional<Path> ca, Optional<ProjectName> project, Optional<Tunnels> tunnels) {
    public Target(String address, String token, Optional<Path> ca) {
        this(address, token, ca, Optional.empty(), Optional.empty());
    }

    public Target withProject(ProjectName name) {
        return new Target(address, token, ca, Optional.of(name), tunnels);
    }

    /** Another node of the same cluster. */
    public Target at(String nodeAddress) {
        return new Target(nodeAddress, token, ca, project, tunnels);
    }

    /** Only the address, so that the token does not get into messages. */
    @Override
    public String toString() {
        return address;
    }
}

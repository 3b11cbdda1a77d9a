package io.mobula.control.log;

import io.mobula.tls.Credentials;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Settings of a replica of the control log.
 *
 * @param node name of the node that keeps the replica
 * @param folder the folder created by {@link StorageFolder#create}
 * @param port port for the other replicas; 0 for any free port, if there will be no others
 * @param contact Pekko address ({@code host:port}) of this node. The other replicas give it to nodes that look for the leader
 * @param tls certificates for connections between replicas; empty: no TLS
 */
public record LogSettings(String node, Path folder, String host, int port, String contact, Optional<Credentials> tls) {
    /** How to start a replica whose folder is empty. A folder that already has a log goes on with that log. */
    public enum Start {
        /** Begins a new log as its only replica, and leads at once. */
        FOUND,
        /** Waits until the leader adds this replica to a group. */
        JOIN
    }

    String address() {
        return host + ":" + port;
    }
}

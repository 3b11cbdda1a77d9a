package io.mobula.core.control;

import java.util.Optional;

/**
 * A replica of the control log, as it is stored in the log.
 *
 * @param id id of the replica's folder; a folder that was emptied gets a new one
 * @param address {@code host:port} for other replicas
 * @param contact {@code host:port} for nodes
 */
public record Replica(String id, String address, String contact) {
    /** The name of the node that the replica was created for; empty for replicas of earlier releases. */
    public Optional<String> node() {
        int end = id.indexOf('/');
        return end < 0 ? Optional.empty() : Optional.of(id.substring(0, end));
    }
}

package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;

/**
 * A node's description of itself when it joins.
 *
 * @param name the node's name in messages; unique in the cluster, stable over restarts
 * @param host identity of the machine: processes with the same value may use the Unix socket
 * @param address {@code host:port} of the listener
 * @param unixSocket path of the Unix socket, or empty
 */
public record NodeDescription(String name, String host, String address, String unixSocket, Demand capacity, long pid) {
    public NodeDescription {
        if (name.isBlank()) throw new IllegalArgumentException("a node needs a name");
    }

    ClusterView.Node listedAs(ProcessId process, NodeRole role) {
        return new ClusterView.Node(process, name, host, address, unixSocket, capacity, role == NodeRole.CONTROL, pid);
    }
}

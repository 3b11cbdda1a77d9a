package io.mobula.config;

import java.time.Duration;
import java.util.List;

/**
 * Settings for cluster membership and the replicated control log.
 *
 * @param nodes nodes that keep the log when the cluster first starts, the same list on every node; empty for a cluster of one node
 * @param controlNode whether this node is one of them
 * @param nodeTimeout shortest silence after which a node is declared dead
 * @param heartbeatInterval longest time between two heartbeats of a node
 * @param gossipInterval interval at which the node exchanges the list of members with a random other node
 */
public record ControlConfig(
        List<ControlPeer> nodes,
        boolean controlNode,
        int pekkoPort,
        int raftPort,
        Duration nodeTimeout,
        Duration heartbeatInterval,
        Duration gossipInterval) {

    public ControlConfig {
        nodes = List.copyOf(nodes);
    }
}

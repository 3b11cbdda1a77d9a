package io.mobula.control;

import io.mobula.control.log.LogSettings;
import io.mobula.tls.Credentials;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Settings of a node's control plane.
 *
 * @param log where this node would keep a replica of the control log. It keeps one if the folder contains one. Empty on a node that can never keep one
 * @param host host name of this node's Pekko endpoint, as other nodes reach it
 * @param port port of the Pekko endpoint; 0 for any free port, on workers only
 * @param controlNodes Pekko addresses ({@code host:port}) of the control nodes, the same list on every node. They begin a new cluster; later, nodes ask them for the leader. Empty: this node is the
 *     only control node
 * @param cluster id of the cluster to join; empty: join whichever cluster the control nodes belong to
 * @param tls certificates for the Pekko endpoint; empty: no TLS
 * @param losses share of the control messages that a test drops
 */
public record ControlSettings(
        Optional<LogSettings> log,
        String host,
        int port,
        List<String> controlNodes,
        Optional<UUID> cluster,
        String token,
        Timing timing,
        Optional<Credentials> tls,
        MessageLoss losses) {
    public ControlSettings {
        controlNodes = List.copyOf(controlNodes);
        if (log.isEmpty() && controlNodes.isEmpty()) {
            throw new IllegalArgumentException("a node without a log needs the address of a control node");
        }
    }

    /**
     * The timeouts and intervals of the control plane.
     *
     * @param nodeTimeout shortest silence after which a node is declared dead; see {@link io.mobula.core.control.SilenceLimits}
     * @param driverGrace time that a driver has to find a new home node before it is declared dead
     * @param heartbeat interval between two heartbeats of a node
     * @param requestLimit longest wait for the leader's answer, for requests and for the start of a node
     * @param infeasibleGrace time after which an actor or a placement group fails that does not fit on any node of the cluster
     * @param gossip interval of Pekko's gossip and of its own heartbeats
     */
    public record Timing(
            Duration nodeTimeout,
            Duration driverGrace,
            Duration heartbeat,
            Duration requestLimit,
            Duration infeasibleGrace,
            Duration gossip) {
        public static final Timing DEFAULT = new Timing(
                Duration.ofSeconds(3),
                Duration.ofSeconds(8),
                Duration.ofMillis(500),
                Duration.ofSeconds(60),
                Duration.ofSeconds(10),
                Duration.ofSeconds(1));

        public Timing {
            if (heartbeat.plus(heartbeat).compareTo(nodeTimeout) > 0) {
                throw new IllegalArgumentException(
                        "a node timeout of " + nodeTimeout + " leaves no room for a lost heartbeat of " + heartbeat);
            }
        }

        public Timing withRequestLimit(Duration limit) {
            return new Timing(nodeTimeout, driverGrace, heartbeat, limit, infeasibleGrace, gossip);
        }
    }
}

package io.mobula.cli.cluster;

import io.mobula.config.ControlPeer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The settings with which one node of a cluster on this machine is started. */
record NodePlan(String name, String host, Ports ports, Share share, List<ControlPeer> control) {
    /**
     * The ports on which a node listens.
     *
     * @param call port where drivers and other nodes connect
     */
    record Ports(int call, int pekko, int raft) {
        List<Integer> all() {
            return List.of(call, pekko, raft);
        }
    }

    /** The part of the machine's CPUs and memory that a node gets. */
    record Share(double cpus, long memoryBytes, long storeBytes, long heapBytes, Crowding crowding) {}

    /**
     * Settings that leave CPU time to the control plane when many nodes share the machine.
     *
     * @param heartbeats empty if the cluster's own settings apply
     */
    record Crowding(Optional<SlowHeartbeats> heartbeats, Duration gossipInterval, int spareExecutors) {}

    record SlowHeartbeats(Duration interval, Duration nodeTimeout) {
        String confText() {
            return "    heartbeat-interval = " + interval.toMillis() + " ms\n    node-timeout = "
                    + nodeTimeout.toMillis() + " ms\n";
        }
    }

    NodePlan {
        control = List.copyOf(control);
    }

    String address() {
        return host + ":" + ports.call();
    }

    boolean keepsControlLog() {
        return control.stream().anyMatch(peer -> peer.name().equals(name));
    }

    /** The line of the settings file by which {@link LocalUpgrade} knows that this installation has written it. */
    static String installationLine() {
        return "# installation: " + Installation.ofThisProcess().id();
    }

    /** The text of the node's settings file, which includes the cluster's settings and overrides them. */
    String confText() {
        StringBuilder peers = new StringBuilder();
        for (ControlPeer peer : control) peers.append("      \"").append(peer).append("\"\n");
        return String.format(
                Locale.ROOT,
                """
                # Written by `mobula cluster up` at every start. Put your own settings into ../cluster.conf.
                %s
                include "../cluster.conf"
                mobula {
                  node {
                    name = "%s"
                    host = "%s"
                    port = %d
                    data-dir = "%s"
                    cpus = %s
                    memory = %d
                    heap = %d
                  }
                  store.memory = %d
                  executor.spares = %d
                  control {
                    pekko-port = %d
                    raft-port = %d
                %s    gossip-interval = %d ms
                    nodes = [
                %s    ]
                  }
                }
                """,
                installationLine(),
                name,
                host,
                ports.call(),
                name,
                share.cpus(),
                share.memoryBytes(),
                share.heapBytes(),
                share.storeBytes(),
                share.crowding().spareExecutors(),
                ports.pekko(),
                ports.raft(),
                share.crowding().heartbeats().map(SlowHeartbeats::confText).orElse(""),
                share.crowding().gossipInterval().toMillis(),
                peers);
    }
}

package io.mobula.report;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** State of a cluster as one of its nodes sees it. {@code mobula status --json} prints this record. */
public record ClusterStatus(
        String clusterId,
        List<Node> nodes,
        List<Driver> drivers,
        List<Wait> waits,
        List<BrokenLink> brokenLinks,
        List<Fault> faults) {
    public ClusterStatus {
        nodes = List.copyOf(nodes);
        drivers = List.copyOf(drivers);
        waits = List.copyOf(waits);
        brokenLinks = List.copyOf(brokenLinks);
        faults = List.copyOf(faults);
    }

    public ClusterStatus(String clusterId, List<Node> nodes, List<Driver> drivers, List<Wait> waits) {
        this(clusterId, nodes, drivers, waits, List.of(), List.of());
    }

    public ClusterStatus(String clusterId, List<Node> nodes, List<Driver> drivers) {
        this(clusterId, nodes, drivers, List.of());
    }

    /**
     * A bad state of a node, such as a full disk.
     *
     * @param text the cause and the remedy
     */
    public record Fault(String node, String text) {}

    /**
     * Tasks, actors or a placement group that wait for free resources.
     *
     * @param job id of the driver whose program waits
     * @param name of the job
     * @param text explanation for people: what waits, for which resources, who holds them, and what would help
     */
    public record Wait(String job, String name, String text) {}

    /**
     * A node or a driver that cannot connect to a living node.
     *
     * @param from name of a node, or id of a driver
     * @param address the host and port that do not answer
     * @param through name of the node that forwards the connections; empty if no node can
     */
    public record BrokenLink(String from, String to, String address, String through) {}

    /**
     * One node.
     *
     * @param number number of the node in the cluster; it stays the same over restarts
     * @param incarnation number of the node's current life; each restart adds 1
     * @param storeSpilledBytes bytes of objects on disk
     * @param leaving what a drained node still waits for; empty if the node is not drained
     * @param certificateEnd time when the node's certificate expires; empty if the node does not use TLS
     * @param release the release of Mobula that the node runs; empty if the node does not answer
     */
    public record Node(
            String name,
            int number,
            int incarnation,
            String address,
            boolean control,
            double cpusUsed,
            double cpusTotal,
            long storeUsedBytes,
            long storeTotalBytes,
            long storeSpilledBytes,
            long tasksRunning,
            long tasksQueued,
            long uptimeMillis,
            String leaving,
            Optional<Instant> certificateEnd,
            String release,
            List<GpuUse> gpus) {}

    /**
     * A program that is connected to the cluster.
     *
     * @param home name of the node that the driver is connected to
     */
    public record Driver(String id, String name, String home, long connectedMillis, String project) {}
}

package io.mobula.controlapi.cluster;

import io.mobula.api.Cluster;
import io.mobula.report.ClusterStatus;
import io.mobula.report.GpuUse;
import io.mobula.report.MachineUse;
import io.mobula.report.NodeUse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The schema {@code Node}. */
record NodeView(
        String name,
        String id,
        Optional<String> address,
        boolean control,
        Optional<String> release,
        State state,
        Optional<String> drainWaitsFor,
        List<String> labels,
        List<NodeUse.Resource> resources,
        Optional<Long> uptimeMillis,
        Optional<Instant> certificateEnd,
        Optional<Long> tasksRunning,
        Optional<Long> tasksWaiting,
        Optional<MachineUse> machine,
        Optional<Long> residentBytes,
        Optional<Store> store,
        Optional<List<GpuUse>> gpus) {

    enum State {
        ALIVE,
        DRAINING,
        SILENT
    }

    record Store(long usedBytes, long totalBytes, long spilledBytes, long objects) {}

    static NodeView of(NodeUse node) {
        Optional<ClusterStatus.Node> status = node.load().map(NodeUse.Load::status);
        Optional<String> drain = status.map(ClusterStatus.Node::leaving).filter(text -> !text.isEmpty());
        return new NodeView(
                node.name(),
                node.id(),
                Optional.of(node.address()),
                node.control(),
                status.map(ClusterStatus.Node::release),
                status.isEmpty() ? State.SILENT : drain.isPresent() ? State.DRAINING : State.ALIVE,
                drain,
                node.labels(),
                node.resources(),
                status.map(ClusterStatus.Node::uptimeMillis),
                status.flatMap(ClusterStatus.Node::certificateEnd),
                status.map(ClusterStatus.Node::tasksRunning),
                status.map(ClusterStatus.Node::tasksQueued),
                node.load().map(NodeUse.Load::machine),
                node.residentBytes(),
                node.load()
                        .map(load -> new Store(
                                load.status().storeUsedBytes(),
                                load.status().storeTotalBytes(),
                                load.status().storeSpilledBytes(),
                                load.objects())),
                status.map(ClusterStatus.Node::gpus).filter(gpus -> !gpus.isEmpty()));
    }

    /** An embedded node, of which only the capacity is known. */
    static NodeView of(Cluster.Node node) {
        var resources = new ArrayList<NodeUse.Resource>();
        new TreeMap<>(node.capacity().amounts())
                .forEach((name, total) -> resources.add(new NodeUse.Resource(name, 0, total)));
        return new NodeView(
                node.name(),
                node.id(),
                Optional.empty(),
                false,
                Optional.empty(),
                State.ALIVE,
                Optional.empty(),
                List.of(),
                resources,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}

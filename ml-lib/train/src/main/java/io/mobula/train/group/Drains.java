package io.mobula.train.group;

import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The drains of the cluster, as trials and ranks see them. Any thread may use it. */
public record Drains(Mobula mobula) {

    /**
     * Whether the next report should have a checkpoint. Any node counts, because work also depends on the nodes of its
     * other ranks, of its leader and of the journal.
     */
    public boolean wantCheckpoint() {
        return !mobula.cluster().draining().isEmpty();
    }

    /** The name of one of these nodes that is being drained. */
    public Optional<String> among(Collection<String> nodes) {
        return mobula.cluster().draining().stream()
                .map(Cluster.Node::name)
                .filter(nodes::contains)
                .findFirst();
    }

    public List<Cluster.Node> stayingNodes() {
        Cluster cluster = mobula.cluster();
        List<Cluster.Node> draining = cluster.draining();
        return cluster.nodes().stream().filter(node -> !draining.contains(node)).toList();
    }
}

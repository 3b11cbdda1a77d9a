package io.mobula.core.scale;

import io.mobula.core.message.Demand;
import io.mobula.core.message.NodeOffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The settings of an autoscaler. The numbers count only the provider's nodes.
 *
 * @param types the nodes that the provider can start, the preferred type first
 */
public record ScalingRules(int min, int max, Times times, List<NodeType> types) {
    public record NodeType(String name, Demand capacity) {}

    /**
     * The time limits.
     *
     * @param waitNanos how long work must wait before nodes start for it
     * @param idleNanos how long a node must be idle before it is drained
     * @param joinNanos how long a node may be missing from the cluster before it is stopped
     * @param drainNanos how long a drain may take before it is cancelled
     */
    public record Times(long waitNanos, long idleNanos, long joinNanos, long drainNanos) {}

    public ScalingRules {
        types = List.copyOf(types);
        if (min < 0 || max < min || types.isEmpty())
            throw new IllegalArgumentException("min " + min + ", max " + max + ", " + types.size() + " node types");
    }

    /**
     * The nodes that work may wait for. A node of another type does not take a place for good, because it is drained when
     * it is idle, unless the number of nodes is fixed.
     *
     * @param provided the type of each node of the provider, by name
     */
    public List<NodeOffer> offers(ClusterLoad load, Map<String, String> provided) {
        List<String> joined = provided.entrySet().stream()
                .filter(node -> load.node(node.getKey()).isPresent())
                .map(Map.Entry::getValue)
                .toList();
        var offers = new ArrayList<NodeOffer>();
        for (NodeType type : types) {
            int ofType = Collections.frequency(joined, type.name());
            int more = Math.max(0, max - (min == max ? joined.size() : ofType));
            if (more + ofType > 0) offers.add(new NodeOffer(type.capacity(), more));
        }
        return offers;
    }
}

package io.mobula.workflow.graph;

import io.mobula.workflow.Graph;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the steps of one subgraph that read an asset which another of its steps produces, without any order between
 * the two. A location of a catalog holds only one version, so such a reader must wait.
 *
 * <p>These waits are no links of the graph: join rules do not count them, and they are no part of a fingerprint.
 */
public final class ProducerOrder {
    private final SliceGraph links;
    private final AssetFlow assets;

    public ProducerOrder(SliceGraph links, AssetFlow assets) {
        this.links = links;
        this.assets = assets;
    }

    /** For the id of each such reader, the ids of the producers for which it waits. The waits form no cycle. */
    public Map<String, List<String>> of(List<GraphNode> nodes) {
        var producers = new HashMap<String, List<String>>();
        for (GraphNode node : nodes)
            within(node)
                    .flatMap(id -> assets.assetsOf(id).stream())
                    .forEach(asset -> producers
                            .computeIfAbsent(asset, _ -> new ArrayList<>())
                            .add(node.id()));
        if (producers.isEmpty()) return Map.of();
        Map<String, List<String>> earlier =
                nodes.stream().collect(Collectors.toMap(GraphNode::id, GraphNode::dependencies));
        var waits = new HashMap<String, List<String>>();
        // The last reader chooses first, so of two steps that read each other's assets, the earlier one runs first.
        for (GraphNode reader : nodes.reversed())
            for (String producer : producersOfInputs(reader, producers)) {
                if (reaches(reader.id(), producer, List.of(earlier))
                        || reaches(producer, reader.id(), List.of(earlier, waits))) continue;
                waits.computeIfAbsent(reader.id(), _ -> new ArrayList<>()).add(producer);
            }
        return waits;
    }

    private List<String> producersOfInputs(GraphNode reader, Map<String, List<String>> producers) {
        return within(reader)
                .flatMap(id -> Stream.concat(links.assetsReadBy(id), assets.inputsOfInnerWorkflow(id)))
                .flatMap(asset -> producers.getOrDefault(asset, List.of()).stream())
                .distinct()
                .toList();
    }

    /** The ids of the node and of all nodes within it. The handlers of a block do not count. */
    private Stream<String> within(GraphNode node) {
        Stream<String> inner = Optional.ofNullable(links.wired.get(node.id())).stream()
                .flatMap(step -> step.parts().stream())
                .limit(node.kind().equals(Optional.of(Graph.Kind.BLOCK)) ? 1 : Long.MAX_VALUE)
                .flatMap(part -> part.nodes().stream())
                .flatMap(this::within);
        return Stream.concat(Stream.of(node.id()), inner);
    }

    /** Whether the first node is the second, or waits for it by any of these orders. */
    private static boolean reaches(String from, String to, List<Map<String, List<String>>> orders) {
        return from.equals(to) || Reachable.from(List.of(from), orders).contains(to);
    }
}

package io.mobula.workflow.graph;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The nodes of a workflow, or of one map, loop, block or side of a branch.
 *
 * @param parameters the ids of the values that each execution is given
 * @param dependents for the id of each node, the positions of the nodes here that depend on it
 * @param outer the ids of the nodes outside that are used here
 * @param essential the ids of the nodes whose failure makes the subgraph fail, whatever the other nodes do
 * @param producers the waits of {@link ProducerOrder}
 */
public record Subgraph(
        List<String> parameters,
        List<GraphNode> nodes,
        Map<String, List<Integer>> dependents,
        Set<String> outer,
        Set<String> essential,
        Map<String, List<String>> producers,
        String result) {
    public static Subgraph of(List<String> parameters, List<GraphNode> nodes, ProducerOrder order, String result) {
        var dependents = new HashMap<String, List<Integer>>();
        var outer = new LinkedHashSet<String>();
        for (int position = 0; position < nodes.size(); position++) {
            GraphNode node = nodes.get(position);
            for (String id : node.dependencies()) {
                if (dependents.containsKey(id)) dependents.get(id).add(position);
                else outer.add(id);
            }
            dependents.put(node.id(), new ArrayList<>());
        }
        if (!dependents.containsKey(result)) outer.add(result);
        parameters.forEach(outer::remove);
        var essential = new HashSet<String>();
        for (GraphNode node : nodes.reversed()) {
            if (node.id().equals(result)
                    || Objects.requireNonNull(dependents.get(node.id())).isEmpty()) essential.add(node.id());
            if (!essential.contains(node.id())) continue;
            essential.addAll(node.constants());
            if (JoinTally.failsWithAnyDependency(node.options().join())) essential.addAll(node.steps());
        }
        return new Subgraph(parameters, nodes, dependents, outer, essential, order.of(nodes), result);
    }

    /** The positions of the nodes that wait for a node of this subgraph. */
    List<Integer> dependentsOf(String id) {
        return Objects.requireNonNull(dependents.get(id), id);
    }
}

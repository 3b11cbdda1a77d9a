package io.mobula.workflow.graph;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows the edges of a directed graph, which may have cycles. */
final class Reachable {
    private Reachable() {}

    /**
     * The nodes at the end of one or more edges from the starts. A start is among them only if an edge leads to it.
     *
     * @param edges each map gives further successors of a node
     */
    static Set<String> from(
            Collection<String> starts, List<? extends Map<String, ? extends Collection<String>>> edges) {
        var found = new HashSet<String>();
        for (var open = new ArrayDeque<>(starts); !open.isEmpty(); ) {
            String node = open.remove();
            for (var successors : edges) {
                Collection<String> next = successors.get(node);
                if (next != null) for (String one : next) if (found.add(one)) open.add(one);
            }
        }
        return found;
    }
}

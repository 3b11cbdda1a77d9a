package io.mobula.workflow.graph;

import io.mobula.run.exec.TaskAssets;
import io.mobula.run.log.CodeKey;
import io.mobula.workflow.Graph;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the links of a graph while it is wired, and lays them out flat for a {@link SlicePlan}: blocks are opened,
 * and the steps within a map, a loop, a branch or an inner workflow count as one.
 */
public final class SliceGraph {
    /**
     * A step, a block or a derived value.
     *
     * @param kind empty for a derived value
     * @param after the nodes that end before it does
     * @param reads the nodes whose results it needs to run
     * @param result for a block, the node that gives its result
     * @param block the block around it
     * @param entries the assets of its entries such as {@code load!made}
     */
    record Node(
            String id,
            Optional<Graph.Kind> kind,
            Set<String> after,
            Set<String> reads,
            Optional<String> result,
            Optional<String> block,
            Map<String, List<String>> entries,
            List<String> checks) {
        boolean isStep() {
            return kind.isPresent() && result.isEmpty();
        }

        List<String> produces() {
            return entries.entrySet().stream()
                    .filter(entry -> entry.getKey().endsWith(TaskAssets.MADE))
                    .flatMap(entry -> entry.getValue().stream())
                    .toList();
        }
    }

    record Wired(List<String> reads, List<String> after, List<Subgraph> parts) {}

    final Map<String, Wired> wired = new HashMap<>();
    private final Map<String, List<String>> inputs = new HashMap<>();
    final Map<String, String> checked = new HashMap<>();

    /** @param reads the nodes whose results the step itself reads, without those that only its parts read */
    public void addStep(String id, List<String> reads, List<String> after, List<Subgraph> parts) {
        wired.put(id, new Wired(reads, after, parts));
    }

    public void addAssets(String id, List<String> reads, Optional<String> checks) {
        if (!reads.isEmpty()) inputs.put(id, reads);
        checks.ifPresent(asset -> checked.put(id, asset));
    }

    /** The assets that a task declares as its inputs, or checks. */
    Stream<String> assetsReadBy(String id) {
        return Stream.concat(inputs.getOrDefault(id, List.of()).stream(), Stream.ofNullable(checked.get(id)));
    }

    /** The nodes whose results a step, a derived value or the result of a container reads. */
    Set<String> readResults(Subgraph graph) {
        var read = new HashSet<String>();
        for (GraphNode node : graph.nodes()) {
            Wired own = wired.getOrDefault(node.id(), new Wired(node.dependencies(), List.of(), List.of()));
            read.addAll(own.reads());
            for (Subgraph part : own.parts()) {
                read.add(part.result());
                read.addAll(readResults(part));
            }
        }
        return read;
    }

    /**
     * The nodes by their ids. Each comes after those that it waits for.
     *
     * @param produced a key for each asset of each step
     */
    Map<String, Node> layOut(Subgraph root, Set<CodeKey> produced) {
        var nodes = new LinkedHashMap<String, Node>();
        add(root, Optional.empty(), List.of(), nodes);
        for (CodeKey key : produced) {
            if (key.isPlace()) continue;
            around(key.step(), nodes)
                    .ifPresent(step -> step.entries()
                            .computeIfAbsent(key.step() + TaskAssets.MADE, _ -> new ArrayList<>())
                            .add(key.asset()));
        }
        inputs.forEach((id, assets) ->
                around(id, nodes).ifPresent(step -> step.entries().put(id + TaskAssets.READ, assets)));
        checked.forEach(
                (id, asset) -> around(id, nodes).ifPresent(step -> step.checks().add(asset)));
        return nodes;
    }

    /** The step that is or contains this path. Empty within the handlers of a block, which a slice does not choose. */
    static Optional<Node> around(String path, Map<String, Node> nodes) {
        for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
            Node node = nodes.get(path.substring(0, end));
            if (node != null) return Optional.of(node).filter(Node::isStep);
        }
        return Optional.empty();
    }

    /** @param gates the nodes for which the blocks around the graph wait by their own options */
    private void add(Subgraph graph, Optional<String> block, List<String> gates, Map<String, Node> nodes) {
        for (GraphNode node : graph.nodes()) {
            var after = new LinkedHashSet<>(gates);
            var reads = new LinkedHashSet<String>();
            Optional<String> result = Optional.empty();
            if (node.kind().equals(Optional.of(Graph.Kind.BLOCK))) {
                Wired own = Objects.requireNonNull(wired.get(node.id()));
                Subgraph body = own.parts().getFirst();
                after.addAll(own.reads());
                after.addAll(own.after());
                add(body, Optional.of(node.id()), List.copyOf(after), nodes);
                body.nodes().forEach(inner -> after.add(inner.id()));
                reads.addAll(own.reads());
                own.parts().stream().skip(1).flatMap(this::outerReads).forEach(reads::add);
                result = Optional.of(body.result());
            } else {
                reads(node).forEach(reads::add);
            }
            after.addAll(node.dependencies());
            nodes.put(
                    node.id(),
                    new Node(
                            node.id(),
                            node.kind(),
                            after,
                            reads,
                            result,
                            block,
                            new LinkedHashMap<>(),
                            new ArrayList<>()));
        }
    }

    private Stream<String> reads(GraphNode node) {
        Wired own = wired.get(node.id());
        if (own == null) return node.dependencies().stream();
        return Stream.concat(own.reads().stream(), own.parts().stream().flatMap(this::outerReads));
    }

    private Stream<String> outerReads(Subgraph part) {
        return Stream.concat(part.nodes().stream().flatMap(this::reads), Stream.of(part.result()))
                .filter(part.outer()::contains);
    }
}

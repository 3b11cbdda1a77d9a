package io.mobula.workflow;

import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.StepFailure;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * One execution of a subgraph. A node gets a thread when its join rule has decided; a thread that ends a node continues
 * with one of those that this makes due.
 */
final class GraphExecution {
    private final Scope scope;
    private final Subgraph graph;
    private final Function<String, NodeEnd> outer;
    private final List<NodeProgress> nodes = new ArrayList<>();
    private final Map<String, NodeEnd> ends = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> allEnded = new CompletableFuture<>();
    private int open;

    GraphExecution(Scope scope, Subgraph graph, Function<String, NodeEnd> outer, List<Value> arguments) {
        this.scope = scope;
        this.graph = graph;
        this.outer = outer;
        this.open = graph.nodes().size();
        for (int i = 0; i < arguments.size(); i++)
            ends.put(graph.parameters().get(i), NodeEnd.of(scope, Optional.of(arguments.get(i))));
    }

    /** Runs all nodes. Fails if the result has failed, or a node whose failure no other node has handled. */
    Optional<Value> run() {
        var due = new ArrayList<NodeProgress>();
        for (GraphNode node : graph.nodes()) {
            var progress = new NodeProgress(node, scope.fork());
            for (String id : node.dependencies()) if (!graph.dependents().containsKey(id)) progress.count(id, end(id));
            if (progress.decide()) due.add(progress);
            nodes.add(progress);
        }
        work(due);
        if (!nodes.isEmpty()) scope.join(allEnded);

        var failures = new ArrayList<StepFailure>();
        for (NodeProgress progress : nodes) {
            scope.follow(progress.scope);
            String id = progress.node.id();
            boolean counts = id.equals(graph.result())
                    || graph.dependents().get(id).stream()
                            .allMatch(position ->
                                    ends.get(nodes.get(position).node.id()).isSkipped());
            ends.get(id)
                    .failure()
                    .filter(failure -> counts || failure.isCancel())
                    .ifPresent(failures::add);
        }
        if (!failures.isEmpty()) throw StepFailure.combine(scope.path(), failures);
        return end(graph.result()).orThrow();
    }

    /** The end of a node here or further out. */
    private NodeEnd end(String id) {
        NodeEnd end = ends.get(id);
        return end != null ? end : outer.apply(id);
    }

    private void work(List<NodeProgress> first) {
        List<NodeProgress> due = first;
        while (!due.isEmpty()) {
            for (NodeProgress other : due.subList(1, due.size())) scope.spawn(() -> work(List.of(other)));
            NodeProgress next = due.getFirst();
            NodeEnd end;
            try {
                end = NodeEnd.of(next.scope, execute(next));
            } catch (StepFailure failure) {
                end = new NodeEnd(next.scope, Optional.empty(), Optional.of(failure));
            }
            due = ended(next.node.id(), end);
        }
    }

    private Optional<Value> execute(NodeProgress progress) {
        if (progress.decision == Join.Decision.FAIL) throw StepFailure.combine(scope.path(), progress.failures());
        NodeOptions options = progress.node.options();
        String path = StepPaths.child(scope.path(), options.name());
        var call =
                new NodeCall(progress.scope, id -> progress.hides(id) ? NodeEnd.of(scope, Optional.empty()) : end(id));
        if (progress.decision == Join.Decision.SKIP) {
            if (progress.node.kind().isPresent())
                LocalSteps.skip(progress.scope, path, "its rule " + options.join() + " is not met");
            return Optional.empty();
        }
        if (options.when().isPresent()
                && !call.test(path + "!when", options.when().get())) {
            LocalSteps.skip(progress.scope, path, "its condition is false");
            return Optional.empty();
        }
        return progress.node
                .action()
                .apply(options.poolKey().map(call::withPoolKey).orElse(call));
    }

    /** Returns the nodes that this end makes due. */
    private synchronized List<NodeProgress> ended(String id, NodeEnd end) {
        ends.put(id, end);
        var due = new ArrayList<NodeProgress>();
        for (int position : graph.dependents().get(id)) {
            NodeProgress dependent = nodes.get(position);
            if (dependent.decision != Join.Decision.WAIT) continue;
            dependent.count(id, end);
            if (dependent.decide()) due.add(dependent);
        }
        if (--open == 0) allEnded.complete(true);
        return due;
    }
}

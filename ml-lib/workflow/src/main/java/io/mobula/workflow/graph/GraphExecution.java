package io.mobula.workflow.graph;

import io.mobula.run.exec.FailureGuard;
import io.mobula.run.exec.LeftOutSteps;
import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.StepFailure;
import io.mobula.run.exec.StepMarks;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import io.mobula.workflow.Join;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * One execution of a subgraph. A node gets a thread when its join rule has decided; a thread that ends a node continues
 * with one of those that this makes due.
 */
public final class GraphExecution {
    private final FailureGuard guard;
    private final Scope scope;
    private final Subgraph graph;
    private final Function<String, NodeEnd> outer;
    private final List<NodeProgress> nodes = new ArrayList<>();
    private final Map<String, NodeEnd> ends = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> allEnded = new CompletableFuture<>();

    /** The ends of the nodes for which a reader of their assets waits. */
    private final Map<String, CompletableFuture<NodeEnd>> producerEnds = new HashMap<>();

    private int open;

    private GraphExecution(FailureGuard guard, Subgraph graph, Function<String, NodeEnd> outer, List<Value> arguments) {
        this.guard = guard;
        this.scope = guard.scope();
        this.graph = graph;
        this.outer = outer;
        this.open = graph.nodes().size();
        for (List<String> producers : graph.producers().values())
            for (String id : producers) producerEnds.put(id, new CompletableFuture<>());
        for (int i = 0; i < arguments.size(); i++)
            ends.put(graph.parameters().get(i), NodeEnd.of(scope, Optional.of(arguments.get(i))));
    }

    /**
     * Runs all nodes. Fails if the result has failed, or a node whose failure no other node has handled.
     *
     * @param onRefusal called if the subgraph succeeds, although an approval in it was not given
     */
    public static Optional<Value> run(
            Scope scope, Subgraph graph, Function<String, NodeEnd> outer, List<Value> arguments, Runnable onRefusal) {
        return FailureGuard.around(scope, guard -> new GraphExecution(guard, graph, outer, arguments).run(onRefusal));
    }

    private Optional<Value> run(Runnable onRefusal) {
        var due = new ArrayList<NodeProgress>();
        for (GraphNode node : graph.nodes()) {
            Scope own = scope.fork();
            var progress = new NodeProgress(
                    node,
                    graph.essential().contains(node.id())
                            ? FailureGuard.watched(own, guard::stopAfter)
                            : FailureGuard.unwatched(own));
            for (String id : node.dependencies()) if (!graph.dependents().containsKey(id)) progress.count(id, end(id));
            if (progress.decide()) due.add(progress);
            nodes.add(progress);
        }
        work(due);
        if (!nodes.isEmpty()) scope.join(allEnded);

        var failures = new ArrayList<StepFailure>();
        for (NodeProgress progress : nodes) {
            scope.follow(progress.scope);
            scope.earlierWork().add(progress.scope.earlierWork());
            String id = progress.node.id();

            Objects.requireNonNull(ends.get(id))
                    .failure()
                    .filter(failure -> failure.isCancel() || isUnhandled(id))
                    .ifPresent(failures::add);
        }
        if (!failures.isEmpty()) throw StepFailure.combine(scope.path(), failures);
        Optional<Value> result = end(graph.result()).orThrow();
        if (ends.values().stream().anyMatch(NodeEnd::isRefused)) onRefusal.run();
        return result;
    }

    /** Whether the node gives the result, or all nodes that wait for it were skipped. */
    private boolean isUnhandled(String id) {
        return id.equals(graph.result())
                || graph.dependentsOf(id).stream()
                        .map(position -> nodes.get(position).node)
                        .filter(dependent -> dependent.options().join() != Join.ALWAYS)
                        .map(dependent -> ends.get(dependent.id()))
                        .allMatch(end -> end != null && end.isSkipped());
    }

    /** Tells the guard if this end makes the failure of the subgraph certain. */
    private void checkFailure(GraphNode node, NodeEnd end) {
        if (end.isSkipped()) node.steps().forEach(this::checkFailure);
        else checkFailure(node.id());
    }

    private void checkFailure(String id) {
        NodeEnd end = ends.get(id);
        if (end != null && end.failure().isPresent() && (graph.essential().contains(id) || isUnhandled(id)))
            guard.stopAfter(end.failure().get());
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
                if (next.isRefused) end = end.refused();
                if (end.value().filter(value -> !StepMarks.isPlaceholder(value)).isPresent())
                    next.scope.earlierWork().replaceByVersions(next.scope, next.path());
            } catch (StepFailure failure) {
                end = next.failedWith(failure);
            }
            due = ended(next.node, end);
        }
    }

    private Optional<Value> execute(NodeProgress progress) {
        if (progress.decision == JoinTally.Decision.FAIL) throw StepFailure.combine(scope.path(), progress.failures());
        NodeOptions options = progress.node.options();
        String path = StepPaths.child(scope.path(), options.name());

        if (progress.decision == JoinTally.Decision.SKIP) {
            if (progress.node.kind().isPresent())
                LocalSteps.skip(progress.scope, path, "its rule " + options.join() + " is not met");
            return Optional.empty();
        }
        if (scope.hasCatalog()) awaitProducers(progress, path);
        Optional<Value> leftOut = progress.node.kind().isPresent()
                ? LeftOutSteps.of(scope).skip(progress.scope, path)
                : progress.absentInput();
        if (leftOut.isPresent()) return leftOut;
        Optional<RunCommand.Mark.As> mark = progress.node.kind().flatMap(_ -> StepMarks.endNode(progress.scope, path));
        if (mark.isPresent())
            return mark.filter(RunCommand.Mark.As.DONE::equals).map(_ -> StepMarks.placeholder(path));
        return progress.node
                .action()
                .run(
                        progress.scope,
                        id -> progress.hides(id) ? NodeEnd.of(scope, Optional.empty()) : end(id),
                        () -> progress.isRefused = true);
    }

    /** The node fails with a producer of its inputs, unless its join rule allows failures. */
    private void awaitProducers(NodeProgress progress, String path) {
        List<String> producers = graph.producers().getOrDefault(progress.node.id(), List.of());
        // A step that has begun continues (ADR 101).
        if (producers.isEmpty() || LocalSteps.hasBegunSinceRetry(progress.scope, path)) return;
        var failures = new ArrayList<StepFailure>();
        for (String id : producers) {
            NodeEnd end = progress.scope.join(Objects.requireNonNull(producerEnds.get(id)));
            progress.scope.follow(end.scope());
            end.failure().ifPresent(failures::add);
        }
        if (failures.isEmpty()
                || !JoinTally.failsWithAnyDependency(progress.node.options().join())) return;
        synchronized (this) {
            progress.decision = JoinTally.Decision.FAIL;
        }
        throw StepFailure.combine(scope.path(), failures);
    }

    /** Returns the nodes that this end makes due. */
    private synchronized List<NodeProgress> ended(GraphNode node, NodeEnd end) {
        String id = node.id();
        ends.put(id, end);
        if (guard.isActive()) checkFailure(node, end);
        var due = new ArrayList<NodeProgress>();
        for (int position : graph.dependentsOf(id)) {
            NodeProgress dependent = nodes.get(position);
            if (dependent.decision != JoinTally.Decision.WAIT) continue;
            dependent.count(id, end);
            if (dependent.decide()) due.add(dependent);
        }
        if (producerEnds.containsKey(id)) producerEnds.get(id).complete(end);
        if (--open == 0) allEnded.complete(true);
        return due;
    }
}

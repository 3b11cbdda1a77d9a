package io.mobula.workflow.graph;

import io.mobula.run.exec.Scope;
import io.mobula.run.log.Value;
import io.mobula.workflow.Graph;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A step of a graph, or a value that is derived from others without a step.
 *
 * @param id the path of the node without numbers of items; unique in its workflow
 * @param kind empty for a derived value
 * @param steps the nodes that it reads or waits for and that its join rule counts
 * @param constants the nodes that it reads and that depend on no step, such as a part of the input
 * @param ofCases for a switch, the steps that only the steps within it read or wait for
 * @param awaited the dependencies that decide when or whether it runs. Their work is a part of its cache key
 */
public record GraphNode(
        String id,
        NodeOptions options,
        Optional<Graph.Kind> kind,
        Set<String> steps,
        Set<String> constants,
        Set<String> ofCases,
        Set<String> awaited,
        Action action) {
    public interface Action {
        /**
         * Returns the result; empty if the step is skipped.
         *
         * @param ends the ends of the nodes that it may read
         * @param onRefusal to be called if the step is an approval that was not given
         */
        Optional<Value> run(Scope scope, Function<String, NodeEnd> ends, Runnable onRefusal);
    }

    public List<String> dependencies() {
        var all = new ArrayList<>(constants);
        all.addAll(steps);
        return all;
    }
}

package io.mobula.workflow;

import io.mobula.api.CheckReturnValue;
import io.mobula.api.Task;
import io.mobula.run.exec.Policy;
import io.mobula.workflow.graph.NodeOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The policies of a step in a graph, and the options that say when it runs.
 *
 * @param <S> the type of the step's options
 */
@CheckReturnValue
public abstract sealed class GraphPolicies<S extends GraphPolicies<S>> extends Policies<S>
        permits GraphTask, GraphMap, GraphLoop, GraphBlock {
    final NodeOptions options;

    GraphPolicies(NodeOptions options) {
        this.options = options;
    }

    abstract S with(NodeOptions changed);

    @Override
    S change(UnaryOperator<Policy> how) {
        return with(options.withPolicy(how.apply(options.policy())));
    }

    /** The step also depends on these, without reading their results. Their work is a part of its {@link Cache} key. */
    public S after(Out<?>... steps) {
        return with(options.alsoAfter(List.of(steps)));
    }

    /** Default: {@link Join#ALL_SUCCEEDED}. */
    public S join(Join rule) {
        return with(options.withJoin(rule));
    }

    /** Skips the step unless this condition is true. It runs as a task, when the join rule is met. */
    public S when(Task<Boolean> condition) {
        return with(options.withCondition(UserBody.check(condition)));
    }

    /** Like {@link #poolKey(String)}, with the text of a value, such as {@code input.map(Order::tenant)}. */
    public S poolKey(Out<?> key) {
        return with(options.withPoolKey(key));
    }

    /**
     * Like {@link #readsFile(Path)}, with the input or the result of a step: a {@code Path}, a {@code File}, a text or a
     * collection of them.
     */
    public S readsFile(Out<?> path) {
        return with(options.alsoReading(path));
    }
}

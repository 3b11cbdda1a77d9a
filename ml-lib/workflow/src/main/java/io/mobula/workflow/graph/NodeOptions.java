package io.mobula.workflow.graph;

import io.mobula.api.spi.Body;
import io.mobula.run.exec.Policy;
import io.mobula.workflow.Join;
import io.mobula.workflow.Out;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The options that all steps of a graph have. */
public record NodeOptions(
        String name,
        Policy policy,
        List<Out<?>> after,
        Join join,
        Optional<Body> when,
        Optional<Out<?>> poolKey,
        List<Out<?>> files) {

    public static NodeOptions plain(String name) {
        return new NodeOptions(
                name, Policy.NONE, List.of(), Join.ALL_SUCCEEDED, Optional.empty(), Optional.empty(), List.of());
    }

    public NodeOptions withPolicy(Policy next) {
        return new NodeOptions(name, next, after, join, when, poolKey, files);
    }

    public NodeOptions alsoAfter(List<Out<?>> steps) {
        return new NodeOptions(name, policy, joined(after, steps), join, when, poolKey, files);
    }

    public NodeOptions withJoin(Join rule) {
        return new NodeOptions(name, policy, after, rule, when, poolKey, files);
    }

    public NodeOptions withCondition(Body condition) {
        return new NodeOptions(name, policy, after, join, Optional.of(condition), poolKey, files);
    }

    public NodeOptions withPoolKey(Out<?> key) {
        return new NodeOptions(name, policy, after, join, when, Optional.of(key), files);
    }

    public NodeOptions alsoReading(Out<?> path) {
        return new NodeOptions(name, policy, after, join, when, poolKey, joined(files, List.of(path)));
    }

    private static List<Out<?>> joined(List<Out<?>> first, List<Out<?>> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}

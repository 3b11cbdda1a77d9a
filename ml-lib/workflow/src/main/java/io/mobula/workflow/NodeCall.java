package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Fn;
import io.mobula.api.spi.Body;
import io.mobula.run.exec.Blocks;
import io.mobula.run.exec.FanOut;
import io.mobula.run.exec.LeftOutSteps;
import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Policy;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.StepFailure;
import io.mobula.run.exec.StepMarks;
import io.mobula.run.exec.TaskOptions;
import io.mobula.run.exec.TaskStep;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import io.mobula.workflow.graph.FileSteps;
import io.mobula.workflow.graph.GraphExecution;
import io.mobula.workflow.graph.NodeEnd;
import io.mobula.workflow.graph.NodeOptions;
import io.mobula.workflow.graph.Subgraph;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a node: its scope, and the ends of the nodes that it may read.
 *
 * @param onRefusal notes that an approval within the node was not given
 */
record NodeCall(Scope scope, Function<String, NodeEnd> ends, Runnable onRefusal) {
    /**
     * Runs the action of a node with its pool key and files. Empty if the node's condition is false.
     *
     * @param refused an approval that guards the node, and was not given
     */
    Optional<Value> execute(NodeOptions options, Optional<String> refused, Function<NodeCall, Optional<Value>> action) {
        if (refused.isPresent()) {
            String path = StepPaths.child(scope.path(), options.name());
            // A step that has begun continues (ADR 101).
            if (!LocalSteps.hasBegun(scope, path)) {
                LocalSteps.skip(scope, path, refused.get() + " was not approved");
                return Optional.empty();
            }
        }
        if (options.when().isPresent()) {
            String path = StepPaths.child(scope.path(), options.name());
            if (!test(StepPaths.condition(path), options.when().get())) {
                LocalSteps.skip(scope, path, "its condition is false");
                return Optional.empty();
            }
        }
        NodeCall own = options.poolKey().map(this::withPoolKey).orElse(this);
        for (Out<?> file : options.files()) own = own.withFile(file);
        return action.apply(own);
    }

    /** Runs an action under the step's path and policies. */
    Optional<Value> within(NodeOptions options, Function<NodeCall, Optional<Value>> action) {
        return Blocks.run(
                scope,
                StepPaths.child(scope.path(), options.name()),
                options.policy(),
                inner -> action.apply(new NodeCall(inner, ends, onRefusal)));
    }

    @CanIgnoreReturnValue
    Optional<Value> run(Scope inner, Subgraph steps) {
        return run(inner, steps, List.of());
    }

    @CanIgnoreReturnValue
    Optional<Value> run(Scope inner, Subgraph steps, List<Value> arguments) {
        return GraphExecution.run(inner, steps, ends, arguments, onRefusal);
    }

    /** The same call, with the text of this value as the pool key of its steps. */
    NodeCall withPoolKey(Out<?> key) {
        return new NodeCall(
                scope.with(apply(text -> TaskOptions.ofPoolKey(Objects.toString(text, null)), value(key))),
                ends,
                onRefusal);
    }

    /** The same call, whose steps read the files that this value names. */
    NodeCall withFile(Out<?> path) {
        return new NodeCall(scope.with(apply(TaskOptions::ofFiles, value(path))), ends, onRefusal);
    }

    /** The result of another node. Fails if it has none, which a join rule may allow. */
    Value value(Out<?> out) {
        Value result = ends.apply(id(out))
                .orThrow()
                .filter(value -> !LeftOutSteps.isAbsent(value))
                .orElseThrow(() -> failure("it needs the result of " + id(out) + ", which has none"));
        if (StepMarks.isPlaceholder(result))
            throw failure(StepMarks.failure(scope.path(), result).message());
        return result;
    }

    List<Value> items(Out<?> list) {
        Value value = value(list);
        if (value.isList()) return scope.values().items(value);
        if (!(scope.load(value) instanceof List<?> items)) throw failure("its list of items is null");
        String name = "an item of " + scope.path();
        return items.stream().map(item -> scope.save(item, name)).toList();
    }

    /** Fails if the check refuses the items. A map that has begun continues (ADR 101). */
    void checkItems(List<Value> items, FileSteps.ItemCheck check) {
        if (FanOut.hasBegun(scope)) return;
        var loaded = new ArrayList<@Nullable Object>();
        for (Value item : items) loaded.add(scope.load(item));
        Optional<String> refusal = check.refusal(loaded);
        if (refusal.isPresent()) throw failure(refusal.get());
    }

    UserBody bind(Body body) {
        var inputs = new LinkedHashMap<String, Ending>();
        for (Out<?> out : UserBody.outs(body))
            inputs.put(id(out), ends.apply(id(out)).asInput(id(out)));
        return new UserBody(body, inputs, List.of(), true);
    }

    /** Records the question of a wait for a signal. */
    void ask(Out<String> question) {
        try {
            LocalSteps.ask(scope, String.valueOf(scope.load(value(question))));
        } catch (IllegalArgumentException tooLong) {
            throw failure(String.valueOf(tooLong.getMessage()));
        }
    }

    /** Runs a condition as a task. */
    boolean test(String path, Body condition) {
        return Objects.equals(
                scope.load(TaskStep.run(scope, path, Policy.NONE, bind(condition), Optional.empty())), true);
    }

    /** Calls a user's function in the decider. */
    <T extends @Nullable Object, R extends @Nullable Object> R apply(Fn<T, R> function, Value argument) {
        return CodeScope.call(scope, () -> function.apply(CodeScope.load(scope, argument)));
    }

    StepFailure failure(String why) {
        return new StepFailure(new Ending.Failed(new Failure(scope.path(), Failure.Reason.THREW, why), List.of()));
    }

    private static String id(Out<?> out) {
        return ((WiredOut<?>) out).node();
    }
}

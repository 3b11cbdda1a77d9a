package io.mobula.workflow;

import io.mobula.api.Action;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.CheckReturnValue;
import io.mobula.api.Task;
import io.mobula.run.exec.Blocks;
import io.mobula.run.exec.Policy;
import io.mobula.run.exec.TaskCode;
import io.mobula.run.exec.TaskStep;
import io.mobula.run.log.Value;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The options of a step in a durable function, and the methods that run it. */
public final class CodeTask extends Policies<CodeTask> {
    private final String name;
    private final Policy policy;
    private final DeclaredAssets assets;

    CodeTask(String name, Policy policy) {
        this(name, policy, DeclaredAssets.NONE);
    }

    private CodeTask(String name, Policy policy, DeclaredAssets assets) {
        this.assets = assets;
        this.name = name;
        this.policy = policy;
    }

    @Override
    CodeTask change(UnaryOperator<Policy> how) {
        return new CodeTask(name, how.apply(policy), assets);
    }

    /** Each success of the step records a version of these assets. See {@link Asset}. */
    @CheckReturnValue
    public CodeTask produces(Asset... outputs) {
        return new CodeTask(name, policy, assets.producing(outputs));
    }

    /** Like {@link #produces(Asset...)}, for an asset without options. */
    @CheckReturnValue
    public CodeTask produces(String asset) {
        return produces(Asset.named(asset));
    }

    /**
     * The step reads the assets of these names. Their versions are the inputs of the assets that it produces. It fails with
     * {@code ASSET_CHECK_FAILED}, before its body runs, if one of them is blocked.
     */
    @CheckReturnValue
    public CodeTask reads(String... inputs) {
        return new CodeTask(name, policy, assets.reading(inputs));
    }

    /** Like {@link #reads(String...)}, for other partitions of the input than those that match the step's own. */
    @CheckReturnValue
    public CodeTask reads(String input, PartitionMapping mapping) {
        return new CodeTask(name, policy, assets.reading(input, mapping));
    }

    /** Runs a body on a node and returns its result. */
    @CanIgnoreReturnValue
    public <R extends @Nullable Object> R run(Task<? extends R> body) {
        return CodeScope.load(CodeScope.scope(), task(body, Optional.empty()));
    }

    /** Runs a body whose effect is taken back if a later step fails. */
    @CanIgnoreReturnValue
    public <R extends @Nullable Object> R run(Task<R> body, Undo<R> undo) {
        assets.checkUndo(name);
        return CodeScope.load(CodeScope.scope(), task(body, Optional.of(code(undo)::undoing)));
    }

    @SuppressWarnings({"UnusedTypeParameter", "TypeParameterNaming"}) // see Action
    public <NoResult extends Void> void run(Action body) {
        var _ = task(body, Optional.empty());
    }

    /**
     * Runs a body as a check of an asset, and gives whether it has passed. The check has the name of the step, and belongs
     * to the version that this run has made, or else to the latest one. It fails if the body returns {@code false}, or if
     * its last attempt throws or times out.
     */
    @CanIgnoreReturnValue
    public boolean check(String asset, CheckLevel level, Task<?> body) {
        Value passed = new CodeTask(name, policy, assets.checking(name, asset, level)).task(body, Optional.empty());
        return Objects.equals(CodeScope.scope().load(passed), true);
    }

    /** Runs another workflow as a part of this run. */
    @CanIgnoreReturnValue
    public <I extends @Nullable Object, O extends @Nullable Object> O workflow(Workflow<I, O> inner, I input) {
        assets.refuseFor(name, "a workflow");
        return CodeScope.step(
                name,
                (outer, path) -> Blocks.run(
                        outer,
                        path,
                        policy,
                        scope -> CodeScope.load(
                                scope, inner.program().run(scope, scope.save(input, "the input of " + path)))));
    }

    private Value task(Serializable body, Optional<Function<Value, TaskCode>> undo) {
        UserBody code = code(body);
        var call = TaskStep.Call.of(CodeScope.scope(), code);
        return CodeScope.step(
                name,
                Optional.of(call),
                (scope, path) ->
                        assets.run(scope, path, assets.addTo(policy, code.body(), List.of(), Map.of()), call, undo));
    }

    private static UserBody code(Serializable body) {
        return new UserBody(UserBody.check(body), Map.of(), List.of(), false);
    }
}

package io.mobula.workflow;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.CodeHash;
import io.mobula.api.spi.SetUse;
import io.mobula.run.cache.ProjectCall;
import io.mobula.run.exec.Debuggable;
import io.mobula.run.exec.Debugger;
import io.mobula.run.exec.FactNames;
import io.mobula.run.exec.ForeignCode;
import io.mobula.run.exec.LoadedBody;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.TaskCode;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.StepArguments;
import io.mobula.run.log.Value;
import io.mobula.workflow.container.Pod;
import io.mobula.workflow.io.CommandOptions;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A user's body in the decider, with the values for one call of it.
 *
 * @param inputs the ends of the nodes whose {@link Out}s the body captures, in the order of the captures
 * @param isWired whether the body belongs to a graph
 * @param executed the body that hosts get. It differs from {@code body} only for some steps of files
 */
record UserBody(Body body, Map<String, Ending> inputs, List<Value> arguments, boolean isWired, Body executed)
        implements TaskCode {
    UserBody(Body body, Map<String, Ending> inputs, List<Value> arguments, boolean isWired) {
        this(body, inputs, arguments, isWired, body);
    }

    /** Splits a body, and refuses captures that cannot work. */
    static Body check(Serializable function) {
        Body body = Body.of(function);
        checkCaptures(body);
        GraphBuilder.checkAgainAtEnd(body);
        return body;
    }

    static void checkCaptures(Body body) {
        for (Object held : body.held()) {
            if (held instanceof Wiring || held instanceof Steps)
                throw refusal(
                        body,
                        "uses the workflow's `w`. A body cannot start steps: start them outside it, or use w.map or w.block");
            if (containsOut(held))
                throw refusal(
                        body,
                        "captures a collection of results or a holder of one, which makes no dependencies. Capture the result of an earlier step itself, or w.all(results). Steps cannot form a cycle: repeat them with w.loop");
        }
    }

    private static boolean containsOut(@Nullable Object held) {
        return switch (held) {
            case Collection<?> items -> !items.isEmpty() && items.iterator().next() instanceof Out;
            case Map<?, ?> map -> containsOut(map.values());
            case AtomicReference<?> holder -> holder.get() instanceof Out;
            case Optional<?> holder -> holder.orElse(null) instanceof Out;
            case Object[] array -> array instanceof Out<?>[];
            case null, default -> false;
        };
    }

    private static IllegalArgumentException refusal(Body body, String why) {
        return new IllegalArgumentException(body.facts().title() + " " + why);
    }

    /** The {@link Out}s that the body captures. */
    static List<Out<?>> outs(Body body) {
        var outs = new ArrayList<Out<?>>();
        body.dependencies(ref -> {
            if (ref instanceof Out<?> out) outs.add(out);
        });
        return outs;
    }

    @Override
    public long hash() {
        return CodeHash.of(body);
    }

    @Override
    public StepArguments digests(Scope scope) {
        return new BodyValues(this).digests(scope);
    }

    @Override
    public Collection<Integer> setSizes(Scope scope) {
        return new BodyValues(this).setSizes(scope);
    }

    @Override
    public SetUse setUse() {
        return SetUse.of(body);
    }

    @Override
    public ProjectDigests projectDigests() {
        return projectDigests(body);
    }

    static ProjectDigests projectDigests(Body body) {
        return projectCalls(body).map(ProjectCall::projectDigests).reduce(ProjectDigests.NONE, ProjectDigests::and);
    }

    private static Stream<ProjectCall> projectCalls(Body body) {
        return Arrays.stream(body.held()).filter(ProjectCall.class::isInstance).map(ProjectCall.class::cast);
    }

    @Override
    public FactNames factNames() {
        return new BodyValues(this).names();
    }

    @Override
    public boolean onlyContinuesSavedWork() {
        return executed.captured().length == 1
                && executed.captured()[0] instanceof LoadedBody loaded
                && loaded.onlyContinuesSavedWork();
    }

    @Override
    public boolean runsOffNode() {
        return hasImage(self()) && Pod.isEngineOfNode();
    }

    private static boolean hasImage(@Nullable Object task) {
        return switch (task) {
            case Command command -> CommandOptions.hasImage(command.environment());
            case Command.WithSecrets secret -> hasImage(secret.command());
            case ModelCommand model -> hasImage(model.command());
            case LoadedBody loaded -> loaded.hasImage();
            case null, default -> false;
        };
    }

    /** The object that is the body; null for a lambda. */
    private @Nullable Object self() {
        Object only = executed.captured().length == 1 ? executed.captured()[0] : null;
        return only != null && only.getClass().getName().equals(executed.code().ownerName()) ? only : null;
    }

    @Override
    public Debugger debugger() {
        Object self = self();
        if (self == null) return Debugger.JAVA;
        if (self instanceof Debuggable own) return own.debugger();
        boolean isForeign = Arrays.stream(executed.held()).anyMatch(ForeignCode.class::isInstance);
        return isForeign || SavedBody.isBuiltIn(self) ? Debugger.NONE : Debugger.JAVA;
    }

    @Override
    public Optional<String> missingInput() {
        for (Ending input : inputs.values())
            if (input instanceof Ending.Failed(Failure failure, var _) && failure.isOfMarkedInput())
                return Optional.of(failure.message());
        return Optional.empty();
    }

    @Override
    public Class<?> resultType() {
        return body.answerType();
    }

    @Override
    public Saved save(Scope scope, String effectId) {
        String name = "a value that step " + scope.path() + " captures";
        List<Value> captured = saveCaptured(scope, body, name);
        var readable = new ArrayList<>(captured);
        for (Ending input : inputs.values())
            readable.add(
                    switch (input) {
                        case Ending.Succeeded(Value value) -> value;
                        case Ending.Failed(Failure failure, var _) -> scope.save(failure.describe(), name);
                    });
        @SuppressWarnings("ReferenceEquality") // only a shortcut
        List<Value> sent = executed == body ? captured : saveCaptured(scope, executed, name);
        return new Saved(new SavedBody(executed.code(), sent, inputs, arguments, effectId), body.code(), readable);
    }

    private static List<Value> saveCaptured(Scope scope, Body body, String name) {
        return Arrays.stream(body.captured())
                .map(value -> scope.save(value, name))
                .toList();
    }

    UserBody executing(Body other) {
        return new UserBody(body, inputs, arguments, isWired, other);
    }

    /** This body as the undo of a task with that result. */
    TaskCode undoing(Value result) {
        return new UserBody(body, inputs, List.of(result), isWired);
    }
}

package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.exec.FailureGuard;
import io.mobula.run.exec.LocalSteps;
import io.mobula.run.exec.Scope;
import io.mobula.run.exec.StartedSteps;
import io.mobula.run.exec.StepFailure;
import io.mobula.run.exec.StepSequence;
import io.mobula.run.exec.StepStarter;
import io.mobula.run.exec.TaskStep;
import io.mobula.run.host.CurrentRun;
import io.mobula.run.log.Ending;
import io.mobula.run.log.RunWarnings;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Value;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The border between a durable function and the engine: names its steps, and translates failures in both directions. */
final class CodeScope implements CurrentRun, StepStarter {
    private static final ScopedValue<CodeScope> CURRENT = ScopedValue.newInstance();
    /** Ends the search through the causes of an exception, which may form a circle. */
    private static final int MOST_WRAPPERS = 100;

    /** A loop that catches errors must not fill the journal. */
    private static final int MAX_LEFT_OUT = 100;

    private static final Logger LOG = LoggerFactory.getLogger(CodeScope.class);

    /** Carries a cancel through user code. An error, so that a loop that catches exceptions does not continue forever. */
    private static final class Cancelled extends Error {
        private static final long serialVersionUID = 1L;

        final StepFailure failure;

        Cancelled(StepFailure failure) {
            super("The workflow was cancelled", null, false, false);
            this.failure = failure;
        }
    }

    private final Scope scope;
    /** On the thread of a started step, the path that the step has got. */
    private final Optional<String> startedPath;

    private final StartedSteps started = new StartedSteps();
    /** Null until the first step, because most functions between the steps of a graph have none. */
    private @Nullable StepSequence sequence;

    /** The causes of the latest failure of a step. If the function then throws something else, a retry repeats them. */
    private List<String> lastCauses = List.of();

    /** The number of steps that have ended with a cancel. All but the first come from a {@code finally} or a catch. */
    private long cancels;

    private CodeScope(Scope scope, Optional<String> startedPath) {
        this.startedPath = startedPath;
        this.scope = FailureGuard.unwatched(scope);
    }

    /** Calls user code whose steps belong to this scope. */
    @CanIgnoreReturnValue
    static <T extends @Nullable Object> T call(Scope scope, Callable<? extends T> code) {
        var current = new CodeScope(scope, Optional.empty());
        try {
            T result = current.started.<T>around(scope.path(), () -> current.call(code));
            if (current.sequence != null) current.sequence.end(Optional.empty());
            return result;
        } catch (StepFailure failure) {
            if (current.sequence != null) current.sequence.end(Optional.of(failure));
            throw failure;
        }
    }

    private <T extends @Nullable Object> T call(Callable<? extends T> code) {
        try {
            return ScopedValue.where(CURRENT, this).where(VALUE, this).call(code::call);
        } catch (Cancelled cancelled) {
            throw cancelled.failure;
        } catch (Exception | AssertionError thrown) {
            if (thrown instanceof WorkflowException ofStep && ofStep.origin().isPresent())
                throw ofStep.origin().get();
            List<String> causes = Stream.iterate(PrintableError.of(thrown), Objects::nonNull, Throwable::getCause)
                    .limit(MOST_WRAPPERS)
                    .flatMap(cause ->
                            cause instanceof WorkflowException wrapped ? wrapped.origin().stream() : Stream.empty())
                    .findFirst()
                    .map(origin -> origin.ending().causes())
                    .orElse(lastCauses);
            throw new StepFailure(new Ending.Failed(scope.values().failure(scope.path(), thrown), causes));
        }
    }

    static void run(Scope scope, Runnable code) {
        call(scope, Executors.callable(code));
    }

    /** Runs the next step of this name for user code. */
    @CanIgnoreReturnValue
    static <T extends @Nullable Object> T step(String name, BiFunction<Scope, String, T> step) {
        return step(name, Optional.empty(), step);
    }

    /** @param task the body of the step, if it has one */
    static <T extends @Nullable Object> T step(
            String name, Optional<TaskStep.Call> task, BiFunction<Scope, String, T> step) {
        CodeScope current = current();
        BiFunction<Scope, String, T> translated =
                (scope, path) -> current.translate(path, () -> step.apply(scope, path));
        return current.startedPath.isPresent()
                ? translated.apply(current.scope, current.startedPath.get())
                : current.sequence().next(StepPaths.checkName(name), task, translated);
    }

    @Override
    public <T extends @Nullable Object> Supplier<T> start(String name, Supplier<T> step) {
        StartedSteps.Started<T> one = started.<T>start(
                sequence(),
                StepPaths.checkName(name),
                (own, path) -> new CodeScope(own, Optional.of(path)).<T>call(step::get));
        return () -> translate(one.path(), one::await);
    }

    static boolean isPatched(String change) {
        return current().sequence().isPatched(change);
    }

    @Override
    public Optional<RunStorage> storageOutsideTask() {
        return Optional.of(scope.values().storage());
    }

    @Override
    public String runKey() {
        return scope.runOrigin() + " " + scope.runId();
    }

    @Override
    public void print(String lines) {
        sequence().print(lines);
    }

    private StepSequence sequence() {
        if (sequence == null) sequence = new StepSequence(scope);
        return sequence;
    }

    private <T extends @Nullable Object> T translate(String path, Supplier<T> step) {
        try {
            T result = step.get();
            lastCauses = List.of();
            return result;
        } catch (StepFailure failure) {
            if (failure.isCancel()) throw cancelled(path, failure);
            lastCauses = failure.ending().causes();
            throw WorkflowException.ofStep(failure, scope.values());
        }
    }

    private Cancelled cancelled(String path, StepFailure failure) {
        if (++cancels > 1 && cancels <= MAX_LEFT_OUT) {
            LocalSteps.skip(scope, path, LocalSteps.AFTER_CANCEL);
            RunWarnings.warn(LOG, "Run " + scope.runId() + " leaves out step " + path + ": " + LocalSteps.AFTER_CANCEL);
        }
        return new Cancelled(failure);
    }

    static Scope scope() {
        return current().scope;
    }

    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"}) // the value was saved with this type
    static <T extends @Nullable Object> T load(Scope scope, Value value) {
        return (T) scope.load(value);
    }

    private static CodeScope current() {
        return CURRENT.orElseThrow(
                () -> new IllegalStateException(
                        "Steps can be started only by the workflow's own code on its own thread, not by a body, a parallel stream or an executor. Use w.map to run steps at the same time"));
    }
}

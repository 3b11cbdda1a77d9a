package io.mobula.workflow;

import io.mobula.api.Fn;
import io.mobula.api.Outcome;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.TaskCancelledException;
import io.mobula.api.error.TaskFailedException;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.workflow.internal.OutText;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An {@link Out} inside a running body. It loads its value at the first use, on any thread. */
final class BoundOut<T extends @Nullable Object> implements Out<T> {
    /** Null once the value is loaded, so that this object can be sent to an actor. */
    private @Nullable Supplier<Outcome<T>> load;

    private @Nullable Outcome<T> outcome;

    private BoundOut(Supplier<Outcome<T>> load) {
        this.load = load;
    }

    static BoundOut<?> of(Ending ending, Values values) {
        return new BoundOut<@Nullable Object>(() -> switch (ending) {
            case Ending.Succeeded(Value value) -> new Outcome.Success<>(values.load(value));
            case Ending.Failed(Failure failure, var _) ->
                new Outcome.Failure<>(
                        failure.reason() == Failure.Reason.CANCELLED
                                ? new TaskCancelledException(
                                        ErrorCode.TASK_CANCELLED, "No result of " + failure.describe(), null)
                                : new TaskFailedException(
                                        ErrorCode.TASK_FAILED,
                                        "No result of " + failure.describe(),
                                        values.exception(failure)));
        });
    }

    @Override
    public T get() {
        return outcome().orElseThrow();
    }

    @Override
    public synchronized Outcome<T> outcome() {
        if (load != null) outcome = load.get();
        load = null;
        return Objects.requireNonNull(outcome);
    }

    @Override
    public <R extends @Nullable Object> Out<R> map(Fn<? super T, ? extends R> part) {
        throw new IllegalStateException("Out.map belongs to the wiring of a workflow. Inside a body, use get()");
    }

    @Override
    public String toString() {
        return OutText.TEXT;
    }
}

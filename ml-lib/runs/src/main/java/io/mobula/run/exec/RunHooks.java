package io.mobula.run.exec;

import io.mobula.api.spi.BodyCode;
import io.mobula.run.core.Demand;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The points at which a replay or a test observes and changes the execution of runs. Thread safety: any thread. */
public interface RunHooks {
    RunHooks NONE = new RunHooks() {};

    /**
     * Wraps work that may move a run forward. The caller runs the result exactly once. All hooks share this wrapper,
     * because a task may capture a stack trace, which must be the same in a dry run.
     */
    default Runnable tracked(Runnable work) {
        count(1);
        return () -> {
            try {
                work.run();
            } finally {
                count(-1);
            }
        };
    }

    /** Notes a change in the number of unfinished pieces of work. */
    default void count(int change) {}

    /** Announces work that ends by itself and may wake a run, such as a write or a task. */
    default void pending(CompletableFuture<?> work) {}

    /** Performs a blocking wait within {@link #tracked} work, and returns its result. */
    default boolean waiting(BooleanSupplier isOver, BooleanSupplier wait) {
        return wait.getAsBoolean();
    }

    /** Whether a new step may begin. If not, its thread stops until the run is abandoned. */
    default boolean mayBegin(RunSummary.Identity run, String path) {
        return true;
    }

    /** Whether runs are only compared with their histories: no body runs. */
    default boolean isDryRun() {
        return false;
    }

    /** Present in a dry run that says what would run. */
    default Optional<PreviewNotes> preview() {
        return Optional.empty();
    }

    /** Present in a dry run that looks for the body of a task. */
    default Optional<StepSearch> search() {
        return Optional.empty();
    }

    default void reachedRecordedStep(StepHistory recorded, RunEvent.Step expected, Optional<String> change) {}

    /** Whether a step keeps its result although its code has changed, as it does in a retry. */
    default boolean keepsResultsOfChangedCode() {
        return false;
    }

    /**
     * Whether a dry run finds any task by its values alone, and passes a new one with the result of a similar one in place
     * of an empty value.
     */
    default boolean isBold() {
        return false;
    }

    default StepBody body(String path, BodyCode method, StepBody original) {
        return original;
    }

    default Demand demand(String path, Demand planned) {
        return planned;
    }

    default Duration retryPause(Duration planned) {
        return planned;
    }
}

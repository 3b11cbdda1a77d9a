package io.mobula.workflow;

import io.mobula.api.error.CodedException;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.exec.StepFailure;
import io.mobula.run.log.Failure;
import io.mobula.run.log.Values;
import io.mobula.run.view.RunHints;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a step or a run has no result, or when a request to a run is refused. If a body has thrown an exception,
 * that one is the cause.
 */
public final class WorkflowException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The reasons; {@code docs/errors.md} says what to do for each. */
    public enum Code {
        /** A body, or the workflow's own code, threw an exception. */
        STEP_FAILED,
        /** A step reached its timeout or its deadline. */
        STEP_TIMED_OUT,
        /** A step was lost with its process again and again. */
        STEP_LOST,
        /** An at-most-once step was lost with its process. */
        STEP_OUTCOME_UNKNOWN,
        /** The code does not fit the recorded steps: one has other code or other values, or is not reached. */
        STEP_CODE_CHANGED,
        /** The run has no step with this path. */
        STEP_UNKNOWN,
        RUN_CANCELLED,
        /** No run has this id. */
        RUN_UNKNOWN,
        /** The request is not possible in the state of the run. */
        RUN_IN_OTHER_STATE,
        /** A run with this key exists and has another input. */
        RUN_KEY_TAKEN,
        /** The run has not ended within the time that the caller wanted to wait. */
        RUN_NOT_ENDED,
        /** An artifact is not in its store. */
        ARTIFACT_MISSING,
        /** The contents of an artifact differ from those that were saved. */
        ARTIFACT_DAMAGED,
        /** An asset that the step produces, checks or reads has failed a blocking check. */
        ASSET_CHECK_FAILED,
        /** No version of this asset is recorded. */
        ASSET_UNKNOWN,
        /** No refresh has this id. */
        REFRESH_UNKNOWN,
        /** There is no such model, or it has no version with this number or alias. */
        MODEL_UNKNOWN,
        /** A prune cannot know which files of the store are needed. */
        STORE_NOT_PRUNED
    }

    private final Code code;
    private final String step;
    /** The engine's form of the failure, while the exception passes through a durable function. */
    private transient @Nullable StepFailure origin;

    WorkflowException(Code code, String message) {
        this(code, "", message, null);
    }

    private WorkflowException(Code code, String step, String message, @Nullable Throwable cause) {
        super(code.name(), message, Map.of(), cause);
        this.code = code;
        this.step = step;
    }

    static WorkflowException ofStep(StepFailure origin, Values values) {
        Failure failure = origin.failure();
        var exception = new WorkflowException(
                code(failure), failure.step(), "No result of " + failure.describe(), values.exception(failure));
        exception.origin = origin;
        return exception;
    }

    static WorkflowException ofRun(String run, Failure failure, Values values) {
        String failed = "Run " + run + " has failed: " + failure.describe();
        String message = switch (failure.reason()) {
            case CANCELLED -> "Run " + run + " was cancelled. Run.retry() continues it";
            case CODE_CHANGED ->
                failed
                        + ". Restore the earlier code, or mark the change with w.patched; without a change, the code between steps does not do the same each time: sort each Set.of or Map.of that it iterates over or copies into a list. Run.retryFrom(\"%s\") runs the step again. Run.retry() accepts other steps, and keeps the old results of changed bodies; Run.retryKeeping(\"%1$s\") keeps the result for other values too"
                                .formatted(failure.step());
            case THREW, TIMED_OUT, LOST, UNKNOWN ->
                failed + ". When the cause is fixed, Run.retry() or `mobula runs retry " + run
                        + "` continues from there"
                        + (failure.step().isEmpty()
                                ? ". To repeat a step whose failure the code has caught, use Run.retryFrom(path)"
                                : "");
        };
        return new WorkflowException(code(failure), failure.step(), message, values.exception(failure));
    }

    static WorkflowException ofUnknownRun(String run) {
        return new WorkflowException(
                Code.RUN_UNKNOWN,
                "There is no run '" + PrintableText.of(run) + "'. `mobula runs` lists the runs that exist");
    }

    static WorkflowException ofRefusedUpgrade(RunHints run, Comparison comparison) {
        String fit = run.file().isPresent()
                ? "Leave the steps that have begun as they were"
                : "Mark the change with w.patched";
        return new WorkflowException(
                Code.STEP_CODE_CHANGED,
                comparison.step().orElse(""),
                "Run %s keeps its code, because the new code %s. %s. Or call %s and then %s, which uses the registered code"
                        .formatted(run.id(), comparison, fit, run.runs("kill"), run.runs("retry", "--latest")),
                null);
    }

    private static Code code(Failure failure) {
        return switch (failure.reason()) {
            case THREW -> failure.isOfCheck() ? Code.ASSET_CHECK_FAILED : Code.STEP_FAILED;
            case TIMED_OUT -> Code.STEP_TIMED_OUT;
            case LOST -> Code.STEP_LOST;
            case UNKNOWN -> Code.STEP_OUTCOME_UNKNOWN;
            case CANCELLED -> Code.RUN_CANCELLED;
            case CODE_CHANGED -> Code.STEP_CODE_CHANGED;
        };
    }

    public Code code() {
        return code;
    }

    @Override
    public String codeName() {
        return code.name();
    }

    /** The path of the step that has failed, if one has. */
    public Optional<String> step() {
        return Optional.of(step).filter(path -> !path.isEmpty());
    }

    Optional<StepFailure> origin() {
        return Optional.ofNullable(origin);
    }
}

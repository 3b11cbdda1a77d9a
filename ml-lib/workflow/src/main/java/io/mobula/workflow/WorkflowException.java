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

    /** The kind of failure. Each kind has its own remedy. */
    public enum Code {
        /** A step or the workflow's own code threw. Remedy: Read {@code mobula runs logs RUN}, fix, and retry. */
        STEP_FAILED,
        /** A step reached its {@code timeout} or {@code deadline}. Remedy: Retry, perhaps with a longer limit. */
        STEP_TIMED_OUT,
        /** Many processes ended while they had the step. Remedy: See {@code mobula events}, and retry. */
        STEP_LOST,
        /** A process ended during an {@code atMostOnce} step. Remedy: Check its effect. Then mark the step, or retry from it. */
        STEP_OUTCOME_UNKNOWN,
        /**
         * A recorded step has other code or values, or is not reached. Remedy: Restore the code, or
         * <a href="{@docRoot}/../repairing-runs.html#the-check-before-a-run-continues">choose a retry</a>.
         */
        STEP_CODE_CHANGED,
        /** The run has no such step. Remedy: See {@code mobula runs show RUN --all}. */
        STEP_UNKNOWN,
        /** The run was cancelled or killed. Remedy: Retry it to continue. */
        RUN_CANCELLED,
        /** No run has this id. Remedy: See {@code mobula runs}, also with {@code --local}. */
        RUN_UNKNOWN,
        /**
         * The command needs a live run, an ended one or, for an upgrade, one that only waits. Remedy: Check
         * {@code status()}; cancel or pause a live run first.
         */
        RUN_IN_OTHER_STATE,
        /**
         * {@code startOnce} or {@code --key} found this key with another input. Remedy: Use another key, continue that
         * run by its id, or delete it.
         */
        RUN_KEY_TAKEN,
        /**
         * {@code result(atMost)} timed out. The run continues. Remedy: Wait again; see {@code mobula runs show RUN}.
         */
        RUN_NOT_ENDED,
        /** The artifact was deleted, or its folder is not shared. Remedy: Run the command in the message. */
        ARTIFACT_MISSING,
        /** The artifact's contents do not match their hash. Remedy: Run the command in the message. */
        ARTIFACT_DAMAGED,
        /**
         * An asset that the step produces, checks or reads has failed a blocking check. Remedy: See
         * {@code mobula assets show NAME}. Make a version that passes, then retry the run.
         */
        ASSET_CHECK_FAILED,
        /** The asset has no version. Remedy: See {@code mobula assets}, also with {@code --local}. */
        ASSET_UNKNOWN,
        /** No refresh has this id. Remedy: See {@code mobula assets refreshes}. */
        REFRESH_UNKNOWN,
        /**
         * There is no such model, or it has no version with this number or alias. Remedy: See {@code mobula models},
         * also with {@code --local}.
         */
        MODEL_UNKNOWN,
        /**
         * Another project, cluster or Mobula folder uses the store, or this one never has; or the input of a run cannot
         * be read. Nothing was deleted. Remedy: Check the address. Give each its own store, or
         * <a href="{@docRoot}/../artifacts.html#pruning">retire</a> the other one.
         */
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

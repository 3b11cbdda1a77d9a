package io.mobula.run.view;

import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepPaths;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An entry of a run's log.
 *
 * @param step empty for a failure of the code between the steps
 * @param text one or more lines
 */
public record StepLog(String step, Kind kind, String text) {
    public enum Kind {
        OUTPUT,
        FAILURE,
        /** A remark of the engine, such as the beginning of a further attempt. */
        NOTICE
    }

    /** Empty for events that the log does not show. */
    public static Optional<StepLog> of(RunEvent event) {
        String step = event.path();
        return switch (event) {
            case RunEvent.Began began
            when began.step().kind().runsOnHost() && began.attempt() > 1 ->
                Optional.of(new StepLog(
                        step,
                        Kind.NOTICE,
                        "Attempt " + began.attempt() + " at " + Instant.ofEpochMilli(began.atMillis())));
            case RunEvent.Printed printed -> Optional.of(new StepLog(step, Kind.OUTPUT, printed.text()));
            case RunEvent.Failed failed -> Optional.of(of(step, failed.failure()));
            case RunEvent.SignalTaken taken
            when !taken.problem().isEmpty() ->
                Optional.of(new StepLog(step, Kind.NOTICE, "Refused a signal: " + taken.problem()));
            default -> Optional.empty();
        };
    }

    /** The failure of the workflow's own code, which is in no event. */
    public static Optional<StepLog> of(Ending ending) {
        return ending instanceof Ending.Failed(Failure failure, List<String> causes)
                        && causes.stream().noneMatch(cause -> isEntryOf(failure.step(), cause))
                ? Optional.of(of("", failure))
                : Optional.empty();
    }

    /** Whether the path is that of the step, or of its time limit. */
    private static boolean isEntryOf(String step, String path) {
        return path.equals(step)
                || (StepPaths.isLimit(path) && StepPaths.owner(path).equals(step));
    }

    private static StepLog of(String step, Failure failure) {
        String stack = failure.thrown().stack();
        return new StepLog(step, Kind.FAILURE, stack.isEmpty() ? "No result: " + failure.message() : stack);
    }

    /** Whether a step is at or within {@code selection}: a path, or a path without the numbers of items. */
    public static boolean isSelected(String path, String selection) {
        return StepPaths.selects(selection, path);
    }
}

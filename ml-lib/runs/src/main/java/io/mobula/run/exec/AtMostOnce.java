package io.mobula.run.exec;

import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Keeps a retry of a run from repeating a task that may run at most once. Only a retry from the task, or from a step around it,
 * repeats it. After any other request the task keeps a result that is still right, and otherwise fails.
 */
final class AtMostOnce {
    private static final String NOT_REPEATED =
            "it may run at most once, and was not repeated. Mark it, or name it in a retry with --from. Before that: ";

    private AtMostOnce() {}

    /** The earlier execution of the scope's task, if that must not be repeated. Call it before the record is taken. */
    static Optional<StepHistory> findProtected(Scope task) {
        LiveRun run = task.run;
        if (!task.options.atMostOnce() || run.generation == 0) return Optional.empty();
        return run.history
                .findNotUndone(task.path())
                .filter(step -> step.kind() == StepKind.TASK && step.began().generation() < run.generation)
                .filter(step -> mayHaveRun(step) && !isNamed(task));
    }

    private static boolean mayHaveRun(StepHistory step) {
        return !step.node().isEmpty()
                || step.failure()
                        .filter(why -> why.reason() == Failure.Reason.UNKNOWN)
                        .isPresent();
    }

    private static boolean isNamed(Scope task) {
        return repeatedSteps(task).stream().anyMatch(path -> StepPaths.isWithin(task.path(), path));
    }

    /** The steps that the user has asked to repeat. A mark names its steps too, but runs none of them. */
    private static List<String> repeatedSteps(Scope task) {
        return task.run.marks.hasBegun(task.run.generation)
                ? List.of()
                : task.run.restarts.getLast().from();
    }

    /** Records the earlier end of the task again, for the present generation. */
    static StepHistory endAsBefore(Scope task, StepHistory earlier, RunEvent.Step identity) {
        String path = task.path();
        RunEvent.Step before = earlier.began().step();
        var difference = new StepDifference(before, identity);
        // A retry from an earlier step asks for a new result, so the old one must not pass for it.
        RunEvent end = earlier.last() instanceof RunEvent.Succeeded success
                        && repeatedSteps(task).isEmpty()
                        && !difference.hasOtherValues()
                        && !difference.hasOtherCode()
                ? task.success(path, success.value())
                : new RunEvent.Failed(path, failure(earlier), OptionalLong.empty(), task.run.now());
        task.run.hooks().preview().ifPresent(notes -> notes.leftOut().put(path, "it may run at most once"));
        boolean dropsResult = earlier.hasSucceeded() && end instanceof RunEvent.Failed;
        StepHistory step = task.begin(path, identity.withRepeats(before.repeats() + (dropsResult ? 1 : 0)));
        var events = new ArrayList<RunEvent>(List.of(step.began()));
        if (!earlier.node().isEmpty()) events.add(new RunEvent.Running(path, earlier.node(), task.run.now()));
        events.add(end);
        task.run.writer.append(events.toArray(RunEvent[]::new));
        return step.after(end);
    }

    private static Failure failure(StepHistory earlier) {
        String path = earlier.path();
        if (earlier.hasSucceeded())
            return new Failure(
                    path,
                    Failure.Reason.THREW,
                    NOT_REPEATED + "it has succeeded with other earlier steps, values or code");
        Failure why = earlier.failure()
                .filter(failure -> failure.reason() != Failure.Reason.CANCELLED)
                .orElse(new Failure(
                        path, Failure.Reason.UNKNOWN, "it was stopped. Find out whether it had its effect"));
        if (why.message().startsWith(NOT_REPEATED)) return why;
        return new Failure(path, why.reason(), NOT_REPEATED + why.message(), why.thrown());
    }
}

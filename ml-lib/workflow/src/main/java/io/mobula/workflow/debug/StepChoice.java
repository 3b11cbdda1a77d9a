package io.mobula.workflow.debug;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ShellWords;
import io.mobula.run.AttachedRuns;
import io.mobula.run.SavedName;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepPaths;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Chooses the task of a run that the user means. Throws {@link IllegalArgumentException} unless there is exactly one. */
public final class StepChoice {
    private static final int MAX_LISTED = 10;

    private StepChoice() {}

    /** @param named a path, also one without numbers or of a map. Default: the step that has made the run fail */
    public static StepHistory of(RunStore store, RunSummary run, Optional<String> named) {
        if (AttachedRuns.isAttached(run) || SavedName.isShared(run.identity()))
            throw new IllegalArgumentException("Run " + run.id()
                    + " is no run of a workflow. Trials, ranks and replicas cannot be debugged with this command");
        List<StepHistory> tasks = store.stepsInOrder(run.id()).stream()
                .filter(step -> step.kind().runsOnHost())
                .toList();
        String wanted = named.orElseGet(() -> causeOfFailure(store, run));
        for (StepHistory task : tasks) if (task.path().equals(wanted)) return task;

        List<StepHistory> within = tasks.stream()
                .filter(task -> StepPaths.selects(wanted, task.path()))
                .toList();
        List<StepHistory> failed =
                within.stream().filter(task -> failure(task).isPresent()).toList();
        List<StepHistory> meant = failed.isEmpty() && named.isPresent() ? within : failed;
        if (meant.size() == 1) return meant.getFirst();
        if (!meant.isEmpty()) throw refusal("Several tasks of run " + run.id() + " fit", meant);
        throw refusal(
                named.isPresent()
                        ? "Run %s has begun no task '%s'".formatted(run.id(), PrintableText.of(wanted))
                        : "No task has made run " + run.id() + " fail, and only tasks can be debugged",
                tasks);
    }

    /** The failure of the latest attempt, also if another attempt will follow. */
    public static Optional<Failure> failure(StepHistory task) {
        return task.last() instanceof RunEvent.Failed end && end.failure().reason() != Failure.Reason.CANCELLED
                ? Optional.of(end.failure())
                : Optional.empty();
    }

    /** The path of the whole run, if no step is the cause. */
    private static String causeOfFailure(RunStore store, RunSummary run) {
        return store.ending(run.id()).orElse(null) instanceof Ending.Failed(Failure why, var _) ? why.step() : "";
    }

    private static IllegalArgumentException refusal(String problem, List<StepHistory> choices) {
        if (choices.isEmpty()) return new IllegalArgumentException(problem);
        String paths = choices.stream()
                .limit(MAX_LISTED)
                .map(task -> ShellWords.quoteIfNeeded(task.path()))
                .collect(Collectors.joining(", "));
        String more = choices.size() > MAX_LISTED ? " and " + (choices.size() - MAX_LISTED) + " more" : "";
        return new IllegalArgumentException(problem + ". Name one of these: " + paths + more);
    }
}

package io.mobula.workflow.file.body;

import io.mobula.api.Mobula;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepPaths;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.Workflows;
import java.util.List;
import java.util.Optional;

/** The one task of another run that a step {@code wait-for} needs. */
record AwaitedStep(String path) {
    /** The state that the run has for the wait. A block may repeat a failed task, so only the run's end makes a failure certain. */
    RunSummary.State stateIn(RunSummary run) {
        List<StepStatus> steps = Workflows.on(Mobula.current()).find(run.id()).stream()
                .flatMap(found -> found.steps().stream())
                .toList();
        // A file with policies or handlers has its steps in the block "main".
        Optional<StepStatus.State> state =
                lastState(steps, path).or(() -> lastState(steps, StepPaths.child("main", path)));
        if (state.filter(List.of(StepStatus.State.SUCCEEDED, StepStatus.State.CACHED)::contains)
                .isPresent()) return RunSummary.State.SUCCEEDED;
        if (run.state() != RunSummary.State.SUCCEEDED) return run.state();
        if (state.isPresent()) return RunSummary.State.FAILED;
        throw new StartRecipe.OtherRunException(
                "Run %1$s has succeeded without a task %2$s. `mobula runs show %1$s` lists the paths of its tasks"
                        .formatted(run.id(), path));
    }

    private static Optional<StepStatus.State> lastState(List<StepStatus> steps, String path) {
        return steps.stream()
                .filter(step -> StepPaths.inFirstAttempt(step.path()).equals(path))
                .map(StepStatus::state)
                .reduce((_, later) -> later);
    }
}

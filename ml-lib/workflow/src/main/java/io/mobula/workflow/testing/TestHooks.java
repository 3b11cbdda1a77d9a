package io.mobula.workflow.testing;

import io.mobula.api.spi.BodyCode;
import io.mobula.run.core.Demand;
import io.mobula.run.exec.IdleWatch;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.RunSummary;
import java.time.Duration;
import java.util.Optional;

/** Applies the settings of a {@link TestEngine} to its runs. */
final class TestHooks extends IdleWatch {
    final Replacements replacements = new Replacements();
    volatile boolean keepsRetryPauses;

    private Optional<String> limitedWorkflow = Optional.empty();
    private int stepsLeft;

    /** Lets only this many more steps of the workflow begin. The others need a new decider. */
    synchronized void limit(String workflow, int steps) {
        limitedWorkflow = Optional.of(workflow);
        stepsLeft = steps;
    }

    synchronized void removeLimit() {
        limitedWorkflow = Optional.empty();
    }

    synchronized boolean hasStoppedAStep() {
        return stepsLeft < 0;
    }

    @Override
    public synchronized boolean mayBegin(RunSummary.Identity run, String path) {
        return !limitedWorkflow.equals(Optional.of(run.workflow())) || --stepsLeft >= 0;
    }

    @Override
    public StepBody body(String path, BodyCode method, StepBody original) {
        return replacements.body(path, method, original);
    }

    @Override
    public Demand demand(String path, Demand planned) {
        return replacements.demand(path, planned);
    }

    @Override
    public Duration retryPause(Duration planned) {
        return keepsRetryPauses ? planned : Duration.ZERO;
    }
}

package io.mobula.workflow.library;

import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RunLease;
import io.mobula.run.UnsavedRuns;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A saved sweep or training run as a process sees it that does not steer it.
 *
 * @param whenFound the summary at the time when the run was found
 */
public record FoundRun(Mobula mobula, AttachedRuns runs, RunData data, RunSummary whenFound) {
    private static final Duration POLL = Duration.ofMillis(100);

    /** The progress log may lack the events of this last time. */
    private static final Duration PROGRESS_LAG = Duration.ofSeconds(5);

    public String id() {
        return data.id();
    }

    /** The id of the run whose step has started it. That is its own id if it is saved in the run of its workflow. */
    Optional<String> runOfStep() {
        return AttachedRuns.isOfWorkflow(whenFound) ? Optional.of(id()) : AttachedRuns.parent(whenFound);
    }

    /** Whether the cluster was steering the run when it was found. */
    public boolean runsDetached() {
        return !AttachedRuns.isAttached(whenFound) && runs.isExecuted(whenFound);
    }

    /**
     * The last time at which the run is taken to have written a file. For a run whose program is gone, that is its last
     * progress. Empty if its tasks may have gone on without the process that steers them.
     */
    Optional<Long> lastWriteMillis() {
        if (AttachedRuns.isOfWorkflow(whenFound))
            return data.get(RunData.End.SLOT, RunData.End.class).map(end -> end.millis() - RunLease.FILE_TICK_MILLIS);
        if (whenFound.state().hasEnded()) return Optional.of(whenFound.changedMillis() - RunLease.FILE_TICK_MILLIS);
        if (!AttachedRuns.isAttached(whenFound)
                || AttachedRuns.parent(whenFound).isPresent()) return Optional.empty();
        return Optional.of(UnsavedRuns.lostAtMillis(runs.store().journal(), whenFound) + PROGRESS_LAG.toMillis());
    }

    /** The present summary; empty if the run was deleted. */
    public Optional<RunSummary> summary() {
        return runs.store().find(id()).map(RunStore.Stored::summary);
    }

    /**
     * Waits until no process steers the run, and returns its summary: it has ended or is paused.
     *
     * @param eachLook runs at each look at the run, and a last time after it has stopped
     */
    public RunSummary awaitStop(Runnable eachLook, Supplier<RuntimeException> deleted) {
        while (true) {
            RunSummary run = summary().orElseThrow(deleted);
            boolean running = runs.isExecuted(run);
            eachLook.run();
            // The holder of a run ends just after the run, so the summary counts only if it is still current.
            if (!running && run.equals(summary().orElseThrow(deleted))) return run;
            sleep(POLL);
        }
    }

    /** Throws {@code WaitInterruptedException} if this thread is interrupted. */
    public void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WaitInterruptedException(
                    ErrorCode.WAIT_INTERRUPTED, "The wait for run " + id() + " was interrupted. The run continues", e);
        }
    }

    /** Cancels the run, unless it has ended. */
    public void cancel() {
        try {
            Workflows.on(mobula).find(id()).ifPresent(run -> run.cancel());
        } catch (WorkflowException e) {
            if (summary().filter(run -> run.state().hasEnded()).isEmpty()) throw e;
        }
    }

    /**
     * Tells a user who has pressed Ctrl-C what becomes of the run. Works while the session is closing.
     *
     * @param noun the run's kind, such as {@code sweep}
     */
    public String howToContinue(String noun) {
        return runOfStep()
                .map(parent -> "The " + noun + " is a part of run " + parent + ".")
                .orElse("The " + noun + " continues. Start the program again to watch it, or stop it with"
                        + " `mobula runs cancel " + id() + "`.");
    }
}

package io.mobula.run.refresh;

import io.mobula.run.log.RunSummary;
import io.mobula.run.refresh.RefreshProgress.Outcome;
import io.mobula.run.refresh.RefreshProgress.Running;
import io.mobula.run.series.SeriesRules.Supply;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Decides which jobs of a refresh are next, and how a run ends its job. Pure. */
final class RefreshRules {
    /** @param problem empty for a job that is fresh */
    record End(Outcome outcome, String problem) {}

    private RefreshRules() {}

    /** The number of jobs: those that have ended, those of the queue, and running ones that a new plan no longer has. */
    static int total(RefreshProgress progress, JobQueue queue) {
        long unplanned = progress.running().stream()
                .filter(run -> queue.find(run.job()).isEmpty())
                .count();
        return progress.counts().done() + queue.remaining() + (int) unplanned;
    }

    /** The jobs whose inputs have ended and that have no run, in their order. The queue must not change meanwhile. */
    static Iterator<RefreshJob> ready(RefreshProgress progress, JobQueue queue) {
        Set<String> running = progress.running().stream().map(Running::job).collect(Collectors.toSet());
        return queue.ready().stream().filter(job -> !running.contains(job.id())).iterator();
    }

    static Supply supply(RefreshProgress progress, Iterator<RefreshJob> ready) {
        if (ready.hasNext()) return Supply.READY;
        return progress.counts().done() == progress.total() ? Supply.EXHAUSTED : Supply.BLOCKED;
    }

    /**
     * The end of a job whose run has ended. Empty if the job is ready again.
     *
     * @param name the job in words
     * @param hasMadeNothing whether the job is still due, and none of its assets is from this run; asked only if it matters
     */
    static Optional<End> afterRun(Running job, String name, RunSummary run, BooleanSupplier hasMadeNothing) {
        if (run.state() == RunSummary.State.FAILED) return failed(name, run, "has failed: " + run.note());
        if (run.state() != RunSummary.State.SUCCEEDED) return failed(name, run, "was cancelled");
        // The run of another refresh may have read older inputs, so that job is checked again.
        if (!job.isOwn()) return Optional.empty();
        return hasMadeNothing.getAsBoolean()
                ? failed(name, run, "has skipped its step")
                : Optional.of(new End(Outcome.MADE, ""));
    }

    private static Optional<End> failed(String name, RunSummary run, String how) {
        return Optional.of(new End(Outcome.FAILED, name + ": run " + run.id() + " " + how));
    }
}

package io.mobula.run.view;

import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The state of a step at one moment.
 *
 * @param sinceMillis when the step entered its state
 * @param note where the step runs, what it waits for, why it has no result, or why it was not cached; may be empty
 */
public record StepView(String path, State state, int attempts, long startedMillis, long sinceMillis, String note) {
    /** The states of {@code StepStatus}, which describes them. */
    public enum State {
        QUEUED,
        RUNNING,
        WAITING,
        RETRYING,
        SUCCEEDED,
        CACHED,
        SKIPPED,
        FAILED,
        CANCELLED;

        public boolean hasEnded() {
            return this != QUEUED && this != RUNNING && this != WAITING && this != RETRYING;
        }
    }

    /** The facts about a run that change how its steps are shown. */
    public record OfRun(RunView run, int generation) {}

    /** Empty for entries of the history that mean nothing to users. */
    public static Optional<StepView> of(StepHistory step, OfRun facts) {
        RunSummary run = facts.run().summary();
        boolean waitsForPool = step.kind() == StepKind.POOL && step.last() instanceof RunEvent.Began;
        if (step.kind() == StepKind.VALUE
                || (step.kind().isGuard() && !waitsForPool && step.failure().isEmpty())) return Optional.empty();
        if (run.state().hasEnded() && !step.hasEnded())
            return Optional.of(in(State.CANCELLED, step, run.changedMillis(), ""));
        Optional<RunCommand.Mark.As> mark = step.began().step().mark();
        if (mark.isPresent()) {
            State state = mark.get() == RunCommand.Mark.As.DONE ? State.SUCCEEDED : State.SKIPPED;
            return Optional.of(
                    in(state, step, step.firstMillis(), step.began().step().detail()));
        }
        // Whether a retry runs a step again is known only when it gets there.
        boolean mayBeStale =
                step.began().generation() < facts.generation() && run.state() != RunSummary.State.SUCCEEDED;
        return Optional.of(
                switch (step.last()) {
                    case RunEvent.Running running
                    when facts.run().isOrphaned() ->
                        in(State.QUEUED, step, running.atMillis(), "stopped with its program");
                    case RunEvent.Running running ->
                        in(State.RUNNING, step, running.atMillis(), "on " + running.node());
                    case RunEvent.Succeeded end
                    when step.kind() == StepKind.SKIPPED ->
                        in(
                                State.SKIPPED,
                                step,
                                end.atMillis(),
                                step.began().step().detail());
                    case RunEvent.Succeeded end ->
                        in(
                                end.cached() ? State.CACHED : State.SUCCEEDED,
                                step,
                                end.atMillis(),
                                mayBeStale
                                        ? "before the retry"
                                        : step.began()
                                                .cacheMiss()
                                                .map(StepView::missNote)
                                                .orElse(""));
                    case RunEvent.Failed end -> failed(step, end);
                    default ->
                        in(
                                step.kind().runsOnHost() ? State.QUEUED : State.WAITING,
                                step,
                                step.began().atMillis(),
                                awaited(step.began().step()));
                });
    }

    /** The state of a step that has ended, which is the same in every state of its run. */
    public static Optional<State> endState(StepHistory ended) {
        var run = new RunSummary(new RunSummary.Identity("", 0, "", 0), "", RunSummary.State.RUNNING, 0, "");
        return of(ended, new OfRun(new RunView(run, false), 0)).map(StepView::state);
    }

    /** The words for a step that its cache has no result for. */
    public static String missNote(String why) {
        return "cache miss: " + why;
    }

    private static StepView failed(StepHistory step, RunEvent.Failed end) {
        String why = end.failure().message();
        if (end.retryAtMillis().isPresent())
            return in(
                    State.RETRYING,
                    step,
                    end.atMillis(),
                    "at " + time(end.retryAtMillis().getAsLong()) + ", after: " + why);
        return end.failure().reason() == Failure.Reason.CANCELLED
                ? in(State.CANCELLED, step, end.atMillis(), "")
                : in(State.FAILED, step, end.atMillis(), why);
    }

    private static String awaited(RunEvent.Step step) {
        return switch (step.kind()) {
            case SLEEP -> "until " + time(step.endMillis().orElseThrow());
            case SIGNAL -> "for signal " + step.detail();
            case POOL -> "for pool " + step.detail();
            case TASK, UNDO, VALUE, LIMIT, SKIPPED -> "";
        };
    }

    private static Instant time(long millis) {
        return Instant.ofEpochSecond(TimeUnit.MILLISECONDS.toSeconds(millis));
    }

    private static StepView in(State state, StepHistory step, long sinceMillis, String note) {
        String path = step.kind() == StepKind.POOL ? StepPaths.owner(step.path()) : step.path();
        return new StepView(path, state, step.began().attempt(), step.firstMillis(), sinceMillis, note);
    }
}

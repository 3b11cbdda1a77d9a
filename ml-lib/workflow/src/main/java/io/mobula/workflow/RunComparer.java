package io.mobula.workflow;

import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.PrintableText;
import io.mobula.run.DryRun;
import io.mobula.run.RunClient;
import io.mobula.run.exec.RunProgram;
import io.mobula.run.exec.StepDifference;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunCopy;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.workflow.Comparison.Verdict;
import java.util.Objects;
import java.util.Optional;

/** Judges the outcome of a dry run against the recorded run. */
record RunComparer(RunCopy run, DryRun.Outcome outcome, Values values) {
    static Comparison compare(RunClient client, Workflow<?, ?> workflow, RunCopy run, Values values) {
        if (!run.summary().identity().workflow().equals(workflow.name())
                || run.commands().findDefinition().isEmpty())
            throw new WorkflowException(
                    WorkflowException.Code.RUN_UNKNOWN,
                    "Run " + PrintableText.of(run.summary().id()) + " is not a run of " + workflow);
        // The code may change what it has captured, so it gets a copy, as in a real run.
        Value saved = values.save(workflow, "the definition of " + workflow);
        RunProgram program = WorkflowLoader.program(
                () -> (Workflow<?, ?>) Objects.requireNonNull(values.load(saved)), values, _ -> {});
        return new RunComparer(run, client.dryRun(run, workflow.owner(), program), values).judge();
    }

    private Comparison judge() {
        return stop().or(this::unreadableResult)
                .or(this::newFailure)
                .or(this::otherResult)
                .or(this::changedBody)
                .or(this::continuation)
                .orElseGet(
                        () -> new Comparison(
                                Verdict.SAME,
                                "",
                                "the code reaches all recorded steps, and none has changed. Steps that have not begun may differ"));
    }

    /** The reason for which the real run would stop. */
    private Optional<Comparison> stop() {
        return outcome.findings()
                .stop()
                .flatMap(why -> why.reason() == Failure.Reason.CODE_CHANGED
                        ? differs(why.step(), why.message())
                        : failsWith(why));
    }

    private Optional<Comparison> unreadableResult() {
        for (DryRun.Match match : outcome.reached()) {
            StepHistory step = match.recorded();

            try {
                // A graph passes results on without reading them.
                if (step.last() instanceof RunEvent.Succeeded end && end.files().isEmpty()) {
                    var _ = values.load(end.value());
                }
            } catch (MobulaException unreadable) {
                return differs(step.path(), "its result cannot be read: " + unreadable.getMessage());
            }
        }
        return Optional.empty();
    }

    private Optional<Comparison> newFailure() {
        if (!(outcome.ending().orElse(null) instanceof Ending.Failed(Failure failure, var _)) || isExpected(failure))
            return Optional.empty();
        return failsWith(failure);
    }

    private Optional<Comparison> failsWith(Failure failure) {
        if (failure.thrown().types().contains(ObjectLostException.class.getName()))
            throw new IllegalStateException(
                    "Run " + run.summary().id()
                            + " cannot be compared: its code reads a value that is missing here. An exported run lacks values above 16 KiB, so compare the run where it is stored",
                    values.exception(failure));
        if (failure.thrown().types().contains(OutOfMemoryError.class.getName()))
            throw new IllegalStateException(
                    "Run " + run.summary().id()
                            + " cannot be compared: its values do not fit into this process. Call Workflows.compare in a program with a larger heap");
        return differs(failure.step(), "the code now fails: " + failure.message());
    }

    /** Whether the run has ended with this failure, or is about to. */
    private boolean isExpected(Failure failure) {
        return switch (run.ending().orElse(null)) {
            case Ending.Succeeded _ -> false;
            case Ending.Failed(Failure recorded, var _)
            when recorded.reason() != Failure.Reason.CANCELLED ->
                recorded.step().equals(failure.step()) && recorded.thrown().isLike(failure.thrown());
            case null, default ->
                failure.reason() != Failure.Reason.THREW
                        || outcome.reached().stream()
                                .anyMatch(match -> match.recorded().failure().equals(Optional.of(failure)));
        };
    }

    private Optional<Comparison> otherResult() {
        if (run.ending().orElse(null) instanceof Ending.Succeeded(Value before)
                && outcome.ending().orElse(null) instanceof Ending.Succeeded(Value now)
                && !before.equals(now)) {
            try {
                if (!Objects.deepEquals(values.load(before), values.load(now)))
                    return differs("", "the code returns another result from the same steps");
            } catch (MobulaException unreadable) {
                return differs("", "the result has other bytes, and cannot be read: " + unreadable.getMessage());
            }
        }
        return Optional.empty();
    }

    private Optional<Comparison> changedBody() {
        return outcome.reached().stream()
                .filter(match -> new StepDifference(match.recorded().began().step(), match.expected()).hasOtherCode())
                .findFirst()
                .flatMap(match ->
                        compatible(match.recorded().path(), match.change().orElseThrow()));
    }

    private Optional<Comparison> continuation() {
        RunSummary.State state = run.summary().state();
        if (!state.hasEnded() || state == RunSummary.State.CANCELLED) return Optional.empty();
        if (!outcome.added().isEmpty()) return compatible(outcome.added().getFirst(), "the step is new");
        boolean repaired =
                state == RunSummary.State.FAILED && outcome.ending().orElse(null) instanceof Ending.Succeeded;
        return repaired ? compatible("", "the code no longer fails") : Optional.empty();
    }

    private static Optional<Comparison> differs(String step, String reason) {
        return Optional.of(new Comparison(Verdict.DIFFERS, step, reason));
    }

    private static Optional<Comparison> compatible(String step, String reason) {
        return Optional.of(new Comparison(Verdict.COMPATIBLE, step, reason));
    }
}

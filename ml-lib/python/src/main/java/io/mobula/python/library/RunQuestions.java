package io.mobula.python.library;

import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Received;
import io.mobula.run.view.Words;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.WorkflowException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers the methods of a workflow's run in Python. The first argument names the run. */
public record RunQuestions(Run<?> run) implements Asks {

    @Override
    public @Nullable Object answer(String name, List<Received> arguments) {
        return switch (name) {
            case "state" -> Words.of(run.status().state());
            case "steps" -> run.steps().stream().map(RunQuestions::describe).toList();
            case "result" -> outcome(arguments.get(1));
            default -> {
                steer(name, arguments);
                yield null;
            }
        };
    }

    private void steer(String name, List<Received> arguments) {
        switch (name) {
            case "signal" ->
                run.send(
                        Signal.of(arguments.get(1).as(String.class), Object.class),
                        arguments.get(2).as(Object.class),
                        arguments.get(3).as(String.class));
            case "cancel" -> run.cancel();
            case "retry" ->
                retry(run, Optional.ofNullable((String) arguments.get(1).value()));
            default -> throw new IllegalArgumentException("A run cannot answer '" + name + "'");
        }
    }

    static void retry(Run<?> run, Optional<String> fromStep) {
        fromStep.ifPresentOrElse(run::retryFrom, run::retry);
    }

    private static Map<String, ?> describe(StepStatus step) {
        return Map.of("path", step.path(), "state", Words.of(step.state()), "attempts", step.attempts());
    }

    /** Java's own remedy for changed code names only Java's methods. */
    private String why(WorkflowException failure) {
        if (failure.code() != WorkflowException.Code.STEP_CODE_CHANGED) return String.valueOf(failure.getMessage());
        return ("Run %s has failed: %s. Restore the earlier code, or mark the change with w.patched. Without a change, the"
                        + " code between steps does not do the same each time, as in a loop over a set."
                        + " retry(from_step=\"%s\") runs the step again")
                .formatted(run.id(), run.status().note(), failure.step().orElse(""));
    }

    /** @param limit nanoseconds, or {@code None} */
    private Map<String, ?> outcome(Received limit) {
        try {
            return Collections.singletonMap(
                    "value", limit.value() instanceof Long nanos ? run.result(Duration.ofNanos(nanos)) : run.result());
        } catch (WorkflowException failure) {
            return Map.of("code", failure.codeName(), "step", failure.step().orElse(""), "why", why(failure));
        }
    }
}

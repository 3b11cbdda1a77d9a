package io.mobula.python.testing;

import io.mobula.python.PythonProject;
import io.mobula.python.library.RunQuestions;
import io.mobula.python.project.PackedProject;
import io.mobula.python.project.ProgramEnvironment;
import io.mobula.python.project.ProjectSource;
import io.mobula.python.protocol.Asks;
import io.mobula.python.values.Fields;
import io.mobula.python.values.Received;
import io.mobula.run.RunClient;
import io.mobula.run.log.Ending;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunInterval;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.testing.TestEngine;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Performs the methods of one {@code mobula.testing.TestKit} and of its runs. Thread safety: one thread at a time. */
final class KitAsks implements Asks {
    private final TestEngine engine;
    private Workflows workflows;

    /** The code that the test has loaded last. Replaced tasks read it on their own threads. */
    private volatile @Nullable Code code;

    private record Code(ProjectSource project, Workflow<Map<String, Object>, @Nullable Object> workflow) {}

    KitAsks(Path folder) {
        engine = new TestEngine(folder);
        workflows = Workflows.on(engine.mobula());
    }

    @Override
    public @Nullable Object answer(String kind, List<Received> values) {
        return switch (kind) {
            case "now" -> engine.now().toEpochMilli();
            case "start" -> start(values.getFirst());
            case "state", "steps", "signal", "cancel" -> new RunQuestions(idleRun(values)).answer(kind, values);
            case "result" -> outcome(idleRun(values));
            default -> {
                perform(kind, values);
                yield null;
            }
        };
    }

    private void perform(String kind, List<Received> values) {
        switch (kind) {
            case "load" -> {
                var given = new Fields(values.getFirst());
                var project = PackedProject.of(
                        Path.of(given.text("folder")),
                        given.findText("interpreter"),
                        Set.of(),
                        new ProgramEnvironment(given.mapOf("files", byte[].class)));
                code = new Code(project, new PythonProject(project).workflow(given.text("target")));
            }
            case "await_idle" -> engine.awaitIdle();
            case "advance" -> engine.advance(Duration.ofMillis(values.getFirst().as(Long.class)));
            case "keep_retry_pauses" -> engine.keepRetryPauses();
            case "set_secret" -> engine.mobula().secrets().set(text(values, 0), text(values, 1));
            case "set_interval" -> {
                var interval =
                        new RunInterval(ZonedDateTime.parse(text(values, 0)), ZonedDateTime.parse(text(values, 1)));
                workflows = workflows.interval(interval).scheduledFor(interval.end());
            }
            case "replace" -> {
                String step = text(values, 0);
                engine.replace(step, new PythonReplacement(text(values, 1), step, () -> code().project()));
            }
            case "hold" -> engine.hold(code().workflow());
            case "crash" ->
                engine.crashUntilEnd(
                        code().workflow(), idleRun(values), "Send signals in the argument prepare of run_with_crashes");
            case "release" -> engine.release();
            case "close" -> engine.close();
            default -> throw new IllegalArgumentException("A test kit cannot answer '" + kind + "'");
        }
    }

    private static String text(List<Received> values, int index) {
        return values.get(index).as(String.class);
    }

    private Code code() {
        return Objects.requireNonNull(code);
    }

    @SuppressWarnings("unchecked") // the arguments by their names
    private String start(Received input) {
        return workflows
                .start(code().workflow(), (Map<String, Object>) input.as(Object.class))
                .id();
    }

    /** The run that the first value names. It has done all that it can, so no answer depends on timing. */
    private Run<?> idleRun(List<Received> values) {
        engine.awaitIdle();
        return workflows.find(text(values, 0)).orElseThrow();
    }

    private Map<String, ?> outcome(Run<?> run) {
        Ending ending = RunClient.of(engine.mobula())
                .store()
                .ending(run.id())
                .orElseThrow(() -> TestEngine.cannotContinue(run, "Call signal() or advance() first"));
        try {
            return Collections.singletonMap("value", run.result());
        } catch (WorkflowException failure) {
            // The exception's own message names commands, which cannot reach the run of a test.
            String why = ((Ending.Failed) ending).failure().describe();
            return Map.of("code", failure.codeName(), "step", failure.step().orElse(""), "why", why);
        }
    }
}

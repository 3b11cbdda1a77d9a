package io.mobula.testkit;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.workflow.Comparison;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.testing.TestEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An embedded Mobula in a temporary folder, whose workflows a test controls. Their clock starts at
 * 2026-01-01T00:00:00Z and stands still unless the test moves it. Pauses between retries take no time.
 *
 * <p>Thread safety: the test's thread; {@link #now} on any thread.
 */
public final class TestKit implements AutoCloseable {
    private final TestEngine engine;

    private TestKit(Path folder) {
        engine = new TestEngine(folder);
    }

    /** Starts a kit without {@link MobulaTest}. The caller closes it. */
    public static TestKit start() {
        try {
            return new TestKit(Files.createTempDirectory("mobula-test-"));
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not make a temporary folder for the test", failure);
        }
    }

    /** The session. Code that calls {@code Workflows.on} with it also gets this kit's clock and replacements. */
    public Mobula mobula() {
        return engine.mobula();
    }

    public Workflows workflows() {
        return Workflows.on(mobula());
    }

    /** The time that workflows see. */
    public Instant now() {
        return engine.now();
    }

    /** Blocks until no task of a workflow runs or is queued, and every run has ended or waits for the test. */
    public void awaitIdle() {
        engine.awaitIdle();
    }

    /**
     * Moves the clock forward, from timer to timer. Before and after each move it {@linkplain #awaitIdle waits} for the
     * runs, so timers that they set on the way fire too.
     */
    public void advance(Duration time) {
        engine.advance(time);
    }

    /** Lets later pauses between retries last until the test {@linkplain #advance moves the clock} past them. */
    public void keepRetryPauses() {
        engine.keepRetryPauses();
    }

    /**
     * Runs this body in place of a task, in all workflows. It is not copied, so it may change the test's objects. The
     * task keeps its policies. Its undo does nothing, unless that is replaced too: {@code book!undo}.
     *
     * @param step a path ({@code fit[2]/train}), a path without numbers ({@code fit/train}) or a name ({@code train});
     *     if several match a task, they count in this order
     */
    public void replace(String step, Callable<?> body) {
        engine.replace(step, attempt -> attempt.runInstead(body));
    }

    /**
     * Runs a workflow one step at a time, and returns its result. After each step the run loses its memory and continues
     * from its journal. When it only waits, the clock moves to the next timer.
     *
     * <p>Failure: {@code AssertionError} if a replay takes another way or gives another result, if the run waits for
     * ever, or after 1,000 crashes; {@code WorkflowException} if the run fails.
     */
    @CanIgnoreReturnValue
    public <I extends @Nullable Object, O extends @Nullable Object> O runWithCrashes(Workflow<I, O> workflow, I input) {
        return runWithCrashes(workflow, input, _ -> {});
    }

    /**
     * Like {@link #runWithCrashes(Workflow, Object)}, for a workflow that needs signals.
     *
     * @param prepare gets the run before its first step, and must not wait for it
     */
    @CanIgnoreReturnValue
    public <I extends @Nullable Object, O extends @Nullable Object> O runWithCrashes(
            Workflow<I, O> workflow, I input, Consumer<Run<O>> prepare) {
        engine.hold(workflow);
        try {
            Run<O> run = workflows().start(workflow, input);
            prepare.accept(run);
            engine.crashUntilEnd(workflow, run, "Send signals in the third argument of runWithCrashes");
            return run.result();
        } finally {
            engine.release();
        }
    }

    /**
     * Throws {@code AssertionError} if the workflow {@linkplain Comparison.Verdict#DIFFERS differs} from an exported run.
     *
     * @param exported a file from {@code mobula runs export}, or a folder with at least one such file named {@code *.run}
     */
    public void assertReplays(Workflow<?, ?> workflow, Path exported) {
        List<Path> files = Files.isDirectory(exported)
                ? walk(exported).stream()
                        .filter(file -> file.toString().endsWith(".run") && Files.isRegularFile(file))
                        .toList()
                : List.of(exported);
        if (files.isEmpty()) throw new AssertionError("There is no file named *.run in " + exported);
        var problems = new ArrayList<String>();
        for (Path file : files) {
            Comparison comparison = workflows().compare(workflow, file);
            if (comparison.verdict() == Comparison.Verdict.DIFFERS) problems.add(file + " " + comparison);
        }
        if (!problems.isEmpty()) throw new AssertionError(String.join("\n", problems));
    }

    /** Ends the session and deletes its folder. Throws {@code AssertionError} if a replacement was never used. */
    @Override
    public void close() {
        engine.close();
    }

    /** The folder and everything in it, sorted. */
    private static List<Path> walk(Path folder) {
        try (var paths = Files.walk(folder)) {
            return paths.sorted().toList();
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not list " + folder, failure);
        }
    }
}

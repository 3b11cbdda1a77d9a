package io.mobula.testkit;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.DeciderControl;
import io.mobula.run.RunClient;
import io.mobula.run.log.Retention;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Comparison;
import io.mobula.workflow.Run;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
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
    private static final int MOST_CRASHES = 1_000;

    private final Path folder;
    private final Mobula mobula;
    private final TestHooks hooks = new TestHooks();
    private final DeciderControl decider;
    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private TestKit(Path folder) {
        this.folder = folder;
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        var _ = Workflows.on(mobula); // makes the client that the next line replaces
        decider = RunClient.takeControl(mobula, this::now, hooks);
        // Moving the clock must not delete ended runs.
        new Retention(Duration.ofSeconds(Long.MAX_VALUE), Long.MAX_VALUE)
                .write(RecordJournal.of(RunStorage.of(mobula)));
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
        return mobula;
    }

    public Workflows workflows() {
        return Workflows.on(mobula);
    }

    /** The time that workflows see. */
    public Instant now() {
        return now;
    }

    /** Blocks until no task of a workflow runs or is queued, and every run has ended or waits for the test. */
    public void awaitIdle() {
        hooks.awaitIdle(decider::isUpToDate);
    }

    /**
     * Moves the clock forward, from timer to timer. Before and after each move it {@linkplain #awaitIdle waits} for the
     * runs, so timers that they set on the way fire too.
     */
    public void advance(Duration time) {
        if (time.isNegative()) throw new IllegalArgumentException("The clock cannot go back: the time is " + time);
        Instant end = now.plus(time);
        awaitIdle();
        while (now.isBefore(end))
            moveTo(decider.nextTimer().filter(end::isAfter).orElse(end));
    }

    /** Lets later pauses between retries last until the test {@linkplain #advance moves the clock} past them. */
    public void keepRetryPauses() {
        hooks.keepsRetryPauses = true;
    }

    /**
     * Runs this body in place of a task, in all workflows. It is not copied, so it may change the test's objects. The
     * task keeps its policies. Its undo does nothing, unless that is replaced too: {@code book!undo}.
     *
     * @param step a path ({@code fit[2]/train}), a path without numbers ({@code fit/train}) or a name ({@code train});
     *     if several match a task, they count in this order
     */
    public void replace(String step, Callable<?> body) {
        hooks.replacements.put(step, body);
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
        awaitIdle();
        hooks.limit(workflow.name(), 0);
        try {
            Run<O> run = workflows().start(workflow, input);
            prepare.accept(run);
            crashUntilEnd(workflow, run);
            return run.result();
        } finally {
            hooks.removeLimit();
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
        try (var _ = hooks.replacements) {
            mobula.close();
            if (Files.exists(folder)) for (Path path : walk(folder).reversed()) Files.deleteIfExists(path);
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not delete " + folder, failure);
        }
    }

    private void crashUntilEnd(Workflow<?, ?> workflow, Run<?> run) {
        for (int crashes = 0; crashes <= MOST_CRASHES; crashes++) {
            awaitIdle();
            Comparison replay = workflows().compare(workflow, run.id());
            if (replay.verdict() != Comparison.Verdict.SAME)
                throw new AssertionError("The code of " + workflow + " does not do the same after a crash (" + replay
                        + "). Use w.now() and w.random(), and read files, services and changing statics inside tasks");
            if (run.status().state().hasEnded()) return;
            if (!hooks.hasStoppedAStep()) moveTo(decider.nextTimer().orElseThrow(() -> waitsForEver(run)));
            hooks.limit(workflow.name(), 1);
            decider.restart();
        }
        throw new AssertionError(
                "Run " + run + " has not ended after " + MOST_CRASHES + " crashes. Give it a smaller input");
    }

    private static AssertionError waitsForEver(Run<?> run) {
        List<String> waits = run.steps().stream()
                .filter(step -> step.state() == StepStatus.State.WAITING)
                .map(step -> step.path() + " waits " + step.note())
                .toList();
        return new AssertionError(
                "Run " + run + " cannot continue: " + waits + ". Send signals in the third argument of runWithCrashes");
    }

    private void moveTo(Instant time) {
        now = time;
        decider.fireDueTimers();
        awaitIdle();
    }

    /** The folder and everything in it; each folder comes before its contents. */
    private static List<Path> walk(Path folder) {
        try (var paths = Files.walk(folder)) {
            return paths.sorted().toList();
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not list " + folder, failure);
        }
    }
}

package io.mobula.workflow.testing;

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
import io.mobula.workflow.folder.LocalFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * An embedded Mobula whose workflows a test controls. {@code docs/testing.md} describes its behaviour.
 *
 * <p>Thread safety: the test's thread; {@link #now} on any thread.
 */
public final class TestEngine implements AutoCloseable {
    private static final int MAX_CRASHES = 1_000;

    private final Path folder;
    private final Mobula mobula;
    private final TestHooks hooks = new TestHooks();
    private final DeciderControl decider;
    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

    /** @param folder takes the runs, and is deleted at the end */
    public TestEngine(Path folder) {
        this.folder = folder;
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        var _ = Workflows.on(mobula); // makes the client that the next line replaces
        decider = RunClient.takeControl(mobula, this::now, hooks);
        // Moving the clock must not delete ended runs.
        new Retention(Duration.ofSeconds(Long.MAX_VALUE), Long.MAX_VALUE)
                .write(RecordJournal.of(RunStorage.of(mobula)));
    }

    public Mobula mobula() {
        return mobula;
    }

    public Instant now() {
        return now;
    }

    public void awaitIdle() {
        hooks.awaitIdle(decider::isUpToDate);
    }

    public void advance(Duration time) {
        if (time.isNegative()) throw new IllegalArgumentException("The clock cannot go back: the time is " + time);
        Instant end = now.plus(time);
        awaitIdle();
        while (now.isBefore(end))
            moveTo(decider.nextTimer().filter(end::isAfter).orElse(end));
    }

    public void keepRetryPauses() {
        hooks.keepsRetryPauses = true;
    }

    public void replace(String step, Replacement replacement) {
        hooks.replacements.put(step, replacement);
    }

    /** Until {@link #release}, only {@link #crashUntilEnd} lets the steps of this workflow begin. */
    public void hold(Workflow<?, ?> workflow) {
        awaitIdle();
        hooks.limit(workflow.name(), 0);
    }

    public void release() {
        hooks.removeLimit();
    }

    /**
     * Lets a run of the {@linkplain #hold held} workflow take one step with each new decider.
     *
     * @param signalAdvice says how the test sends a signal for which the run would wait for ever
     */
    public void crashUntilEnd(Workflow<?, ?> workflow, Run<?> run, String signalAdvice) {
        for (int crashes = 0; crashes <= MAX_CRASHES; crashes++) {
            awaitIdle();
            Comparison replay = Workflows.on(mobula).compare(workflow, run.id());
            if (replay.verdict() != Comparison.Verdict.SAME)
                throw new AssertionError("The code of " + workflow + " does not do the same after a crash (" + replay
                        + "). Use w.now() and w.random(), and read files, services and changing statics inside tasks");
            if (run.status().state().hasEnded()) return;
            if (!hooks.hasStoppedAStep())
                moveTo(decider.nextTimer().orElseThrow(() -> cannotContinue(run, signalAdvice)));
            hooks.limit(workflow.name(), 1);
            decider.restart();
        }
        throw new AssertionError(
                "Run " + run + " has not ended after " + MAX_CRASHES + " crashes. Give it a smaller input");
    }

    /** The failure of a test whose run waits for something that the test does not do. */
    public static AssertionError cannotContinue(Run<?> run, String advice) {
        List<String> waits = run.steps().stream()
                .filter(step -> step.state() == StepStatus.State.WAITING || step.state() == StepStatus.State.RETRYING)
                .map(step -> step.path() + " waits "
                        + (step.state() == StepStatus.State.WAITING ? step.note() : "for its next attempt"))
                .toList();
        return new AssertionError("Run " + run + " cannot continue: " + waits + ". " + advice);
    }

    private void moveTo(Instant time) {
        now = time;
        decider.fireDueTimers();
        awaitIdle();
    }

    /** Throws {@code AssertionError} if a replacement was never used. */
    @Override
    public void close() {
        try (var _ = hooks.replacements) {
            mobula.close();
            if (Files.exists(folder)) LocalFiles.delete(folder);
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not delete " + folder, failure);
        }
    }
}

package io.mobula.submit;

import io.mobula.api.spi.rule.Step;
import io.mobula.output.OutputLog;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;

/**
 * One submitted job on its node, with its state, folder and output. Thread safety: any thread; events are handled one
 * at a time.
 */
final class JobEntry {
    private static final Logger LOG = LazyLogger.of(JobEntry.class);

    private final JobFolder folder;
    private final OutputLog output;
    private final Consumer<JobEntry> onEnd;
    private StoredJob job;

    private JobEntry(JobFolder folder, OutputLog output, StoredJob job, Consumer<JobEntry> onEnd) {
        this.folder = folder;
        this.output = output;
        this.job = job;
        this.onEnd = onEnd;
    }

    /** Creates a new job and writes its file before returning (JOB-1). */
    static JobEntry create(JobFolder folder, StoredJob job, long outputBytes, Consumer<JobEntry> onEnd)
            throws IOException {
        folder.create();
        JobFile.write(folder.file(), job);
        return new JobEntry(folder, OutputLog.open(folder.output(), outputBytes), job, onEnd);
    }

    /** Loads a job that an earlier process of this node has accepted. Kills its driver if that still runs. */
    static JobEntry found(JobFolder folder, Consumer<JobEntry> onEnd) throws IOException {
        StoredJob job = JobFile.read(folder.file());
        var entry = new JobEntry(folder, OutputLog.ended(folder.output()), job, onEnd);
        entry.on(new JobEvent.NodeRestarted());
        return entry;
    }

    synchronized StoredJob job() {
        return job;
    }

    JobFolder folder() {
        return folder;
    }

    OutputLog output() {
        return output;
    }

    boolean isAlive() {
        return job().state() instanceof JobState.Alive;
    }

    synchronized void on(JobEvent event) {
        JobState before = job.state();
        Step<JobState, JobEffect> step = JobLife.next(before, event, Instant.now());
        if (!step.state().equals(before)) enter(step.state());
        for (JobEffect effect : step.effects()) perform(effect);
    }

    /**
     * Enters a new state and writes it to the file first (JOB-1). A full disk must not stop the handling of the
     * process.
     */
    private void enter(JobState state) {
        if (state instanceof JobState.Ended) revokeToken();
        save(job.in(state));
        if (state instanceof JobState.Ended ended) {
            LOG.info("Submitted job {} ({}) {}", job.id(), job.name(), story(ended));
            close();
            onEnd.accept(this);
        }
    }

    private void revokeToken() {
        try {
            Files.deleteIfExists(folder.credential());
        } catch (IOException e) {
            LOG.error(
                    "The token of {} stays valid until you delete {}: {}", job.id(), folder.credential(), e.toString());
        }
    }

    private void save(StoredJob next) {
        try {
            JobFile.write(folder.file(), next);
        } catch (IOException full) {
            LOG.error("Could not save the state of {}: {}", job.id(), full.toString());
        }
        job = next;
    }

    /** Records the job's first driver, so that its tasks can be found after it has ended too. */
    synchronized void connected(String driver) {
        if (job.driver().isEmpty()) save(job.withDriver(driver));
    }

    private static String story(JobState.Ended state) {
        return switch (state) {
            case JobState.Succeeded _ -> "has succeeded";
            case JobState.Failed failed -> "has failed: " + failed.cause();
            case JobState.Stopped _ -> "was stopped";
        };
    }

    private void close() {
        try {
            output.close();
            folder.endUse();
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("Could not delete the temporary files of {}: {}", job.id(), e.toString());
        }
    }

    private void perform(JobEffect effect) {
        switch (effect) {
            case JobEffect.AskToEnd(JobState.Driver driver) -> {
                DriverProcess.askToEnd(driver);
                CompletableFuture.delayedExecutor(JobLife.STOP_GRACE.toMillis(), TimeUnit.MILLISECONDS)
                        .execute(() -> on(new JobEvent.GraceOver()));
            }
            case JobEffect.Kill(JobState.Driver driver) -> DriverProcess.kill(driver);
        }
    }
}

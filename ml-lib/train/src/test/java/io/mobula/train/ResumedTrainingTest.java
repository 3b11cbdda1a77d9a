package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.record.RecordJournal;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.collective.Op;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Trace;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saved training runs of embedded programs. */
class ResumedTrainingTest {
    static final Trainer PLAIN =
            Trainer.workers(2).resources(Resources.cpus(0.5)).display(Trainer.Display.NONE);

    record Epoch(double sum) {}

    @TempDir
    private Path folder;

    /** The work captures this folder, so the journal must not lie in it. */
    @TempDir
    private Path notes;

    private Trace trace;
    private Mobula mobula;

    /** Six epochs, with a checkpoint after every second. The first time, the fourth waits for the word "go". */
    static TrainLoop<Double> loop(Trace trace) {
        return worker -> {
            double[] sum = worker.checkpoint(double[].class).orElseGet(() -> new double[] {1});
            for (int epoch = worker.iteration(); epoch < 6; epoch++) {
                if (worker.rank() == 0 && trace.note("epoch") == 4) trace.hold("held");
                worker.collective().allReduce(sum, Op.SUM);
                if (epoch % 2 == 1) worker.report(new Epoch(sum[0]), sum);
                else worker.report(new Epoch(sum[0]));
            }
            return sum[0];
        };
    }

    static void assertComplete(Result<Double> result) {
        assertEquals(List.of(64.0, 64.0), result.values());
        assertEquals(
                List.of(2.0, 4.0, 8.0, 16.0, 32.0, 64.0),
                result.reports().stream()
                        .map(report -> report.first(Epoch.class).sum())
                        .toList());
    }

    /** Starts a run on another thread, and returns when it waits in its fourth epoch. */
    static CompletableFuture<Result<Double>> held(Trainer trainer, Mobula mobula, String name, Trace trace)
            throws InterruptedException {
        var fit = CompletableFuture.<Result<Double>>supplyAsync(
                () -> trainer.fit(mobula, name, loop(trace)),
                work -> Thread.ofPlatform().daemon().start(work));
        Trace.until(() -> trace.count("held") > 0 || fit.isDone());
        assertFalse(fit.isDone(), () -> "ended early with " + fit.join());
        return fit;
    }

    @BeforeEach
    void open() {
        trace = Trace.in(notes);
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private Run<?> run() {
        return Workflows.on(mobula).find("train.t-1").orElseThrow();
    }

    @Test
    void continuesFromItsCheckpointAndThenKeepsItsResult() throws Exception {
        var first = held(PLAIN.resume(), mobula, "t", trace);
        close();
        assertThrows(CompletionException.class, first::join);
        open();
        assertEquals(RunStatus.State.PAUSED, run().status().state());
        assertComplete(PLAIN.resume().fit(mobula, "t", loop(trace)));
        assertComplete(PLAIN.resume().ifChanged(IfChanged.KEEP).fit(mobula, "t", _ -> 0.0));
        assertEquals(8, trace.count("epoch"));
        run().delete();
        assertEquals(List.of(), RecordJournal.of(RunStorage.of(mobula)).list("data/", ""));
    }

    @Test
    void anotherProgramWatchesItByName() throws Exception {
        assertEquals(Optional.empty(), PLAIN.watch(mobula, "t"));
        var first = held(PLAIN.resume(), mobula, "t", trace);
        try (Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")))) {
            var steps = new CopyOnWriteArrayList<Long>();
            Trainer watcher = PLAIN.onProgress(progress -> {
                if (progress instanceof Progress.Reported(Report report)) steps.add(report.step());
            });
            var watched = CompletableFuture.supplyAsync(
                    () -> watcher.<Double>watch(other, "t").orElseThrow(), Thread::startVirtualThread);
            Trace.until(() -> steps.size() == 3);
            trace.note("go");
            assertComplete(watched.join());
            assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L), steps);
        }
        assertComplete(first.join());
    }

    @Test
    void continuesWithItsStepAndStartsAnewInTheNextRun() throws Exception {
        // The step takes all CPUs, and has to lend them to the ranks.
        double cpus = mobula.cluster().capacity().amount("cpu");
        Workflow<Trace, Result<Double>> workflow = Workflow.durable(
                "job",
                (w, notes) ->
                        w.task("train").cpus(cpus).run(() -> PLAIN.resume().fit(Mobula.current(), "t", loop(notes))));
        Workflows.on(mobula).startOnce("k", workflow, trace);
        trace.await("held");
        close();
        open();
        Run<?> stopped = Workflows.on(mobula).find("job-1").orElseThrow();
        assertThrows(TrainException.class, () -> PLAIN.watch(mobula, "t", stopped));

        Run<Result<Double>> run = Workflows.on(mobula).startOnce("k", workflow, trace);
        assertComplete(run.result());
        assertEquals(8, trace.count("epoch"));
        assertComplete(PLAIN.<Double>watch(mobula, "t", run).orElseThrow());
        assertComplete(Workflows.on(mobula).start(workflow, trace).result());
        assertEquals(14, trace.count("epoch"));
    }

    @Test
    void runsOnlyOnceAtATimeAndContinuesAfterACancelOrAFailure() throws Exception {
        var first = held(PLAIN.resume(), mobula, "t", trace);
        assertThrows(IllegalStateException.class, () -> PLAIN.resume().fit(mobula, "t", loop(trace)));
        run().cancel();
        assertEquals(
                TrainException.class,
                assertThrows(CompletionException.class, first::join).getCause().getClass());
        assertEquals(RunStatus.State.CANCELLED, run().status().state());
        assertThrows(
                TrainException.class,
                () -> PLAIN.resume().ifChanged(IfChanged.KEEP).fit(mobula, "t", _ -> {
                    throw new IOException("broken");
                }));
        assertEquals(RunStatus.State.FAILED, run().status().state());
        assertComplete(PLAIN.resume().fit(mobula, "t", loop(trace)));
        assertEquals(8, trace.count("epoch"));
    }

    @Test
    void theRetriesOfAStepDoNotUndoTheCancelOfItsTraining() throws Exception {
        Workflow<Trace, Result<Double>> workflow = Workflow.durable(
                "job", (w, notes) -> w.task("train").run(() -> PLAIN.resume().fit(Mobula.current(), "t", loop(notes))));
        Run<Result<Double>> job = Workflows.on(mobula).start(workflow, trace);
        trace.await("held");

        run().cancel();

        assertThrows(WorkflowException.class, job::result);
        assertEquals(RunStatus.State.CANCELLED, run().status().state());
        assertEquals(4, trace.count("epoch"));
        job.retry();
        assertComplete(job.result());
    }

    @Test
    void plainAndRefusedRunsWriteNothing() throws IOException {
        trace.note("go");
        assertComplete(PLAIN.fit(mobula, "t", loop(trace)));
        for (Trainer refused : List.of(PLAIN.detached().resume(), PLAIN.resume().checkpoints(Checkpoints.in(folder))))
            assertThrows(IllegalStateException.class, () -> refused.fit(mobula, "t", loop(trace)));
        assertFalse(Files.exists(folder.resolve("home")));
    }
}

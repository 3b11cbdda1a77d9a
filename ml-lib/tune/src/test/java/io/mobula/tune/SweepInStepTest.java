package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Trace;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saved sweeps that a step of a workflow starts. */
class SweepInStepTest {
    record Point(@Uniform(min = 0, max = 1) double x) {}

    record Score(double value) {}

    @TempDir
    private Path folder;

    /** The work captures this folder, so the journal must not lie in it. */
    @TempDir
    private Path notes;

    private Trace trace;
    private Mobula mobula;

    private static Tuner<Point, Score> tuner() {
        return Tuner.over(SearchSpace.of(Point.class))
                .maximize(Score::value)
                .trials(3)
                .concurrency(1)
                .display(Display.NONE);
    }

    /** The step takes all CPUs. The second trial that ever runs waits for the word "go". */
    private Workflow<Trace, Results<Point, Score>> workflow() {
        double cpus = mobula.cluster().capacity().amount("cpu");
        return Workflow.durable(
                "job",
                (w, notes) -> w.task("tune")
                        .cpus(cpus)
                        .run(() -> tuner().resume().fit(Mobula.current(), "s", (point, trial) -> {
                            if (notes.note("trial") == 2) notes.hold("held");
                            trial.report(new Score(point.x()));
                        })));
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

    @Test
    void continuesWithItsStepAndIsFoundByItsRun() throws Exception {
        Run<?> first = Workflows.on(mobula).startOnce("k", workflow(), trace);
        trace.await("held");
        Sweep<Point, Score> sweep = tuner().find(mobula, "s", first).orElseThrow();
        Trace.until(() -> sweep.soFar().getFirst().status() == TrialStatus.COMPLETED);
        close();
        open();
        Run<?> saved = Workflows.on(mobula).find("sweep.s-1").orElseThrow();
        assertEquals(RunStatus.State.PAUSED, saved.status().state());
        assertEquals("job-1/tune", saved.status().key());
        assertEquals("it continues with its step of run job-1", saved.status().note());
        String refusal = assertThrows(WorkflowException.class, saved::resume).getMessage();
        assertTrue(refusal.contains("belongs to a step of run job-1"), refusal);

        Run<Results<Point, Score>> run = Workflows.on(mobula).startOnce("k", workflow(), trace);
        Point best = run.result().best().config();
        assertEquals(4, trace.count("trial"));
        assertEquals(
                best,
                tuner().find(mobula, "s", run)
                        .orElseThrow()
                        .watch(Display.NONE)
                        .best()
                        .config());
        assertTrue(tuner().find(mobula, "s").isEmpty());
    }

    @Test
    void pausesWhenItsStepIsCancelledWhileTheRunGoesOn() throws Exception {
        Signal<String> never = Signal.of("never", String.class);
        Workflow<Trace, String> lingering = Workflow.durable(
                "job",
                (w, notes) -> w.block("b")
                        .andFinally(() -> w.signal(never))
                        .run(() -> w.task("tune", () -> {
                            tuner().resume().fit(Mobula.current(), "s", (_, _) -> notes.hold("held"));
                            return "done";
                        })));
        Run<?> run = Workflows.on(mobula).start(lingering, trace);
        trace.await("held");

        run.cancel();

        Run<?> saved = Workflows.on(mobula).find("sweep.s-1").orElseThrow();
        Trace.until(() -> saved.status().state() == RunStatus.State.PAUSED);
        assertEquals(RunStatus.State.CANCELLING, run.status().state());
    }

    @Test
    void eachRunAndEachRepetitionHasItsOwnSweepUntilTheRunIsDeleted() throws Exception {
        trace.note("go");
        Workflows workflows = Workflows.on(mobula);
        Run<?> first = workflows.start(workflow(), trace);
        first.result();
        Run<?> second = workflows.start(workflow(), trace);
        second.result();
        second.retryFrom("tune");
        second.result();
        assertEquals(9, trace.count("trial"));

        second.delete();
        assertEquals(
                List.of("job-1", "sweep.s-1"),
                workflows.list().stream().map(RunStatus::id).sorted().toList());
        workflows.find("sweep.s-1").orElseThrow().delete();
        assertTrue(tuner().find(mobula, "s", first).isEmpty());
        first.delete();
        assertEquals(List.of(), RecordJournal.of(RunStorage.of(mobula)).list("data/", ""));
    }
}

package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.AttachedRuns;
import io.mobula.run.RunLease;
import io.mobula.run.SavedName;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real runs take every transition of {@link State#MOVES}. */
class RunStatesTest {
    private static final SavedName SWEEP = SavedName.of("test", "a");
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    @TempDir
    private Path folder;

    @Test
    void runsTakeEveryTransitionOfTheTable() throws Exception {
        try (Mobula mobula = connect()) {
            moveAnAttachedRun(mobula);
            endPausedRuns(mobula);
        }
        assertEquals(List.of(), State.MOVES.untaken());
    }

    private void moveAnAttachedRun(Mobula mobula) {
        var runs = new AttachedRuns(mobula, RunStorage.of(mobula));
        for (State last : List.of(State.SUCCEEDED, State.FAILED, State.CANCELLED, State.PAUSED)) {
            runs.claim(SWEEP).orElseThrow().release(last, "");
            assertEquals(last, state(runs));
            RunLease lease = runs.claim(SWEEP).orElseThrow();
            cancel(runs, State.CANCELLING);
            lease.release(last, "");
            assertEquals(last == State.PAUSED ? State.CANCELLED : last, state(runs));
        }
        runs.claim(SWEEP).orElseThrow().release(State.PAUSED, "");
        cancel(runs, State.CANCELLED);

        // Like every cancelled sweep, this one can be resumed.
        var _ = leaveCancelling(runs);
        assertTrue(runs.claim(SWEEP).isPresent());
        assertEquals(State.RUNNING, state(runs));
    }

    private void endPausedRuns(Mobula mobula) throws Exception {
        Run<?> succeeding = paused(mobula);
        succeeding.send(GO, 1);
        assertEquals(1, succeeding.result());

        Run<?> failing = paused(mobula);
        failing.send(GO, 0);
        assertThrows(WorkflowException.class, failing::result);
        assertEquals(RunStatus.State.FAILED, failing.status().state());

        Run<?> cancelled = paused(mobula);
        cancelled.cancel();
        assertThrows(WorkflowException.class, cancelled::result);
        assertEquals(RunStatus.State.CANCELLED, cancelled.status().state());
    }

    @Test
    void anEndedRunCannotEndAgain() {
        var run = new RunSummary(new RunSummary.Identity("job", 1, "", 0), "p", State.SUCCEEDED, 0, "");
        assertEquals(
                "STATE-1: job-1 went from SUCCEEDED to FAILED",
                assertThrows(IllegalStateException.class, () -> run.in(State.FAILED, 1))
                        .getMessage());
    }

    private static Run<?> paused(Mobula mobula) throws Exception {
        Workflow<Void, Integer> workflow = Workflow.durable("job", (w, _) -> 1 / w.signal(GO));
        Run<?> run = Workflows.on(mobula).start(workflow, null);
        Trace.until(() -> run.steps().size() == 1);
        run.pause();
        Trace.until(() -> run.status().state() == RunStatus.State.PAUSED);
        return run;
    }

    private static void cancel(AttachedRuns runs, State expected) {
        assertTrue(runs.tryCancel(runs.find(SWEEP).orElseThrow()));
        assertEquals(expected, state(runs));
    }

    private static State state(AttachedRuns runs) {
        return runs.find(SWEEP).orElseThrow().summary().state();
    }

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @Test
    void aSweepThatIsPausedBeforeItHasSeenACancelIsCancelled() {
        try (Mobula mobula = connect()) {
            var runs = new AttachedRuns(mobula, RunStorage.of(mobula));
            RunLease lease = runs.claim(SWEEP).orElseThrow();
            cancel(runs, State.CANCELLING);

            lease.release(State.PAUSED, "");

            assertEquals(State.CANCELLED, state(runs));
        }
    }

    @Test
    void theNextAttemptOfAStepFindsTheCancelOfItsSweep() {
        Workflow<Void, State> workflow = Workflow.durable(
                "job",
                (w, _) -> w.task("tune", () -> {
                    var runs = new AttachedRuns(Mobula.current(), RunStorage.of(Mobula.current()));
                    StepContext step = StepContext.current();
                    SavedName own = SWEEP.in(new SavedName.Step(step.run(), step.path(), step.idempotencyKey(), false));
                    assertTrue(runs.claim(own).isPresent());
                    assertTrue(runs.tryCancel(runs.find(own).orElseThrow()));
                    assertTrue(runs.claim(own).isPresent());
                    return runs.find(own).orElseThrow().summary().state();
                }));
        try (Mobula mobula = connect()) {
            assertEquals(
                    State.CANCELLING, Workflows.on(mobula).start(workflow, null).result());
        }
    }

    @Test
    void aDeciderThatTakesASweepOverFinishesItsCancel() {
        try (Mobula mobula = connect()) {
            var runs = new AttachedRuns(mobula, RunStorage.of(mobula));
            String id = leaveCancelling(runs);
            Workflow<Void, Integer> steps = Workflow.durable(SWEEP.workflow(), (w, _) -> w.task("steer", () -> 1));

            Run<Integer> run = Workflows.on(mobula).find(steps, id).orElseThrow();

            assertThrows(WorkflowException.class, run::result);
            assertEquals(State.CANCELLED, state(runs));
        }
    }

    /** Cancels a sweep whose program ends before it has seen that. Returns the id. */
    private String leaveCancelling(AttachedRuns runs) {
        try (Mobula ending = connect()) {
            RunLease lease =
                    new AttachedRuns(ending, RunStorage.of(ending)).claim(SWEEP).orElseThrow();
            cancel(runs, State.CANCELLING);
            return lease.data().id();
        }
    }
}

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
            assertEquals(last, state(runs));
        }
        cancel(runs, State.CANCELLED);

        try (Mobula ending = connect()) {
            assertTrue(
                    new AttachedRuns(ending, RunStorage.of(ending)).claim(SWEEP).isPresent());
            cancel(runs, State.CANCELLING);
        }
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
}

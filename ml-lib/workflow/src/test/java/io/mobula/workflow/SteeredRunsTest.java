package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.Retry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Retries, cancels and pauses neither repeat an effect nor lose one. */
class SteeredRunsTest extends OneSession {
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    @TempDir
    private Path folder;

    @Test
    void undoneTasksOfAHandledFailureRunAgainOnlyIfTheRetryNamesTheirBlock() {
        Trace trace = Trace.in(folder);
        Workflow<Void, String> order = Workflow.durable("order", (w, _) -> {
            String outcome;
            try {
                outcome = w.block("saga").run(() -> {
                    w.task("book").run(() -> trace.note("book"), _ -> trace.note("unbook"));
                    w.task("pay").retry(Retry.none()).run(() -> trace.failTimes(1, "pay"));
                    return "paid";
                });
            } catch (WorkflowException declined) {
                outcome = "declined";
            }
            w.task("mail").retry(Retry.none()).run(() -> trace.failTimes(1, "mail"));
            return outcome;
        });
        Run<String> run = workflows.start(order, null);
        assertContains("mail is broken", failure(run));

        run.retry();
        assertEquals("declined", run.result());
        assertEquals(List.of("book", "pay", "unbook", "mail", "mail"), trace.words());

        run.retryFrom("saga/pay");
        assertEquals("paid", run.result());
        assertEquals(List.of("book", "pay", "unbook", "mail", "mail", "book", "pay", "mail"), trace.words());
    }

    @Test
    void anAtMostOnceTaskThatThrowsIsNotRetried() {
        Trace trace = Trace.in(folder);
        Workflow<Void, Long> paying =
                Workflow.durable("paying", (w, _) -> w.task("pay").atMostOnce().run(() -> trace.failTimes(1, "pay")));
        assertContains("pay is broken", failure(workflows.start(paying, null)));
        assertEquals(List.of("pay"), trace.words());
    }

    /** Blocks until it is interrupted, and then returns as if it had succeeded. */
    private static String ignoreInterrupt(Trace trace) {
        try {
            trace.note("began");
            new CountDownLatch(1).await();
        } catch (IOException | InterruptedException interrupted) {
            return "booked";
        }
        throw new AssertionError("Nothing counts the latch down");
    }

    @Test
    void aTaskThatReturnsInSpiteOfACancelIsUndone() throws InterruptedException {
        Trace trace = Trace.in(folder);
        Workflow<Void, Integer> booking = Workflow.durable("stubborn", (w, _) -> {
            w.task("book").run(() -> ignoreInterrupt(trace), result -> trace.note("undo " + result));
            return w.signal(GO);
        });
        Run<?> run = workflows.start(booking, null);
        trace.await("began");
        run.cancel();
        assertContains("was cancelled", failure(run));
        assertEquals(List.of("began", "undo booked"), trace.words());
    }

    @Test
    void aValueThatComesAfterTheTimeoutIsNoResult() {
        Trace trace = Trace.in(folder);
        Workflow<Void, String> late = Workflow.durable(
                "late",
                (w, _) -> w.task("book")
                        .timeout(Duration.ofMillis(1))
                        .retry(Retry.none())
                        .run(() -> ignoreInterrupt(trace)));
        assertContains("did not end within its limit", failure(workflows.start(late, null)));
    }

    @Test
    void aStepWithinAHolderOfItsPoolNeedsNoSecondSlot() {
        Pool mutex = Pool.mutex("nested");
        Workflow<Void, Integer> nested =
                Workflow.durable("nested", (w, _) -> w.task("inner").pool(mutex).run(() -> 7));
        assertEquals(7, workflows.start(nested.pool(mutex), null).result());
    }

    @Test
    void aPausedRunLetsOthersHaveItsSlotAndGetsOneAfterItsResume() throws InterruptedException {
        Workflow<Void, Integer> holding = Workflow.<Void, Integer>durable("holding", (w, _) -> w.signal(GO))
                .pool(Pool.mutex("turns"));
        Run<Integer> first = workflows.start(holding, null);
        Trace.awaitStep(first, "go", StepStatus.State.WAITING);
        Run<Integer> paused = workflows.start(holding, null);
        Trace.until(() -> !paused.steps().isEmpty());
        paused.send(GO, 2);
        paused.pause();
        Trace.until(() -> paused.status().state() == RunStatus.State.PAUSED);
        assertContains("holding-2|(whole run)|paused|", call(new PoolsCommand(), 0, List.of("show", "turns")));
        Run<Integer> last = workflows.start(holding, null);
        last.send(GO, 3);

        first.send(GO, 1);

        assertEquals(3, last.result());
        assertEquals(RunStatus.State.PAUSED, paused.status().state());
        paused.resume();
        assertEquals(2, paused.result());
    }

    @Test
    void aReplayOfAKilledRunGetsItsResultsButNeitherItsPauseNorItsKill() throws InterruptedException {
        Trace trace = Trace.in(folder);
        Workflow<Void, Long> waiting = Workflow.durable(
                "killed",
                (w, _) -> w.task("a", () -> trace.note("a")) + w.task("b", () -> trace.note("b")) + w.signal(GO));
        Run<Long> run = workflows.start(waiting, null);
        Trace.awaitStep(run, "go", StepStatus.State.WAITING);
        run.pause();
        run.kill();
        failure(run);
        assertEquals(StepStatus.State.CANCELLED, run.steps().getLast().state());

        Run<Long> replay = run.replayFrom("b");
        replay.send(GO, 10);

        assertEquals(1 + 2 + 10, replay.result());
        assertEquals(List.of("a", "b", "b"), trace.words());
        assertEquals(RunStatus.State.CANCELLED, run.status().state());
    }

    @Test
    void aRequestThatDoesNotFitTheRunIsRefusedAndChangesNothing() throws InterruptedException {
        Workflow<Void, Integer> waiting = Workflow.durable("asked", (w, _) -> w.signal(GO));
        Run<Integer> run = workflows.start(waiting, null);
        Trace.awaitStep(run, "go", StepStatus.State.WAITING);
        assertOtherState(List.of(
                run::retry,
                run::delete,
                () -> run.retryNow("go"),
                () -> run.replayFrom("go"),
                () -> run.markDone("go", "why")));
        assertRefused("at most 200 characters", () -> run.send(GO, 1, "x".repeat(201)));
        for (String reason : List.of(" ", "a\nb", "x".repeat(201)))
            assertRefused("A mark needs a reason", () -> run.markDone("go", reason));

        run.send(GO, 2, "once");
        assertEquals(2, run.result());

        run.send(GO, 2, "once"); // a sender that has missed the answer may ask again
        assertOtherState(List.of(
                run::retry,
                run::pause,
                run::cancel,
                () -> run.retryNow("go"),
                () -> run.send(GO, 3, "twice"),
                () -> run.markDone("go", "why")));
        assertEquals(
                WorkflowException.Code.STEP_UNKNOWN,
                assertThrows(WorkflowException.class, () -> run.retryKeeping(""))
                        .code());
        assertEquals(2, run.result());
    }

    private static void assertOtherState(List<Executable> requests) {
        for (Executable request : requests)
            assertEquals(
                    WorkflowException.Code.RUN_IN_OTHER_STATE,
                    assertThrows(WorkflowException.class, request).code());
    }
}

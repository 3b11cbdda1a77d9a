package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Outcome;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.run.RunClient;
import io.mobula.run.view.RunNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class MarkedStepsTest {
    @TempDir
    Path folder;

    private Mobula mobula;
    private Workflows workflows;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        workflows = Workflows.on(mobula);
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    /** Fails unless the trace has the word "fixed". */
    private static Task<Integer> broken(Trace trace) {
        return () -> {
            trace.note("broken");
            if (trace.count("fixed") == 0) throw new IOException("broken");
            return 7;
        };
    }

    private static String failure(Run<?> run) {
        return String.valueOf(assertThrows(WorkflowException.class, run::result).getMessage());
    }

    private static void assertFails(Run<?> run, String part) {
        assertTrue(failure(run).contains(part), failure(run));
    }

    private static List<String> steps(Run<?> run) {
        return run.steps().stream()
                .map(step -> (step.path() + " " + step.state() + " " + step.note()).strip())
                .sorted()
                .toList();
    }

    private static Workflow<Void, Integer> graph(Trace trace) {
        return Workflow.define("graph", (w, _) -> {
            var first = w.task("first", () -> 1);
            Out<Integer> load = w.task("load")
                    .after(first)
                    .retry(Retry.none())
                    .cache(Cache.forTime(Duration.ofDays(1)))
                    .run(broken(trace));
            w.task("follow").after(load).run(() -> trace.note("follow"));
            var doubled = load.map(rows -> 2 * rows);
            return w.task("read", () -> doubled.outcome() instanceof Outcome.Success<?> ? doubled.get() : -1);
        });
    }

    @Test
    void stepsAfterADoneStepRunButNoneGetsAResultOfIt() {
        Trace trace = Trace.in(folder);
        Run<Integer> run = workflows.start(graph(trace), null);
        assertFails(run, "broken");
        run.markDone("load", "loaded by hand");
        assertFails(run, "needs the result of step load");
        run.markDone("read", "nobody needs it");
        assertNull(run.result());
        assertEquals(List.of("broken", "follow"), trace.words());
        assertTrue(steps(run).contains("load SUCCEEDED marked as done: loaded by hand"));
        assertFails(workflows.start(graph(trace), null), "broken"); // the cache has nothing
    }

    @ParameterizedTest
    @ValueSource(strings = {"load", "first"})
    void aSkipSpreadsAndARetryTakesItBack(String from) throws IOException {
        Trace trace = Trace.in(folder);
        Run<Integer> run = workflows.start(graph(trace), null);
        assertFails(run, "broken");
        run.markSkipped("load", "a holiday");
        assertNull(run.result());
        assertEquals(
                3, steps(run).stream().filter(step -> step.contains("SKIPPED")).count());
        var notes = new RunNotes(RunClient.of(mobula));
        String mark = "Step load marked as skipped: a holiday";
        assertEquals(List.of(mark), notes.interventions(run.id()));
        trace.note("fixed");
        run.retryFrom(from);
        assertEquals(14, run.result());
        assertEquals(List.of(mark + " (taken back by a retry)"), notes.interventions(run.id()));
    }

    @Test
    void aMapWithADoneItemHasNoResult() {
        Workflow<List<Integer>, String> map = Workflow.define("map", (w, in) -> {
            Out<List<Integer>> all = w.map("each", in)
                    .afterFailure(AfterFailure.CONTINUE)
                    .each(n -> w.task("divide").retry(Retry.none()).run(() -> 6 / n.get()));
            var again = w.map("again", all, n -> w.task("copy", () -> n.get()));
            return w.task("last").after(again).run(() -> "end");
        });
        Run<String> run = workflows.start(map, List.of(1, 0, 0));
        assertFails(run, "zero");
        for (String wrong : List.of("", "each[0]/divide", "each[1]", "divide", "last"))
            assertEquals(
                    WorkflowException.Code.STEP_UNKNOWN,
                    assertThrows(WorkflowException.class, () -> run.markDone(wrong, "why"))
                            .code());
        for (String wrong : List.of(" ", "two\nlines", "x".repeat(201)))
            assertThrows(IllegalArgumentException.class, () -> run.markDone("each", wrong));
        run.markDone("each/divide", "both by hand");
        assertFails(run, "needs the result of step each[1]/divide");
        run.markDone("again", "not needed");
        assertEquals("end", run.result());
    }

    @Test
    void plainCodePassesAMarkedActionAndCannotCatchAMissingResult() throws IOException {
        Trace trace = Trace.in(folder);
        Task<Integer> broken = broken(trace);
        Workflow<Void, Integer> code = Workflow.durable("code", (w, _) -> {
            w.block("etl").retry(Retry.times(1).backoff(Duration.ZERO, 1)).run(() -> {
                w.task("act").retry(Retry.none()).run(() -> {
                    var _ = broken.call();
                });
                return 0;
            });
            w.task("between", () -> trace.note("between"));
            try {
                return w.task("count").retry(Retry.none()).<Integer>run(broken);
            } catch (WorkflowException failure) {
                if (failure.getCause() instanceof IOException) throw failure;
                return -1;
            }
        });
        Run<Integer> run = workflows.start(code, null);
        assertFails(run, "etl~2/act");
        run.markDone("etl~2/act", "by hand");
        assertFails(run, "count");
        run.markSkipped("count", "no data");
        assertFails(run, "needs the result of step count");
        trace.note("fixed");
        run.retryFrom("count");
        assertEquals(7, run.result());
        assertEquals(List.of("broken", "broken", "between", "broken", "fixed", "broken"), trace.words());
    }

    @Test
    void aRunThatHasSucceededTakesNoMark() {
        Run<Integer> run = workflows.start(Workflow.<Void, Integer>define("one", (w, _) -> w.task("a", () -> 1)), null);
        assertEquals(1, run.result());
        String refusal = String.valueOf(assertThrows(WorkflowException.class, () -> run.markDone("a", "why"))
                .getMessage());
        assertTrue(refusal.contains("Only a run that has failed or was cancelled"), refusal);
    }

    @Test
    void aKilledWaitIsMarkedAndTheMarkSurvivesItsProgram() throws InterruptedException {
        Signal<Boolean> go = Signal.of("go", Boolean.class);
        Workflow<Void, Boolean> waits = Workflow.define(
                "waits",
                (w, _) -> w.task("ask")
                        .after(w.task("nap").sleep(Duration.ofDays(1)))
                        .signal(go));
        Run<Boolean> run = workflows.start(waits, null);
        Trace.until(() -> run.steps().size() == 1);
        assertEquals(
                WorkflowException.Code.RUN_IN_OTHER_STATE,
                assertThrows(WorkflowException.class, () -> run.markDone("nap", "why"))
                        .code());
        run.kill();
        assertThrows(WorkflowException.class, run::result);
        run.markDone("nap", "no time");
        Trace.until(() -> run.steps().size() == 2);
        close();
        connect();
        Run<Boolean> continued = workflows.find(waits, run.id()).orElseThrow();
        continued.send(go, true);
        assertTrue(continued.result());
    }

    private static Workflow<Void, Integer> payments(Trace trace) {
        return Workflow.define("pay", (w, _) -> {
            var alice = w.task("alice").atMostOnce().run(failingPayment(trace, "alice"));
            var bob = w.task("bob").atMostOnce().run(failingPayment(trace, "bob"));
            var fee =
                    w.task("fee").atMostOnce().after(alice).join(Join.ALL_DONE).run(() -> trace.note("fee"));
            return w.task("book").after(alice, bob, fee).run(() -> 1);
        });
    }

    private static Task<Integer> failingPayment(Trace trace, String name) {
        return () -> {
            trace.note(name);
            throw new IOException("no answer");
        };
    }

    private static List<Integer> paid(Trace trace) {
        return List.of((int) trace.count("alice"), (int) trace.count("bob"), (int) trace.count("fee"));
    }

    @Test
    void aMarkRepeatsNoOtherStepThatMayRunAtMostOnce() {
        Trace trace = Trace.in(folder);
        Run<Integer> run = workflows.start(payments(trace), null);
        assertFails(run, "no answer");
        run.markDone("alice", "The bank confirms it");
        assertFails(run, "step bob: it may run at most once, and was not repeated");
        run.markDone("bob", "The bank confirms it");
        assertEquals(1, run.result());
        assertEquals(List.of(1, 1, 1), paid(trace));
    }

    @Test
    void onlyARetryThatNamesItRepeatsAStepThatMayRunAtMostOnce() {
        Trace trace = Trace.in(folder);
        Run<Integer> run = workflows.start(payments(trace), null);
        assertFails(run, "no answer");
        assertFails(run.replayFrom("fee"), "was not repeated");
        assertEquals(List.of(1, 1, 2), paid(trace));
        run.retryFrom("alice");
        assertFails(run, "no answer");
        assertEquals(List.of(2, 1, 2), paid(trace));
        run.retry();
        assertFails(run, "was not repeated");
        assertEquals(List.of(2, 1, 2), paid(trace));
        run.markDone("alice", "The bank confirms it");
        assertFails(run, "was not repeated");
        run.markDone("bob", "The bank confirms it");
        assertFails(run, "step fee: it may run at most once");
        run.retryFrom("fee");
        assertEquals(1, run.result());
        assertEquals(List.of(2, 1, 3), paid(trace));
    }

    @Test
    void aMarkDoesNotRepeatAPaymentThatWasCancelledWhileItRan() throws InterruptedException {
        Trace trace = Trace.in(folder);
        Run<Void> run = workflows.start(
                Workflow.define("stopped", (w, _) -> {
                    w.task("wait").sleep(Duration.ofDays(1));
                    return w.task("pay").atMostOnce().run(() -> {
                        trace.note("pay");
                        new CountDownLatch(1).await();
                    });
                }),
                null);
        Trace.awaitStep(run, "pay", StepStatus.State.RUNNING);
        Trace.awaitStep(run, "wait", StepStatus.State.WAITING);
        run.cancel();
        assertFails(run, "cancelled");
        run.markDone("wait", "Not needed");
        assertEquals(
                WorkflowException.Code.STEP_OUTCOME_UNKNOWN,
                assertThrows(WorkflowException.class, run::result).code());
    }
}

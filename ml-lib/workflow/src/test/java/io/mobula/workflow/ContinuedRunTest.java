package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.DeciderControl;
import io.mobula.run.RunClient;
import io.mobula.run.exec.RunHooks;
import io.mobula.workflow.StepStatus.State;
import io.mobula.workflow.WorkflowException.Code;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs whose embedded program ends and starts again. */
class ContinuedRunTest {
    private static final Signal<Integer> NUMBER = Signal.of("number", Integer.class);
    private static final AtomicReference<CompletableFuture<Boolean>> REPLAY_GATE =
            new AtomicReference<>(CompletableFuture.completedFuture(true));

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private void restart() {
        close();
        connect();
    }

    private <O> Run<O> start(Workflow<Void, O> workflow) {
        return Workflows.on(mobula).startOnce("key", workflow, null);
    }

    @Test
    void aNewDeciderContinuesAllRunsAlthoughMostReplaysAreStuck() throws InterruptedException {
        var _ = Workflows.on(mobula);
        DeciderControl decider = RunClient.takeControl(mobula, InstantSource.system(), RunHooks.NONE);
        Workflow<Integer, Integer> workflow = Workflow.durable("many", Integer.class, (w, number) -> {
            if (number > 1) REPLAY_GATE.get().join();
            return w.task("echo", () -> number) + w.signal(NUMBER);
        });
        // The decider takes them in the order of their ids, in which those of the last two numbers are late.
        List<Run<Integer>> runs = IntStream.range(0, 99)
                .mapToObj(i -> Workflows.on(mobula).start(workflow, 98 - i))
                .toList();
        runs.getLast().send(NUMBER, 5);
        assertEquals(5, runs.getLast().result());

        REPLAY_GATE.set(new CompletableFuture<>());
        try {
            decider.restart();
            runs.get(97).send(NUMBER, 5);
            assertEquals(6, runs.get(97).result());
        } finally {
            REPLAY_GATE.get().complete(true);
        }
        Trace.until(decider::isUpToDate);
        for (int i = 0; i < 97; i++) runs.get(i).send(NUMBER, i);
        for (int i = 0; i < 97; i++) assertEquals(98, runs.get(i).result());
    }

    @Test
    void finishedStepsAndRandomNumbersAreKeptAndTheRunningStepLosesNoRetry() throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<Void, Boolean> workflow = Workflow.durable("two", (w, _) -> {
            long random = w.random();
            long seen = w.task("first", () -> random * trace.note("first"));
            return w.task("second").retry(Retry.none()).run(() -> trace.hold("second") == 2 && seen == random);
        });
        start(workflow);
        trace.await("second");
        restart();
        assertEquals(
                RunStatus.State.PAUSED, Workflows.on(mobula).list().getFirst().state());
        trace.note("go");
        assertTrue(start(workflow).result());
    }

    @Test
    void anAtMostOnceStepIsNotRepeatedButOneThatOnlyWaitedRuns() throws Exception {
        Trace trace = Trace.in(folder);
        double allCpus = mobula.cluster().capacity().amount(Resources.CPU);
        Workflow<Void, List<Long>> workflow = Workflow.durable(
                "pay",
                (w, _) -> w.map("each", List.of(1, 2))
                        .cpus(allCpus)
                        .atMostOnce()
                        .each(_ -> w.task("pay", () -> trace.hold("pay"))));
        Run<?> before = start(workflow);
        Trace.until(() -> trace.count("pay") == 1 && before.steps().size() == 2);
        restart();
        trace.note("go");
        assertEquals(
                Code.STEP_OUTCOME_UNKNOWN,
                assertThrows(WorkflowException.class, start(workflow)::result).code());
        assertEquals(2, trace.count("pay"));
    }

    @Test
    void changedCodeStopsTheRunUntilItsUserDecides() throws Exception {
        Trace.awaitStep(
                start(Workflow.durable("sum", (w, _) -> w.task("a", () -> 1) + w.signal(NUMBER))),
                "number",
                State.WAITING);
        restart();
        Run<Integer> run = start(Workflow.durable("sum", (w, _) -> w.task("a", () -> 2) + w.signal(NUMBER)));
        assertEquals(
                Code.STEP_CODE_CHANGED,
                assertThrows(WorkflowException.class, run::result).code());
        run.retry();
        run.send(NUMBER, 10);
        assertEquals(11, run.result());
        run.retryFrom("a");
        run.send(NUMBER, 20);
        assertEquals(22, run.result());
    }

    @Test
    void aLoopStaysSmallAndGoesOnWithItsValueAndItsSignals() throws Exception {
        Workflow<Void, Integer> workflow = Workflow.durable(
                "count",
                (w, _) -> w.loop("up", 0, n -> n > 60, n -> {
                    for (int i = 0; i < 100; i++) w.sleep("nap", Duration.ZERO);
                    return n + (n % 60 == 0 ? w.signal(NUMBER) : 1);
                }));
        Run<Integer> before = start(workflow);
        before.send(NUMBER, 1);
        Trace.awaitStep(before, "up[60]/number", State.WAITING);
        assertTrue(before.steps().size() < 3_000);
        restart();
        Run<Integer> run = start(workflow);
        run.send(NUMBER, 40);
        assertEquals(100, run.result());
    }

    @Test
    void aCancelOfAStoppedRunUndoesTasksBehindAHandledTimeout() throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<Void, Integer> workflow = Workflow.durable("late", (w, _) -> {
            try {
                return w.block("ask").timeout(Duration.ofMillis(1)).run(() -> w.signal(NUMBER));
            } catch (WorkflowException timedOut) {
                w.task("book").run(() -> trace.note("book"), _ -> trace.note("undo"));
                return w.signal(NUMBER);
            }
        });
        Trace.awaitStep(start(workflow), "number", State.WAITING);
        restart();
        Workflows.on(mobula).find("late-1").orElseThrow().cancel();
        assertEquals(
                Code.RUN_CANCELLED,
                assertThrows(WorkflowException.class, start(workflow)::result).code());
        assertEquals(List.of("book", "undo"), trace.words());
    }

    @Test
    void theWinnerOfAnEarlyJoinWinsAgainInAReplay() throws Exception {
        Workflow<Void, Integer> workflow = Workflow.define("race", (w, _) -> {
            var slow = w.task("slow").signal(NUMBER);
            var quick = w.task("quick", () -> 1);
            var winner =
                    w.block("first").after(slow).join(Join.ONE_SUCCEEDED).run(() -> w.task("use", () -> quick.get()));
            var last = w.task("last").after(slow).signal(NUMBER);
            return w.task("sum", () -> winner.get() + last.get());
        });
        Run<Integer> before = start(workflow);
        Trace.awaitStep(before, "first/use", State.SUCCEEDED);
        before.send(NUMBER, 0);
        Trace.awaitStep(before, "last", State.WAITING);
        restart();
        start(workflow).send(NUMBER, 10);
        assertEquals(11, start(workflow).result());
    }

    @Test
    void aSecondProgramWatchesARunThatTheFirstExecutes() throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<Void, Long> workflow =
                Workflow.durable("shared", (w, _) -> w.task("hold", () -> trace.hold("hold")) + w.signal(NUMBER));
        start(workflow);
        trace.await("hold");
        try (Mobula second = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            Run<Long> run = Workflows.on(second).startOnce("key", workflow, null);
            run.send(NUMBER, 10);
            trace.note("go");
            assertEquals(11, run.result());
        }
    }

    @Test
    void timersFollowAClockThatJumpsAndOnlyEndedRunsExpire() throws Exception {
        var now = new AtomicReference<>(Instant.parse("2030-01-01T00:00:00Z"));
        var workflows = new Workflows(
                new RunClient(mobula, RunStorage.of(mobula), now::get, WorkflowLoader.INSTANCE), Optional.empty());
        Run<Void> sleeper = workflows.start(
                Workflow.<Void, Void>define("sleep", (w, _) -> w.task("week").sleep(Duration.ofDays(7))), null);
        Run<Integer> waiter = workflows.start(Workflow.<Void, Integer>define("wait", (w, _) -> w.signal(NUMBER)), null);
        Trace.awaitStep(sleeper, "week", State.WAITING);
        now.set(Instant.parse("2030-01-08T00:00:00Z"));
        sleeper.result();
        now.set(Instant.parse("2030-01-10T00:00:00Z"));
        workflows.keep(Duration.ofDays(1), Bytes.gibi(1));
        assertEquals(
                List.of(waiter.id()),
                workflows.list().stream().map(RunStatus::id).toList());
    }
}

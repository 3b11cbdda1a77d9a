package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Outcome;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.run.record.DryStart;
import io.mobula.workflow.StepStatus.State;
import io.mobula.workflow.WorkflowException.Code;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The behaviour of workflows that is the same embedded and on a cluster. */
abstract class WorkflowContract {
    private static final Signal<String> ANSWER = Signal.of("answer", String.class);
    private static final Retry QUICKLY = Retry.times(2).backoff(Duration.ofMillis(1), 1);

    record Params(int base, List<Integer> factors) {}

    @TempDir
    Path folder;

    abstract Mobula mobula();

    private Workflows workflows() {
        return Workflows.on(mobula());
    }

    private <O> Run<O> graph(Workflow.Definition<Void, O> definition) {
        return workflows().start(Workflow.define("graph", definition), null);
    }

    private <O> Run<O> code(Workflow.Durable<Void, O> code) {
        return workflows().start(Workflow.durable("code", code), null);
    }

    private static WorkflowException failure(Run<?> run) {
        return assertThrows(WorkflowException.class, run::result);
    }

    private static Map<String, State> states(Run<?> run) {
        return run.steps().stream().collect(Collectors.toMap(StepStatus::path, StepStatus::state));
    }

    @Test
    void aGraphPassesResultsToTheBodiesThatCaptureThem() {
        Workflow<Params, Integer> sum = Workflow.define("sum", Params.class, (w, in) -> {
            var base = w.task("load", () -> in.get().base());
            var products =
                    w.map("fit", in.map(Params::factors), factor -> w.task("times", () -> base.get() * factor.get()));
            return w.task("add", () -> products.get().stream().mapToInt(n -> n).sum());
        });
        Run<Integer> run = workflows().start(sum, new Params(10, List.of(1, 2)));
        assertEquals(30, run.result());
        assertEquals("sum-1", run.id());
        assertEquals(
                Set.of("load", "fit[0]/times", "fit[1]/times", "add"),
                states(run).keySet());
        assertEquals(sum.graph(), run.graph());
        assertEquals(0, workflows().start(sum, new Params(10, List.of())).result());
    }

    @Test
    void mapsNestZipAndMultiply() {
        Run<List<Object>> run = graph((w, _) -> {
            var numbers = w.value(List.of(1, 2));
            var letters = w.value(List.of("a", "b"));
            var zip = w.map("zip", numbers).zip(letters, (n, l) -> w.task("join", () -> l.get() + n.get()));
            var product = w.map("product", zip).product(letters, (n, l) -> w.task("join", () -> n.get() + l.get()));
            var nested = w.map(
                    "outer", numbers, a -> w.map("inner", numbers, b -> w.task("times", () -> a.get() * b.get())));
            return w.<Object>all(List.of(product, nested));
        });
        assertEquals("[[a1a, a1b, b2a, b2b], [[1, 2], [2, 4]]]", run.result().toString());
    }

    @Test
    void plainCodeZipsAndMultiplies() {
        List<String> letters = List.of("a", "b");
        Run<List<String>> run = code((w, _) -> {
            List<String> zip = w.map("zip", List.of(1, 2)).zip(letters, (n, l) -> w.task("join", () -> l + n));
            return w.map("product", zip).product(letters, (n, l) -> w.task("join", () -> n + l));
        });
        assertEquals(List.of("a1a", "a1b", "b2a", "b2b"), run.result());
        assertEquals(
                "Map zip: zip needs lists of equal length, but got 1 and 2 items",
                failure(code((w, _) -> w.map("zip", List.of(1)).zip(letters, (n, _) -> n)))
                        .getCause()
                        .getMessage());
    }

    @Test
    void aStepCallsAnActorByNameWithTheResultsOfOtherSteps() {
        Trace trace = Trace.in(folder);
        var actor = mobula().actor().name("sum").detached().start(AtomicLong::new);
        try {
            Run<Long> run = graph((w, _) -> {
                var five = w.task("five", () -> 5);
                Task<Integer> inner = () -> five.get();
                var set = w.task(
                        "set", ActorStep.ofAction(AtomicLong.class, "sum", sum -> sum.set(five.get() + inner.call())));
                var add = w.task("add")
                        .after(set)
                        .retry(QUICKLY.on(IOException.class))
                        .run(ActorStep.of(AtomicLong.class, "sum", sum -> sum.addAndGet(trace.failTimes(1, "add"))));
                return w.task("get").after(add).run(ActorStep.of(AtomicLong.class, "sum", AtomicLong::get));
            });
            assertEquals(12, run.result());
            Run<Long> elsewhere = code((w, _) -> w.task("get")
                    .retry(Retry.none())
                    .run(ActorStep.of(AtomicLong.class, "sum", AtomicLong::get).inNamespace("other")));
            String message = failure(elsewhere).getMessage();
            assertTrue(message.contains("There is no actor 'sum' in the namespace 'other'"), message);
        } finally {
            actor.kill();
        }
    }

    @Test
    void aDeletedArtifactIsMadeAgainByTheStepThatTheErrorNames() throws IOException {
        Trace trace = Trace.in(folder);
        ArtifactStore store = ArtifactStore.folder(folder.resolve("artifacts"));
        Workflow.Definition<Void, Params> definition = (w, _) -> {
            var params = w.task("save")
                    .cache(Cache.forTime(Duration.ofDays(1)))
                    .run(() -> store.saveJson("params", new Params(1, List.of(2))));
            return w.task("read").retry(Retry.none()).run(() -> {
                if (trace.note("read") == 2) Files.delete(Path.of(params.get().location()));
                return params.get().load();
            });
        };
        graph(definition).result();
        Run<Params> run = graph(definition);
        var missing = (WorkflowException) failure(run).getCause();
        assertEquals(State.CACHED, states(run).get("save"));
        assertEquals(WorkflowException.Code.ARTIFACT_MISSING, missing.code());
        assertTrue(missing.getMessage().contains("`mobula runs retry " + run + " --from save`"), missing::getMessage);
        run.retryFrom("save");
        assertEquals(new Params(1, List.of(2)), run.result());

        Files.delete(Path.of(run.artifacts().getFirst().location()));
        Run<Params> later = graph(definition);
        later.result();
        assertEquals(State.SUCCEEDED, states(later).get("save"));
    }

    @Test
    void branchesLoopsAndInnerWorkflowsCombine() {
        Workflow<Integer, Integer> twice = Workflow.durable("twice", (w, n) -> w.task("double", () -> 2 * n));
        Run<String> run = graph((w, _) -> {
            var grown = w.loop("grow", w.value(1))
                    .until(n -> n > 5)
                    .repeat(n -> w.task("inner").workflow(twice, n));
            return w.branch(
                    "large",
                    () -> grown.get() > 7,
                    () -> w.task("say", () -> "large " + grown.get()),
                    () -> w.value("small"));
        });
        assertEquals("large 8", run.result());
        assertEquals(State.SUCCEEDED, states(run).get("grow[2]/inner/double"));
    }

    @Test
    void aJoinRuleHandlesAFailureAndAConditionSkips() {
        Trace trace = Trace.in(folder);
        Run<String> run = graph((w, _) -> {
            var broken = w.task("broken").retry(Retry.none()).run(() -> trace.failTimes(1, "broken"));
            var never = w.task("never").when(() -> false).run(() -> 1);
            w.task("after never", () -> never.get());
            return w.task("report")
                    .after(never)
                    .join(Join.ALL_DONE)
                    .run(() -> ((Outcome.Failure<Long>) broken.outcome())
                            .error()
                            .getCause()
                            .getMessage());
        });
        assertEquals("broken is broken", run.result());
        assertEquals(State.SKIPPED, states(run).get("after never"));
    }

    @Test
    void aTaskIsRetriedWithTheSameKeyAndOnlyForTheNamedExceptions() {
        Trace trace = Trace.in(folder);
        Run<Long> run = code((w, _) -> {
            w.task("flaky")
                    .retry(QUICKLY)
                    .run(() -> trace.failTimes(2, StepContext.current().idempotencyKey()));
            return w.task("broken")
                    .retry(QUICKLY.on(ArithmeticException.class))
                    .run(() -> trace.failTimes(1, "broken"));
        });
        WorkflowException failure = failure(run);
        assertEquals(Optional.of("broken"), failure.step());
        assertInstanceOf(IOException.class, failure.getCause());
        assertEquals(
                List.of(3, 1), run.steps().stream().map(StepStatus::attempts).toList());
    }

    @Test
    void aRetryRepeatsOnlyTheFailureThatEndedTheRun() {
        Trace trace = Trace.in(folder);
        Run<List<Long>> run = code((w, _) -> {
            try {
                w.task("handled").retry(Retry.none()).run(() -> trace.failTimes(1, "handled"));
            } catch (WorkflowException expected) {
                w.task("fallback", () -> trace.note("fallback"));
            }
            return w.map(
                    "each",
                    List.of(0, 1),
                    n -> w.task("try").retry(Retry.none()).run(() -> trace.failTimes(n, "item " + n)));
        });
        assertEquals(Optional.of("each[1]/try"), failure(run).step());
        workflows().find(run.id()).orElseThrow().retry();
        assertEquals(List.of(1L, 2L), run.result());
        assertEquals(List.of(1L, 1L), List.of(trace.count("handled"), trace.count("fallback")));
    }

    @Test
    void retryFromRepeatsAStepAndThoseThatDependOnIt() {
        Trace trace = Trace.in(folder);
        Run<String> run = graph((w, _) -> {
            var left = w.task("left", () -> trace.note("left"));
            var right = w.task("right", () -> trace.note("right"));
            return w.task("both", () -> left.get() + " " + right.get());
        });
        assertEquals("1 1", run.result());
        assertEquals(
                Code.STEP_UNKNOWN,
                assertThrows(WorkflowException.class, () -> run.retryFrom("lef"))
                        .code());
        run.retryFrom("left");
        assertEquals("2 1", run.result());
    }

    @Test
    void aFailedBlockIsUndoneBackwardsAndARetryDoesItAgain() {
        Trace trace = Trace.in(folder);
        Run<Long> run = graph((w, _) -> w.block("trip")
                .onFailure(failed ->
                        w.task("alert", () -> trace.note("alert " + failed.get().path())))
                .andFinally(() -> w.task("close", () -> trace.note("close")))
                .run(() -> {
                    var flight = w.task("flight").run(() -> trace.note("flight"), n -> trace.note("no flight " + n));
                    var hotel =
                            w.task("hotel").after(flight).run(() -> trace.note("hotel"), _ -> trace.note("no hotel"));
                    return w.task("pay").after(hotel).retry(Retry.none()).run(() -> trace.failTimes(1, "pay"));
                }));
        assertEquals(Code.STEP_FAILED, failure(run).code());
        run.retry();
        assertEquals(2, run.result());
        assertEquals(
                "flight, hotel, pay, no hotel, no flight 1, alert trip/pay, close, flight, hotel, pay, close",
                String.join(", ", trace.words()));
    }

    @Test
    void anUndoneTaskIsRepeatedWithANewKeyWhenTheWorkflowsOwnCodeHasFailed() {
        Trace trace = Trace.in(folder);
        Run<Long> run = code((w, _) -> w.block("order").run(() -> {
            w.task("charge").run(() -> trace.note(StepContext.current().idempotencyKey()), _ -> trace.note("refund"));
            return trace.failTimes(1, "code");
        }));
        assertEquals(Optional.of("order"), failure(run).step());
        run.retry();
        run.result();
        assertEquals(5, trace.words().size());
        assertNotEquals(trace.words().get(0), trace.words().get(3));
    }

    @Test
    void aSkippedHandlerDoesNotHandleAFailure() {
        Run<Integer> run = graph((w, _) -> {
            var broken = w.task("broken").retry(Retry.none()).run(() -> Integer.parseInt("x"));
            var good = w.task("good", () -> 1);
            w.task("alert").after(broken, good).join(Join.ALL_FAILED).run(() -> 0);
            return good;
        });
        assertEquals(Optional.of("broken"), failure(run).step());
    }

    @Test
    void aBlockWithRetriesRepeatsAllItsSteps() {
        Trace trace = Trace.in(folder);
        code((w, _) -> w.block("both").retry(QUICKLY).run(() -> {
                    w.task("first", () -> trace.note("first"));
                    return w.task("second").retry(Retry.none()).run(() -> trace.failTimes(1, "second"));
                }))
                .result();
        assertEquals(List.of("first", "second", "first", "second"), trace.words());
    }

    @Test
    void aCancelInterruptsAndCleansUpAndAKillDoesNot() throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<String, Long> endless = Workflow.durable(
                "endless",
                (w, name) -> w.block("all")
                        .andFinally(() -> w.task("close", () -> trace.note("close " + name)))
                        .run(() -> w.task("hold", () -> trace.hold(name))));
        Run<Long> killed = workflows().start(endless, "killed");
        trace.await("killed");
        killed.kill();
        assertEquals(Code.RUN_CANCELLED, failure(killed).code());
        Run<Long> cancelled = workflows().start(endless, "cancelled");
        trace.await("cancelled");
        cancelled.cancel();
        assertEquals(Code.RUN_CANCELLED, failure(cancelled).code());
        assertEquals(List.of("killed", "cancelled", "close cancelled"), trace.words());
    }

    @Test
    void timeoutsEndTasksAndDeadlinesEndWaits() {
        Trace trace = Trace.in(folder);
        Duration brief = Duration.ofMillis(20);
        Run<Long> task =
                code((w, _) -> w.task("slow").timeout(brief).retry(Retry.none()).run(() -> trace.hold("slow")));
        Run<Integer> unplaced =
                code((w, _) -> w.task("huge").gpus(64).deadline(brief).run(() -> 1));
        Run<String> signal = graph((w, _) -> w.task("wait").timeout(brief).signal(ANSWER));
        for (Run<?> run : List.<Run<?>>of(task, unplaced, signal))
            assertEquals(Code.STEP_TIMED_OUT, failure(run).code());
        assertEquals(
                Optional.empty(),
                graph((w, _) -> w.task("wait").signal(ANSWER, brief)).result());
    }

    @Test
    void signalsArriveOnceAndInOrderAndThoseOfAnotherTypeDoNot() {
        Run<String> run = code((w, _) -> w.signal(ANSWER) + w.signal(ANSWER));
        run.send(Signal.of("answer", Integer.class), 5);
        run.send(ANSWER, "a", "first");
        run.send(ANSWER, "a", "first");
        run.send(ANSWER, "b");
        assertEquals("ab", run.result());
        run.send(ANSWER, "a", "first");
        assertEquals(
                Code.RUN_IN_OTHER_STATE,
                assertThrows(WorkflowException.class, () -> run.send(ANSWER, "late"))
                        .code());
    }

    @Test
    void aPausedRunStartsNoTask() throws Exception {
        Run<String> run = code((w, _) -> {
            String answer = w.signal(ANSWER);
            return w.task("echo", () -> answer);
        });
        run.pause();
        run.send(ANSWER, "yes");
        Trace.awaitStep(run, "answer", State.SUCCEEDED);
        Trace.until(() -> run.status().state() == RunStatus.State.PAUSED);
        assertEquals(
                Code.RUN_NOT_ENDED,
                assertThrows(WorkflowException.class, () -> run.result(Duration.ofMillis(50)))
                        .code());
        run.resume();
        assertEquals("yes", run.result());
    }

    @Test
    void aMutexHoldsAcrossRunsAndIsFreedByAKill() throws Exception {
        Workflow<Void, String> locked = Workflow.durable(
                "locked", (w, _) -> w.block("b").pool(Pool.mutex("db")).run(() -> w.signal(ANSWER)));
        Run<String> first = workflows().start(locked, null);
        Trace.awaitStep(first, "b/answer", State.WAITING);
        Run<String> second = workflows().start(locked, null);
        second.send(ANSWER, "second");
        Trace.awaitStep(second, "b", State.WAITING);
        first.kill();
        assertEquals("second", second.result());
    }

    @Test
    void aMapMayLoseAShareOfItsItems() {
        Workflow<Double, List<Integer>> divide = Workflow.durable(
                "divide",
                (w, share) -> w.map("each", List.of(1, 0, 2, 3))
                        .concurrency(1)
                        .minSuccess(share)
                        .each(n -> w.task("by").retry(Retry.none()).run(() -> 6 / n)));
        assertEquals(List.of(6, 3, 2), workflows().start(divide, 0.75).result());
        Run<?> strict = workflows().start(divide, 0.8);
        assertInstanceOf(ArithmeticException.class, failure(strict).getCause());
        assertEquals(2, strict.steps().size());
    }

    @Test
    void aCachedTaskRunsOnceForEachInput() {
        Trace trace = Trace.in(folder);
        Workflow<Params, Long> cached = Workflow.define("cached", (w, in) -> {
            var base = in.map(Params::base);
            return w.task("load").cache(Cache.forTime(Duration.ofDays(1))).run(() -> trace.note("load " + base.get()));
        });
        for (Params input : List.of(new Params(1, List.of()), new Params(2, List.of()), new Params(1, List.of(7))))
            workflows().start(cached, input).result();
        assertEquals(List.of("load 1", "load 2"), trace.words());
    }

    @Test
    void largeValuesAndCapturedRefsReachTheSteps() {
        ObjectRef<int[]> numbers = mobula().put(IntStream.range(0, 300_000).toArray());
        Run<Integer> run = graph((w, _) -> {
            var copy = w.task("copy", () -> numbers.get().clone());
            return w.task("last", () -> Mobula.current().submit(() -> 1).get() + copy.get()[299_999]);
        });
        numbers.release();
        assertEquals(300_000, run.result());
    }

    @Test
    void aKeyStartsOneRunUntilThatIsDeleted() {
        Workflow<Integer, Instant> once = Workflow.durable("once", (w, _) -> w.scheduledFor());
        Workflows workflows = workflows().scheduledFor(Instant.EPOCH);
        Set<String> ids = IntStream.range(0, 4)
                .parallel()
                .mapToObj(_ -> workflows.startOnce("key", once, 1).id())
                .collect(Collectors.toSet());
        Run<Instant> run = workflows.startOnce("key", once, 1);
        assertEquals(Set.of(run.id()), ids);
        assertEquals(Instant.EPOCH, run.result());
        assertEquals(
                Code.RUN_KEY_TAKEN,
                assertThrows(WorkflowException.class, () -> workflows.startOnce("key", once, 2))
                        .code());
        run.delete();
        assertNotEquals(run.id(), workflows.startOnce("key", once, 2).id());
    }

    @Test
    void aRunWithALargeResultIsComparedWithItsOwnCode() {
        Workflow<Void, Integer> workflow =
                Workflow.durable("compared", (w, _) -> w.task("large", () -> new byte[100_000]).length);
        Run<Integer> run = Workflows.on(mobula()).start(workflow, null);
        assertEquals(100_000, run.result());
        assertEquals(
                Comparison.Verdict.SAME,
                Workflows.on(mobula()).compare(workflow, run.id()).verdict());
    }

    @Test
    void aDryRunSaysWhichTasksARetryWouldRepeat() {
        Trace trace = Trace.in(folder);
        Workflow<Void, Integer> workflow = Workflow.durable("foreseen", (w, _) -> {
            int rows = w.task("load").cache(Cache.forTime(Duration.ofHours(1))).run(() -> 7);
            return w.task("fit").retry(Retry.none()).run(() -> {
                trace.note("fit");
                if (trace.count("fit") == 1) throw new IOException("no rows");
                return rows;
            });
        });
        Workflows workflows = Workflows.on(mobula());
        Run<Integer> run = workflows.start(workflow, null);
        assertThrows(WorkflowException.class, run::result);

        assertEquals(
                List.of("  load: keep its result", "  fit: run: it has failed"),
                DryStart.of(Optional.empty(), run::retry).subList(1, 3));
        assertEquals(
                List.of("  load: take its result from the cache", "  fit: run: a new run runs every step"),
                DryStart.of(Optional.empty(), () -> workflows.start(workflow, null))
                        .subList(1, 3));
        assertEquals(1, trace.count("fit"));
        run.retry();
        assertEquals(7, run.result());
    }
}

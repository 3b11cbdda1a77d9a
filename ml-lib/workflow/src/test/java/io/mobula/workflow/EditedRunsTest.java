package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.workflow.StepStatus.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Which results a run keeps when it continues with an edit or in another order. Each test names its own workflow. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EditedRunsTest {
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Stands for the order of a set, which each JVM chooses anew. */
    private static final List<String> ORDER = new ArrayList<>();

    private Mobula mobula;
    private Workflows workflows;
    private Trace trace;

    @BeforeAll
    void connect(@TempDir Path home) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
        workflows = Workflows.on(mobula);
    }

    @BeforeEach
    void newTrace(@TempDir Path folder) {
        trace = Trace.in(folder);
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    /** A task that is named after its word. It fails once if the word begins with "flaky". */
    private static long step(Steps w, Trace trace, String word) {
        return w.task(word).retry(Retry.none()).run(() -> trace.failTimes(word.startsWith("flaky") ? 1 : 0, word));
    }

    private static Workflow<Void, Object> steps(String name, Trace trace, String... words) {
        return Workflow.durable(name, (w, _) -> {
            for (String word : words) step(w, trace, word);
            return "done";
        });
    }

    private static void setOrder(String... words) {
        ORDER.clear();
        ORDER.addAll(List.of(words));
    }

    private <O> Run<O> start(Workflow<Void, O> workflow) {
        return workflows.startOnce("key", workflow, null);
    }

    private void runToFailure(Workflow<Void, ?> workflow) {
        assertThrows(WorkflowException.class, () -> start(workflow).result(LIMIT));
    }

    private <O> Run<O> retry(Workflow<Void, O> workflow) {
        Run<O> run = start(workflow);
        run.retry();
        return run;
    }

    private static Run<Integer> awaitSignalStep(Run<Integer> run) throws InterruptedException {
        Trace.awaitStep(run, "go", State.WAITING);
        return run;
    }

    private static int finish(Run<Integer> run) {
        run.send(GO, 1);
        return run.result(LIMIT);
    }

    private void assertVerdict(String beginning, Workflow<Void, ?> workflow, Run<?> run) {
        String verdict = workflows.compare(workflow, run.id()).toString();
        assertTrue(verdict.startsWith(beginning), verdict);
    }

    @Test
    void aRetryRunsATaskThatHasTakenThePlaceOfASleep() {
        Trace effects = trace;
        runToFailure(Workflow.durable("kind", (w, _) -> {
            w.sleep("prepare", Duration.ZERO);
            return step(w, effects, "flaky");
        }));
        assertEquals("done", retry(steps("kind", trace, "prepare", "flaky")).result(LIMIT));
        assertEquals(List.of("flaky", "prepare", "flaky"), trace.words());
    }

    @Test
    void theStepsBehindAnInsertedOneRunAgainButOnlyOnce() {
        runToFailure(steps("inserted", trace, "load", "report", "flaky"));
        Workflow<Void, Object> edited = steps("inserted", trace, "load", "clean", "report", "flaky");
        Run<Object> run = retry(edited);
        assertEquals("done", run.result(LIMIT));
        assertVerdict("same", edited, run);
        assertEquals(List.of("load", "report", "flaky", "clean", "report", "flaky"), trace.words());
    }

    @Test
    void aSecondRetryMayBringAnEditToo() {
        Workflow<Void, Object> original = steps("twice", trace, "report", "flaky-a", "flaky-b");
        runToFailure(original);
        assertThrows(WorkflowException.class, () -> retry(original).result(LIMIT));
        Workflow<Void, Object> edited = steps("twice", trace, "clean", "report", "flaky-b");
        assertEquals("done", retry(edited).result(LIMIT));
        assertEquals(List.of("report", "flaky-a", "flaky-a", "flaky-b", "clean", "report", "flaky-b"), trace.words());
    }

    private static Workflow<Void, Integer> inAnyOrder(Trace trace, int factor) {
        return Workflow.durable("items", (w, _) -> {
            for (String word : List.copyOf(ORDER)) step(w, trace, word);
            return factor * w.signal(GO);
        });
    }

    @Test
    void aLaterEditDoesNotRepeatTheStepsThatAnUneditedRetryHasKept() throws Exception {
        setOrder("ann", "flaky", "bob");
        runToFailure(inAnyOrder(trace, 1));
        setOrder("bob", "ann", "flaky");
        Run<Integer> run = awaitSignalStep(retry(inAnyOrder(trace, 1)));

        workflows.upgrade(inAnyOrder(trace, 2), run.id());

        assertEquals(2, finish(run));
        assertEquals(List.of("ann", "flaky", "bob", "flaky"), trace.words());
        assertVerdict("same", inAnyOrder(trace, 2), run);
    }

    private static Workflow<Void, Integer> withFallback(Task<Integer> body) {
        return Workflow.durable("unhandled", (w, _) -> {
            try {
                return w.task("call").retry(Retry.none()).run(body);
            } catch (WorkflowException failed) {
                return w.task("fallback", () -> 0);
            }
        });
    }

    @Test
    void codeThatNoLongerHandlesAFailureMissesTheStepsOfItsHandler() {
        Task<Integer> failing = () -> Integer.parseInt("one");
        Run<Integer> run = start(withFallback(failing));
        assertEquals(0, run.result(LIMIT));
        assertVerdict(
                "differs at fallback: the code does not reach",
                Workflow.durable(
                        "unhandled",
                        (w, _) -> w.task("call").retry(Retry.none()).run(failing)),
                run);
    }

    private static Workflow<Void, Integer> waitingAfterFailure(Task<Integer> body) {
        return Workflow.durable("handled", (w, _) -> {
            try {
                return w.task("call").retry(Retry.none()).run(body);
            } catch (WorkflowException failed) {
                return w.signal(GO);
            }
        });
    }

    @Test
    void aFailureThatTheRunHasHandledDoesNotCountForOtherCode() throws Exception {
        Run<Integer> run = awaitSignalStep(start(waitingAfterFailure(() -> Integer.parseInt("one"))));
        assertVerdict(
                "differs at call: its code has changed since it failed",
                waitingAfterFailure(() -> Integer.parseInt("1")),
                run);
        assertEquals(1, finish(run));
    }

    private static Workflow<Void, Integer> priced(Trace trace, Task<Integer> price) {
        return Workflow.durable("priced", (w, _) -> {
            int amount = w.task("price", price);
            step(w, trace, "flaky");
            return amount * w.signal(GO);
        });
    }

    @Test
    void aRetryWithoutAnEditDoesNotAcceptALaterOne() throws Exception {
        Workflow<Void, Integer> original = priced(trace, () -> 100);
        runToFailure(original);
        Run<Integer> run = awaitSignalStep(retry(original));
        assertVerdict("differs at price: its code has changed", priced(trace, () -> 90), run);
        assertEquals(100, finish(run));
    }

    private static Workflow<Void, String> pollingTwice(Trace trace, Task<String> poll) {
        return Workflow.durable("polling", (w, _) -> {
            String first = w.task("poll", poll);
            step(w, trace, "flaky");
            return first + " " + w.task("poll", poll);
        });
    }

    @Test
    void resultsFromBeforeAndAfterAnAcceptedEditKeepTheirPlaces() {
        String service = "prices";
        runToFailure(pollingTwice(trace, () -> "old " + service));
        Workflow<Void, String> edited = pollingTwice(trace, () -> "new " + service);
        Run<String> run = retry(edited);
        assertEquals("old prices new prices", run.result(LIMIT));
        assertVerdict("compatible at poll: its code has changed", edited, run);
    }

    private static Workflow<Void, String> totals(Trace trace, int net, int tax) {
        return Workflow.durable("totals", (w, _) -> {
            String both = w.task("net", () -> net) + " " + w.task("tax", () -> tax);
            step(w, trace, "flaky");
            return both;
        });
    }

    @Test
    void keepingOneResultOfOtherValuesDoesNotKeepAnother() {
        runToFailure(totals(trace, 100, 19));
        Run<String> run = start(totals(trace, 200, 38));
        run.retryKeeping("net");
        WorkflowException stop = assertThrows(WorkflowException.class, () -> run.result(LIMIT));
        assertEquals(WorkflowException.Code.STEP_CODE_CHANGED, stop.code());
        assertTrue(stop.getMessage().contains("step tax:"), stop.getMessage());
    }

    @Test
    void aNewTurnOfALoopDoesNotTakeTheTicketOfAnEarlierOne() {
        Trace effects = trace;
        Workflow<Void, String> workflow = Workflow.durable("tickets", (w, _) -> {
            var tickets = new TreeMap<String, Long>();
            for (String name : List.copyOf(ORDER)) {
                w.task("greet").retry(Retry.none()).run(() -> effects.failTimes(name.equals("flaky") ? 1 : 0, name));
                tickets.put(name, step(w, effects, "ticket"));
            }
            return tickets.toString();
        });
        setOrder("ann", "flaky", "bob");
        runToFailure(workflow);
        setOrder("bob", "ann", "flaky");
        assertEquals("{ann=1, bob=2, flaky=3}", retry(workflow).result(LIMIT));
    }

    @Test
    void inUneditedCodeAnotherBodyIsAnotherTask() {
        Trace effects = trace;
        Workflow<Void, String> workflow = Workflow.durable("bodies", (w, _) -> {
            var results = new TreeMap<String, String>();
            for (String name : List.copyOf(ORDER))
                switch (name) {
                    case "ann" -> results.put(name, w.task("job", () -> "A"));
                    case "bob" -> results.put(name, w.task("job", () -> "B"));
                    default -> step(w, effects, name);
                }
            return results.toString();
        });
        setOrder("ann", "flaky", "bob");
        runToFailure(workflow);
        setOrder("bob", "ann", "flaky");
        assertEquals("{ann=A, bob=B}", retry(workflow).result(LIMIT));
    }

    @Test
    void theAnswerAtAMarkOutlastsTheRoundsOfALoop() {
        Trace effects = trace;
        Workflow<Void, List<Boolean>> workflow = Workflow.durable("marked", (w, _) -> {
            boolean first = w.patched("discount");
            step(w, effects, "load");
            step(w, effects, "flaky");
            w.loop("up", 0, n -> n == 1, n -> n + 1);
            return List.of(first, w.patched("discount"));
        });
        runToFailure(workflow);
        assertEquals(List.of(true, true), retry(workflow).result(LIMIT));
    }
}

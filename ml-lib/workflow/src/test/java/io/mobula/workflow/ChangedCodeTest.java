package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.workflow.Comparison.Verdict;
import io.mobula.workflow.StepStatus.State;
import io.mobula.workflow.WorkflowException.Code;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs that continue with edited code, or with code that does not do the same each time. */
class ChangedCodeTest {
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    /** Stands for the order of a set, which each JVM chooses anew. */
    private static final List<String> ORDER = new ArrayList<>();

    @TempDir
    private Path folder;

    private Trace trace;
    private Mobula mobula;

    @BeforeEach
    void connect() {
        trace = Trace.in(folder);
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private static Workflow<Void, Object> job(Workflow.Durable<Void, Object> code) {
        return Workflow.durable("job", code);
    }

    private static String send(Steps w, Trace trace, String name, String to) {
        return w.task(name).retry(Retry.none()).run(() -> {
            trace.failTimes(to.equals("flaky") ? 1 : 0, to);
            if (to.equals("slow")) trace.await("go");
            return "to " + to;
        });
    }

    private static Workflow<Void, Object> mails(Trace trace, String... addresses) {
        return job((w, _) -> {
            var sent = new ArrayList<String>();
            for (String to : addresses) sent.add(send(w, trace, "mail", to));
            w.signal(GO);
            return sent;
        });
    }

    private static Workflow<Void, Object> mailsInAnyOrder(Trace trace) {
        return job((w, _) -> {
            var sent = new TreeMap<String, String>();
            for (String to : List.copyOf(ORDER)) {
                sent.put(to, send(w, trace, "mail", to));
                long number = w.random();
                w.task("log", () -> to + number);
            }
            return sent.toString();
        });
    }

    private static void setOrder(String... names) {
        ORDER.clear();
        ORDER.addAll(List.of(names));
    }

    private <O> Run<O> start(Workflow<Void, O> workflow) {
        return Workflows.on(mobula).startOnce("key", workflow, null);
    }

    private void restart() {
        close();
        connect();
    }

    private void leaveWaiting(Workflow<Void, ?> workflow, String step) throws InterruptedException {
        Trace.awaitStep(start(workflow), step, State.WAITING);
        restart();
    }

    /** Asserts that a comparison and the continued run find the same difference, and that nothing runs. */
    private <O> Run<O> assertStops(Workflow<Void, O> workflow, String step, String reason) {
        List<String> effects = trace.words();
        Comparison comparison = Workflows.on(mobula).compare(workflow, "job-1");
        assertTrue(comparison.toString().startsWith("differs at " + step + ": " + reason), comparison.toString());
        Run<O> run = start(workflow);
        assertStopped(run, step, reason);
        assertEquals(effects, trace.words());
        return run;
    }

    private static void assertStopped(Run<?> run, String step, String reason) {
        WorkflowException stop = assertThrows(WorkflowException.class, () -> run.result(Duration.ofMinutes(1)));
        assertEquals(Code.STEP_CODE_CHANGED, stop.code(), stop.getMessage());
        assertTrue(stop.getMessage().contains("step " + step + ": " + reason), stop.getMessage());
    }

    private static <O> O finish(Run<O> run) {
        run.send(GO, 1);
        return run.result(Duration.ofMinutes(1));
    }

    @Test
    void aShiftedLoopStopsAndItsRetryGivesEachAddressOneMail() throws Exception {
        leaveWaiting(mails(trace, "boss", "team"), "go");
        Run<Object> run =
                assertStops(mails(trace, "legal", "boss", "team"), "mail", "the captured value 'to' has changed");
        run.retry();
        assertEquals(List.of("to legal", "to boss", "to team"), finish(run));
        assertEquals(List.of("boss", "team", "legal"), trace.words());
    }

    @Test
    void aResultOfOtherValuesIsKeptOnlyOnRequest() throws Exception {
        leaveWaiting(mails(trace, "boss", "team"), "go");
        Run<Object> run = assertStops(mails(trace, "boss", "legal"), "mail#2", "the captured value");
        run.retry();
        assertStopped(run, "mail#2", "the captured value");
        assertEquals(
                Code.STEP_UNKNOWN,
                assertThrows(WorkflowException.class, () -> run.retryKeeping("mial"))
                        .code());
        run.retryKeeping("mail#2");
        assertEquals(List.of("to boss", "to team"), finish(run));
        run.retryFrom("mail#2");
        assertEquals(List.of("to boss", "to legal"), finish(run));
        assertEquals(List.of("boss", "team", "legal"), trace.words());
    }

    @Test
    void anInsertedStepDoesNotRun() throws Exception {
        Trace effects = trace;
        leaveWaiting(job((w, _) -> send(w, effects, "charge", "100") + w.signal(GO)), "go");
        assertStops(
                job((w, _) -> send(w, effects, "charge", send(w, effects, "discount", "10")) + w.signal(GO)),
                "charge",
                "the code does not reach this recorded step; it reaches the new step discount");
    }

    @Test
    void aRemovedStepStopsTheRunBeforeItsSignalCounts() throws Exception {
        leaveWaiting(mails(trace, "boss", "team"), "go");
        Workflows.on(mobula).find("job-1").orElseThrow().send(GO, 1);
        assertStops(mails(trace, "boss"), "mail#2", "the code does not reach");
    }

    @Test
    void aValueThatDiffersInEachExecutionStopsTheRun() throws Exception {
        Trace effects = trace;
        var workflow = job((w, _) -> send(w, effects, "pay", UUID.randomUUID().toString()) + w.signal(GO));
        leaveWaiting(workflow, "go");
        assertStops(workflow, "pay", "the captured value 'to' has changed");
    }

    @Test
    void aTaskMayCaptureTheTextOfAStackTrace() throws Exception {
        Trace effects = trace;
        var workflow = job((w, _) -> {
            var text = new StringWriter();
            try {
                send(w, effects, "mail", "flaky");
            } catch (WorkflowException failed) {
                failed.printStackTrace(new PrintWriter(text));
            }
            String report = text.toString();
            return w.task("report", () -> report.contains("Caused by")) + " " + w.signal(GO);
        });
        leaveWaiting(workflow, "go");
        assertEquals("true 1", finish(start(workflow)));
    }

    @Test
    void aRefThatIsLoadedAnewIsNoDifference() throws Exception {
        var workflow = job((w, _) -> {
            ObjectRef<String> made =
                    w.task("make", () -> List.of(Mobula.current().put("text"))).getFirst();
            List<ObjectRef<String>> refs = List.of(made);
            return w.task("read", () -> refs.getFirst().get()) + w.signal(GO);
        });
        leaveWaiting(workflow, "go");
        assertEquals("text1", finish(start(workflow)));
    }

    private static Workflow<Void, Integer> graph(Trace trace, int factor, boolean hasNewStep) {
        return Workflow.define("job", (w, _) -> {
            if (hasNewStep) w.task("new", () -> trace.note("new"));
            var scaled = w.task("price", () -> 100).map(price -> price * factor);
            return w.task("go").after(w.task("charge", () -> scaled.get())).signal(GO);
        });
    }

    @Test
    void aChangedDependencyInOneBranchKeepsAllBranchesFromStarting() throws Exception {
        leaveWaiting(graph(trace, 1, false), "go");
        assertEquals(
                Verdict.SAME,
                Workflows.on(mobula).compare(graph(trace, 1, true), "job-1").verdict());
        assertStops(graph(trace, 2, true), "charge", "the dependency 'scaled' has changed");
    }

    private static Workflow<Void, Integer> command(String word) {
        return Workflow.define(
                "job",
                (w, _) -> w.task("go")
                        .after(w.task("say", Command.of("echo", word)))
                        .signal(GO));
    }

    @Test
    void aRetryAcceptsTheChangedCodeThatItFindsAndNoLaterChange() throws Exception {
        leaveWaiting(command("a"), "go");
        Run<Integer> run = assertStops(command("b"), "say", "its code, files, settings or variables have changed");
        run.retry();
        Trace.awaitStep(run, "go", State.WAITING);
        restart();
        assertEquals(
                Verdict.COMPATIBLE,
                Workflows.on(mobula).compare(command("b"), "job-1").verdict());
        assertStops(command("c"), "say", "its code, files, settings or variables have changed");
    }

    @Test
    void aFailedStepRunsAgainWithOtherValues() {
        Run<Object> run = start(mails(trace, "boss", "flaky"));
        assertThrows(WorkflowException.class, run::result);
        Run<Object> fixed = start(mails(trace, "boss", "team"));
        fixed.retry();
        assertEquals(List.of("to boss", "to team"), finish(fixed));
        assertEquals(
                List.of("mail", "mail#2", "go"),
                fixed.steps().stream().map(StepStatus::path).toList());
    }

    private static Workflow<Void, Object> loop(int first, int stride) {
        return job((w, _) -> w.loop("up", first, n -> n >= 4, n -> w.task("add", () -> n + stride)) + w.signal(GO));
    }

    @Test
    void theFinishedRoundsOfALoopAreChecked() throws Exception {
        leaveWaiting(loop(0, 2), "go");
        assertTrue(Workflows.on(mobula)
                .compare(loop(1, 2), "job-1")
                .toString()
                .startsWith("differs at up: its first value"));
        assertStops(loop(0, 3), "up[0]/add", "the captured value 'stride'");
    }

    @Test
    void blocksAndMapsWithoutStepsKeepTheirPlaces() throws Exception {
        Trace effects = trace;
        var workflow = job((w, _) -> {
            for (List<String> group : List.of(List.<String>of(), List.of("a"), List.<String>of(), List.of("b")))
                w.block("group").run(() -> group.forEach(to -> send(w, effects, "mail", to)));
            return w.signal(GO);
        });
        leaveWaiting(workflow, "go");
        assertEquals(1, finish(start(workflow)));
        assertEquals(List.of("a", "b"), trace.words());
    }

    @Test
    void aLoopInAnotherOrderContinuesFromItsMiddle() throws Exception {
        setOrder("ann", "slow", "bob", "cy");
        start(mailsInAnyOrder(trace));
        trace.await("slow");
        restart();
        setOrder("bob", "slow", "cy", "ann");
        start(mailsInAnyOrder(trace));
        Trace.until(() -> trace.count("slow") == 2);
        restart();
        setOrder("cy", "ann", "slow", "bob");
        trace.note("go");
        assertEquals(
                "{ann=to ann, bob=to bob, cy=to cy, slow=to slow}",
                start(mailsInAnyOrder(trace)).result());
        for (String name : List.of("ann", "bob", "cy")) assertEquals(1, trace.count(name), name);
    }

    @Test
    void codeThatReadsEachResultContinuesInAnotherOrder() throws Exception {
        Trace effects = trace;
        var workflow = job((w, _) -> {
            int letters = 0;
            for (String to : List.copyOf(ORDER))
                letters +=
                        send(w, effects, "mail", to).substring("to ".length()).length();
            return letters;
        });
        setOrder("ann", "slow", "bob");
        start(workflow);
        trace.await("slow");
        restart();
        setOrder("bob", "slow", "ann");
        trace.note("go");
        assertEquals(10, start(workflow).result());
        assertEquals(1, trace.count("ann"));
    }

    @Test
    void aRetryOfALoopInAnotherOrderRepeatsOnlyTheFailedStep() {
        setOrder("ann", "bob", "flaky", "cy");
        assertThrows(WorkflowException.class, start(mailsInAnyOrder(trace))::result);
        setOrder("flaky", "cy", "bob", "ann");
        Run<Object> run = start(mailsInAnyOrder(trace));
        run.retry();
        assertEquals("{ann=to ann, bob=to bob, cy=to cy, flaky=to flaky}", run.result());
        assertEquals(List.of("ann", "bob", "flaky", "flaky", "cy"), trace.words());
    }

    /** @param version stands for an edit outside the steps */
    private static Workflow<Void, Object> checkThenMail(Trace trace, int version) {
        return job((w, _) -> {
            var sent = new TreeMap<String, String>();
            for (String to : List.copyOf(ORDER)) w.task("call", () -> "checked " + to);
            for (String to : List.copyOf(ORDER)) sent.put(to, send(w, trace, "call", to));
            return sent.toString() + version;
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRetryInAnotherOrderTellsTwoBodiesOfOneNameApart(int version) {
        setOrder("flaky", "bob", "cy");
        assertThrows(WorkflowException.class, start(checkThenMail(trace, 1))::result);
        restart();
        setOrder("bob", "cy", "flaky");
        Run<Object> run = start(checkThenMail(trace, version));
        run.retry();
        assertEquals("{bob=to bob, cy=to cy, flaky=to flaky}" + version, run.result());
        assertEquals(List.of("flaky", "bob", "cy", "flaky"), trace.words());
    }

    @Test
    void twoLoopsWithOneNameContinueInAnotherOrder() throws Exception {
        setOrder("ann", "slow", "bob");
        start(checkThenMail(trace, 1));
        trace.await("slow");
        restart();
        setOrder("slow", "bob", "ann");
        trace.note("go");
        assertEquals(
                "{ann=to ann, bob=to bob, slow=to slow}1",
                start(checkThenMail(trace, 1)).result());
        assertEquals(1, trace.count("ann"));
    }

    @Test
    void aLoopOverBodiesContinuesInAnotherOrder() throws Exception {
        var workflow = job((w, _) -> {
            Map<String, Task<String>> bodies = Map.of("ann", () -> "A", "bob", () -> "B", "cy", () -> "C");
            var results = new TreeMap<String, String>();
            for (String name : List.copyOf(ORDER))
                results.put(name, w.task("job", Objects.requireNonNull(bodies.get(name))));
            return results.toString() + w.signal(GO);
        });
        setOrder("ann", "bob", "cy");
        leaveWaiting(workflow, "go");
        setOrder("cy", "bob", "ann");
        assertEquals("{ann=A, bob=B, cy=C}1", finish(start(workflow)));
    }

    @Test
    void aRetryInAnotherOrderKeepsTheStepsThatAreNamedAfterTheirItems() throws Exception {
        Trace effects = trace;
        var workflow = job((w, _) -> {
            for (String to : List.copyOf(ORDER)) send(w, effects, "mail-" + to, to);
            return w.signal(GO);
        });
        setOrder("ann", "bob", "flaky", "cy");
        assertThrows(WorkflowException.class, start(workflow)::result);
        setOrder("bob", "flaky", "cy", "ann");
        start(workflow).retry();
        leaveWaiting(workflow, "go");
        setOrder("cy", "ann", "flaky", "bob");
        assertEquals(1, finish(start(workflow)));
        assertEquals(List.of("ann", "bob", "flaky", "flaky", "cy"), trace.words());
    }

    @Test
    void anAnswerNeverGoesToAnotherTurnOfALoop() throws Exception {
        Trace effects = trace;
        var workflow = job((w, _) -> {
            var answers = new TreeMap<String, Integer>();
            for (String to : List.copyOf(ORDER)) {
                send(w, effects, "ask", to);
                answers.put(to, w.signal(GO));
            }
            return answers.toString();
        });
        setOrder("ann", "bob");
        start(workflow).send(GO, 7);
        leaveWaiting(workflow, "go#2");
        setOrder("bob", "ann");
        assertStops(workflow, "ask", "the code does not reach");
    }

    @Test
    void theItemsOfAMapMayComeInAnotherOrder() throws Exception {
        Trace effects = trace;
        var workflow = job(
                (w, _) -> w.map("each", List.copyOf(ORDER)).concurrency(1).each(to -> send(w, effects, "mail", to)));
        setOrder("ann", "slow", "bob");
        start(workflow);
        trace.await("slow");
        restart();
        setOrder("bob", "ann", "slow");
        trace.note("go");
        assertEquals(List.of("to bob", "to ann", "to slow"), start(workflow).result());
        assertEquals(1, trace.count("ann"));
    }

    private static Workflow<Void, Object> marked(Trace trace) {
        return job((w, _) -> {
            w.signal(GO);
            String amount = w.patched("discount") ? send(w, trace, "discount", "90") : "100";
            return send(w, trace, "charge", amount) + " " + w.signal(GO) + " " + w.patched("discount");
        });
    }

    @Test
    void aMarkSendsOnlyTheRunsThatHavePassedItDownTheOldBranch() throws Exception {
        Trace effects = trace;
        var old = job((w, _) -> {
            w.signal(GO);
            return send(w, effects, "charge", "100") + w.signal(GO);
        });
        Trace.awaitStep(Workflows.on(mobula).startOnce("early", old, null), "go", State.WAITING);
        start(old).send(GO, 1);
        leaveWaiting(old, "go#2");
        Run<Object> early = Workflows.on(mobula).startOnce("early", marked(trace), null);
        early.send(GO, 1);
        Trace.awaitStep(early, "go#2", State.WAITING);
        start(marked(trace));
        restart();
        assertEquals("to 100 1 false", finish(start(marked(trace))));
        assertEquals("to to 90 1 true", finish(Workflows.on(mobula).startOnce("early", marked(trace), null)));
        assertEquals(List.of("100", "90", "to 90"), trace.words());
    }
}

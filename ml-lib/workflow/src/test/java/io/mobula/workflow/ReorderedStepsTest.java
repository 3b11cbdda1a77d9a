package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.StepStatus.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a continued run lets new steps come before its recorded ones. */
class ReorderedStepsTest {
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final AtomicInteger EXECUTIONS = new AtomicInteger();

    /** Stands for the order of a set, which each JVM chooses anew. */
    private static final List<String> ORDER = new ArrayList<>();

    @TempDir
    private Path folder;

    private Mobula mobula;
    private Trace trace;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        trace = Trace.in(folder);
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private static void setOrder(String... words) {
        ORDER.clear();
        ORDER.addAll(List.of(words));
    }

    private <O> Run<O> start(Workflow<Void, O> workflow) {
        return Workflows.on(mobula).startOnce("key", workflow, null);
    }

    /** Runs the workflow until this step waits, and then replaces the program by a new one. */
    private void leaveWaiting(Workflow<Void, ?> workflow, String step) throws InterruptedException {
        Trace.awaitStep(start(workflow), step, State.WAITING);
        close();
        connect();
    }

    private <O> O finish(Workflow<Void, O> workflow) {
        Run<O> run = start(workflow);
        run.send(GO, 1);
        return run.result(LIMIT);
    }

    private static void mail(Steps w, Trace trace, String to) {
        var _ = w.task("mail", () -> trace.note(to));
    }

    /** @param factor stands for an edit outside the steps */
    private static Workflow<Void, Integer> mails(Trace trace, int factor) {
        return Workflow.durable("mails", (w, _) -> {
            EXECUTIONS.incrementAndGet();
            for (String to : List.copyOf(ORDER)) mail(w, trace, to);
            return factor * w.signal(GO);
        });
    }

    @Test
    void withoutARetryOnlyUneditedCodeMayPutANewStepFirst() throws Exception {
        setOrder("ann");
        leaveWaiting(mails(trace, 1), "go");
        setOrder("bob", "ann");

        String edited = Workflows.on(mobula).compare(mails(trace, 2), "mails-1").toString();

        assertTrue(edited.startsWith("differs at mail:"), edited);
        assertEquals(1, finish(mails(trace, 1)));
        assertEquals(List.of("ann", "bob"), trace.words());
    }

    @Test
    void aDifferenceThatNoMadeUpResultHasCausedNeedsNoSecondReplay() throws Exception {
        setOrder("ann");
        leaveWaiting(mails(trace, 1), "go");
        setOrder("bob");
        EXECUTIONS.set(0);

        String edited = Workflows.on(mobula).compare(mails(trace, 2), "mails-1").toString();

        assertTrue(edited.startsWith("differs at mail:"), edited);
        assertEquals(1, EXECUTIONS.get());
    }

    @Test
    void aRunThatHasStoppedInItsFirstStepKnowsItsCode() throws Exception {
        setOrder();
        leaveWaiting(mails(trace, 1), "go");
        setOrder("ann");

        assertEquals(1, finish(mails(trace, 1)));
        assertEquals(List.of("ann"), trace.words());
    }

    @Test
    void aBlockThatLeavesOutItsRecordedStepsEndsTheRunBeforeTheNextEffect() throws Exception {
        Trace effects = trace;
        Workflow<Void, Long> workflow = Workflow.durable("order", (w, _) -> {
            var _ = w.block("prepare").run(() -> {
                // The replay makes up false as the result of this task, and so reaches the recorded steps.
                if (ORDER.contains("check") && w.task("check", () -> true)) return 0;
                mail(w, effects, "ann");
                return w.signal(GO);
            });
            return w.task("ship", () -> effects.note("ship"));
        });
        setOrder();
        leaveWaiting(workflow, "prepare/go");
        setOrder("check");

        WorkflowException stop =
                assertThrows(WorkflowException.class, () -> start(workflow).result(LIMIT));

        assertEquals(WorkflowException.Code.STEP_CODE_CHANGED, stop.code());
        assertTrue(stop.getMessage().contains("step prepare/mail: the code does not reach"), stop.getMessage());
        assertEquals(List.of("ann"), trace.words());
    }

    @Test
    void aBlockMayEndWhileARecordedStepOutsideItIsStillToCome() throws Exception {
        Trace effects = trace;
        Workflow<Void, Integer> workflow = Workflow.durable("outer", (w, _) -> {
            if (ORDER.contains("bob")) mail(w, effects, "bob");
            w.block("team").run(() -> {
                for (String member : List.copyOf(ORDER)) mail(w, effects, "team " + member);
            });
            mail(w, effects, "ann");
            return w.signal(GO);
        });
        setOrder("ann");
        leaveWaiting(workflow, "go");
        setOrder("bob", "ann");

        assertEquals(1, finish(workflow));
        assertEquals(List.of("team ann", "ann", "bob", "team bob"), trace.words());
    }
}

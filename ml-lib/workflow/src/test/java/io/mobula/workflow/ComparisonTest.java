package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    @TempDir
    private Path folder;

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

    private static Workflow<Void, Object> job(Workflow.Durable<Void, Object> code) {
        return Workflow.durable("job", code);
    }

    private static int one(Steps w, String name) {
        return w.task(name, () -> 1);
    }

    private void assertVerdict(String beginning, Workflow<?, ?> workflow) {
        String verdict = workflows.compare(workflow, "job-1").toString();
        assertTrue(verdict.startsWith(beginning), verdict);
    }

    @Test
    void eachKindOfChangeIsNamedAndNothingRuns() {
        Trace trace = Trace.in(folder);
        Run<?> run = workflows.start(job((w, _) -> one(w, "a") + one(w, "b")), null);
        run.result();
        List<StepStatus> steps = run.steps();
        assertVerdict("same", job((w, _) -> one(w, "b") + one(w, "a")));
        assertVerdict(
                "compatible at b: its code has changed",
                job((w, _) -> one(w, "a") + w.task("b", () -> trace.failTimes(0, "b") > 0 ? 1 : 0)));
        assertVerdict(
                "compatible at c: the step is new",
                job((w, _) -> one(w, "a") + one(w, "b") + w.task("c", () -> trace.failTimes(0, "c"))));
        assertVerdict(
                "differs at b: the code does not reach this recorded step; it reaches the new step c",
                job((w, _) -> one(w, "a") + one(w, "c")));
        assertVerdict("differs at b", job((w, _) -> one(w, "a")));
        assertVerdict("differs at a: kind task -> signal", job((w, _) -> w.signal(Signal.of("a", Integer.class))));
        assertVerdict("differs: the code returns another", job((w, _) -> one(w, "a") - one(w, "b")));
        assertVerdict(
                "differs: the code now fails",
                job((w, _) -> w.task("a", () -> "text").length()));
        assertEquals(List.of(), trace.words());
        assertEquals(steps, run.steps());
        assertThrows(WorkflowException.class, () -> workflows.compare(job((_, _) -> 1), "job-2"));
        assertThrows(WorkflowException.class, () -> workflows.compare(Workflow.durable("other", (_, _) -> 1), "job-1"));
    }

    @Test
    void unchangedCodeIsTheSameInEveryStateOfItsRun() throws Exception {
        Workflow<Void, Integer> graph = Workflow.define("job", (w, _) -> {
            w.task("long", () -> Thread.sleep(Duration.ofDays(1)));
            return w.signal(GO);
        });
        Run<?> run = workflows.start(graph, null);
        Trace.until(() -> run.steps().size() == 2);
        assertVerdict("same", graph);
        run.pause();
        assertVerdict("same", graph);
        run.cancel();
        assertThrows(WorkflowException.class, run::result);
        assertVerdict("same", graph);
        run.retry();
        Trace.until(() -> run.steps().size() == 2);
        run.kill();
        assertThrows(WorkflowException.class, run::result);
        assertVerdict("same", graph);
        assertVerdict("differs at long", Workflow.define("job", (w, _) -> w.signal(GO)));
    }

    @Test
    void stepsThatARetryHasLeftBehindAreNotMissed() {
        Trace trace = Trace.in(folder);
        var workflow = job((w, _) -> w.block("b")
                .onFailure(_ -> one(w, "alarm"))
                .run(() -> w.task("call").retry(Retry.none()).run(() -> trace.failTimes(1, "call"))));
        Run<?> run = workflows.start(workflow, null);
        assertThrows(WorkflowException.class, run::result);
        assertVerdict("same", workflow);
        run.retry();
        run.result();
        assertVerdict("same", workflow);
    }

    @Test
    void aRenamedLoopDiffers() {
        var workflow = job((w, _) -> w.loop("old", 0, n -> n == 2, n -> n + one(w, "a")));
        workflows.start(workflow, null).result();
        assertVerdict("same", workflow);
        assertVerdict("differs at old", job((w, _) -> w.loop("new", 0, n -> n == 2, n -> n + one(w, "a"))));
    }

    @Test
    void damagedFilesAndMissingValuesGiveNoVerdict(@TempDir Path elsewhere) throws IOException {
        var workflow = job((w, _) -> w.task("large", () -> new byte[100_000]).length);
        Run<?> run = workflows.start(workflow, null);
        run.result();
        Path file = folder.resolve("job.run");
        run.export(file);
        assertThrows(UncheckedIOException.class, () -> run.export(file));
        assertEquals(Comparison.Verdict.SAME, workflows.compare(workflow, file).verdict());
        try (Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(elsewhere))) {
            Workflows without = Workflows.on(other);
            assertTrue(assertThrows(IllegalStateException.class, () -> without.compare(workflow, file))
                    .getMessage()
                    .contains("16 KiB"));
        }
        byte[] bytes = Files.readAllBytes(file);
        for (int length : new int[] {0, 50, bytes.length / 2}) {
            Files.write(file, Arrays.copyOf(bytes, length));
            assertThrows(UncheckedIOException.class, () -> workflows.compare(workflow, file));
        }
    }
}

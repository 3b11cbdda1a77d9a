package io.mobula.python.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.python.Python;
import io.mobula.python.SessionFixture;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PythonFlowTest extends SessionFixture {
    private static final Signal<String> GO = Signal.of("go", String.class);

    private Workflows workflows;

    @TempDir
    private Path folder;

    @BeforeAll
    void openWorkflows() {
        workflows = Workflows.on(mobula);
    }

    @Test
    void runsTasksMapsAndWaitsAndCatchesAFailedStep() throws IOException {
        Object result = workflows
                .start(load("everything"), Map.of("folder", folder.toString(), "numbers", List.of(3, 1, 3)))
                .result();

        assertEquals(
                Arrays.asList(List.of("STEP_FAILED", "fail", true), List.of(6L, 2L, 6L), true, null, true, true),
                result);
        assertEquals(List.of("attempt", "attempt"), awaitNotes(2));
    }

    @Test
    void repeatsOnlyTheStepInWhichItsProgramEnded() throws IOException {
        var options = ConnectOptions.embedded().withDirectory(folder.resolve("home"));
        Path hold = Files.createFile(folder.resolve("hold"));
        try (Mobula first = Mobula.connect(options)) {
            Workflows.on(first).startOnce("key", load("five"), input());
            assertEquals(List.of("1", "2", "3"), awaitNotes(3));
        }
        Files.delete(hold);

        try (Mobula second = Mobula.connect(options)) {
            assertEquals(
                    15L,
                    Workflows.on(second).startOnce("key", load("five"), input()).result());
        }
        assertEquals(List.of("1", "2", "3", "3", "4", "5"), awaitNotes(6));
    }

    @Test
    void endsItsWorkerInALongWaitAndNoticesChangedCodeAndArguments() throws Exception {
        Run<Object> run = workflows.start(load("waits"), input());
        var worker = ProcessHandle.of(Long.parseLong(awaitNotes(1).getFirst()));
        if (worker.isPresent()) worker.get().onExit().get();

        assertContains(
                "same", compare(run, "number * by * FACTOR", "(number * by * FACTOR)  # a remark\n\n\nUNUSED = 1"));
        assertContains("differs at first", compare(run, "FACTOR = 1", "FACTOR = 2"));
        assertContains("an argument has changed", compare(run, "scale, 21", "scale, 22"));
        run.send(GO, "yes");
        assertEquals(List.of(42L, "yes"), run.result());
    }

    @Test
    void aCancelEndsARunThatWaits() throws IOException {
        Run<Object> run = workflows.start(load("waits"), input());
        assertEquals(1, awaitNotes(1).size());
        run.cancel();

        assertEquals(
                WorkflowException.Code.RUN_CANCELLED,
                assertThrows(WorkflowException.class, run::result).code());
    }

    @Test
    void outlivesItsWorkerUnlessItDoesSomethingElseInTheReplay() throws IOException {
        assertEquals(1L, workflows.start(load("dies_once"), input()).result());
        assertEquals(List.of("1"), awaitNotes(1));

        assertContains(
                "asks for the task 'draw' with other arguments",
                failure("draws", Map.of()).getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            None                 | it returns, where it had asked for the sleep 'first'
            w.sleep('other', 0)  | it asks for the sleep 'other', where
            w.signal('first', 0) | it asks for the signal 'first', where
            """)
    void aReplayThatTakesAnotherStepOrNoneFails(String replay, String difference) throws IOException {
        assertContains(
                difference,
                failure("strays", Map.of("folder", folder.toString(), "replay", replay))
                        .getMessage());
    }

    @Test
    void aFunctionThatKillsEveryWorkerFailsItsRun() throws IOException {
        assertContains("signal 9", failure("always_dies", Map.of()).getMessage());
    }

    @Test
    void aNewRunIsPatchedAndAStepThatTimesOutHasNoPythonTypes() throws IOException {
        assertEquals(
                List.of(true, "STEP_TIMED_OUT", List.of()),
                workflows.start(load("times_out"), Map.of()).result());
    }

    @Test
    void aRetryWithFixedCodeRepeatsTheFailedStep() throws IOException {
        Run<Object> run = workflows.start(load("uncaught"), input());
        WorkflowException failure = assertThrows(WorkflowException.class, run::result);
        assertEquals("fail", failure.step().orElseThrow());
        assertContains("KeyError: 'age'", failure.getMessage());

        Run<Object> fixed =
                workflows.find(load("uncaught", "{}[\"age\"]", "1"), run.id()).orElseThrow();
        fixed.retry();
        assertEquals(null, fixed.result());
    }

    @Test
    void refusesAPlainFunctionWithTheRemedy() throws IOException {
        assertContains("Put @mobula.workflow", failure("scale", Map.of()).getMessage());
    }

    private String compare(Run<Object> run, String text, String replacement) throws IOException {
        return workflows.compare(load("waits", text, replacement), run.id()).toString();
    }

    private WorkflowException failure(String name, Map<String, Object> input) throws IOException {
        return assertThrows(WorkflowException.class, workflows.start(load(name), input)::result);
    }

    private Map<String, Object> input() {
        return Map.of("folder", folder.toString());
    }

    private Workflow<Map<String, Object>, Object> load(String name) throws IOException {
        return load(name, "", "");
    }

    private Workflow<Map<String, Object>, Object> load(String name, String text, String replacement)
            throws IOException {
        Path project = Files.createDirectories(folder.resolve("project"));
        try (var in = PythonFlowTest.class.getResourceAsStream("/flow/flows.py")) {
            Files.writeString(
                    project.resolve("flows.py"),
                    new String(in.readAllBytes(), StandardCharsets.UTF_8).replace(text, replacement));
        }
        return Python.project(project, "python3").workflow("flows:" + name);
    }

    private List<String> awaitNotes(int count) throws IOException {
        Path notes = folder.resolve("notes");
        while (!Files.exists(notes) || Files.readAllLines(notes).size() < count) {
            assertTrue(!Thread.currentThread().isInterrupted());
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
        return Files.readAllLines(notes);
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }
}

package io.mobula.python.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import io.mobula.workflow.Run;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class StepFeaturesTest {
    private static final PythonProject PROJECT = Python.project(Path.of("src/test/resources/flow"), "python3");

    private static Mobula mobula;

    @TempDir
    private Path folder;

    @BeforeAll
    static void connect(@TempDir Path home) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
        mobula.secrets().set("shop", "open-sesame");
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    @Test
    void startedStepsRunBesideTheFunctionAndOutliveItsWorker() {
        assertEquals(List.of("c", List.of("b"), "a", "a"), start("together").result());
    }

    @Test
    void startedStepsContinueInTheNextProgram(@TempDir Path home) throws Exception {
        var options = ConnectOptions.embedded().withDirectory(home);
        try (Mobula first = Mobula.connect(options)) {
            Workflows.on(first).startOnce("key", PROJECT.workflow("features:held"), input());
            awaitFile("ready");
        }
        Files.createFile(folder.resolve("go"));
        try (Mobula second = Mobula.connect(options)) {
            Run<Object> run = Workflows.on(second).startOnce("key", PROJECT.workflow("features:held"), input());
            assertEquals(List.of(28L, "slow"), run.result());
        }
        assertEquals("0 1 2 3 4 5 6 7", takeNotes());
    }

    @Test
    void aCancelEndsStartedSteps() throws Exception {
        Run<Object> run = start("held");
        awaitFile("slow");
        awaitFile("ready"); // no step may write into the folder while JUnit deletes it
        run.cancel();
        assertEquals(WorkflowException.Code.RUN_CANCELLED, failure(run).code());
    }

    @Test
    void aRetryRepeatsAllFailedStartedStepsAndOnlyTheStepsThatWaitedForThem() throws IOException {
        List<Path> faults = List.of(folder.resolve("break-a"), folder.resolve("break-b"));
        for (Path fault : faults) Files.createFile(fault);
        Run<Object> run = start("branches");
        assertEquals("a", failure(run).step().orElseThrow());
        assertEquals("a b beside c", takeNotes());

        for (Path fault : faults) Files.delete(fault);
        run.retry();
        assertEquals("abafter", run.result());
        assertEquals("a after b", takeNotes());

        run.retryFrom("a");
        assertEquals("abafter", run.result());
        assertEquals("a after", takeNotes());
    }

    @Test
    void aFailureForWhichNobodyWaitsFailsTheRun() throws IOException {
        Files.createFile(folder.resolve("break-c"));
        assertEquals("c", failure(start("branches")).step().orElseThrow());
    }

    @Test
    void aWorkflowCatchesTheOwnExceptionOfAStepAndCanPassItOn() {
        assertEquals(
                List.of(true, "STEP_FAILED", 404L, "closed"), start("catches").result());
    }

    @Test
    void aMapReturnsTheExceptionsOfItsItemsInTheirPlaces() {
        assertEquals(List.of(1L, "parse[1]/int", 3L), start("parses").result());
    }

    @Test
    void aCachedStepRunsAgainOnlyForAnotherFileOrVariable() throws IOException {
        assertEquals("lambda named", runCached("one", "test"));
        assertEquals("", runCached("one", "test"));
        assertEquals("lambda named", runCached("other", "test"));
        assertEquals("lambda named", runCached("other", "prod"));
    }

    @Test
    void aCachedStepCountsEarlierTasksWithoutAResult() throws IOException {
        for (String way : List.of("task", "start", "map")) {
            for (String country : List.of("France-" + way, "Italy-" + way, "Italy-" + way)) {
                Map<String, Object> input = Map.of("folder", folder.toString(), "country", country, "way", way);
                Run<Object> run = Workflows.on(mobula).start(PROJECT.workflow("features:staged"), input);
                assertEquals(country, run.result());
            }
            assertEquals("France-" + way + " Italy-" + way, takeNotes());
        }
    }

    @Test
    void onlyItsOwnStepGetsVariablesAndSecrets() {
        assertEquals(
                List.of(List.of("prod", "emases-nepo"), Arrays.asList(null, "")),
                start("configured").result());
        String message = failure(start("leaks")).getMessage();
        assertTrue(message.contains("KeyError: '***'"), message);
        assertFalse(message.contains("sesame"), message);
    }

    @Test
    void aRemoteFunctionIsAStepAndATaskOfAStep() {
        List<String> tasks = List.of("remote 4", "remote 9");
        assertEquals(List.of("remote 16", tasks, tasks), start("remote").result());
    }

    @Test
    void aCancelEndsTheTasksOfAStep() throws Exception {
        Run<Object> run = start("waits_for_task");
        awaitFile("begun");
        ProcessHandle task = ProcessHandle.of(Long.parseLong(takeNotes())).orElseThrow();
        run.cancel();
        assertFalse(task.onExit().get().isAlive());
    }

    private String runCached(String data, String stage) throws IOException {
        Files.writeString(folder.resolve("data"), data);
        Files.writeString(folder.resolve("stage"), stage);
        assertEquals(List.of("named", "lambda"), start("cached").result());
        return takeNotes();
    }

    private Run<Object> start(String name) {
        return Workflows.on(mobula).start(PROJECT.workflow("features:" + name), input());
    }

    private Map<String, Object> input() {
        return Map.of("folder", folder.toString());
    }

    private static WorkflowException failure(Run<Object> run) {
        return assertThrows(WorkflowException.class, run::result);
    }

    private String takeNotes() throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("notes"));
        Files.writeString(folder.resolve("notes"), "");
        return String.join(" ", lines.stream().sorted().toList());
    }

    private void awaitFile(String name) throws IOException, InterruptedException {
        try (var changes = folder.getFileSystem().newWatchService()) {
            folder.register(changes, StandardWatchEventKinds.ENTRY_CREATE);
            while (!Files.exists(folder.resolve(name))) {
                var change = changes.take();
                change.pollEvents();
                change.reset();
            }
        }
    }
}

package io.mobula.python.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.python.Python;
import io.mobula.python.PythonException;
import io.mobula.python.PythonProject;
import io.mobula.python.PythonTrainable;
import io.mobula.python.PythonValue;
import io.mobula.python.SessionFixture;
import io.mobula.run.mlflow.Experiment;
import io.mobula.run.mlflow.TestMlflow;
import io.mobula.tune.Display;
import io.mobula.tune.Domain;
import io.mobula.tune.Result;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.SweepException;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PythonSweepTest extends SessionFixture {
    private static final Path FOLDER = Path.of("src/test/resources/sweep");
    private static final PythonProject CODE = Python.project(FOLDER, "python3").preload("trials");

    private static Tuner<Map<String, Object>, Map<String, Object>> over(Object... rates) {
        return Tuner.over(SearchSpace.named(Map.of("rate", Domain.choice(rates))))
                .maximize("height")
                .search(Search.grid())
                .display(Display.NONE);
    }

    private static PythonProject withModels() {
        return Python.project(FOLDER, System.getProperty("tests.python.models"));
    }

    @Test
    void pausedTrialsContinueInNewProcessesFromWritableCheckpoints() throws Exception {
        var tuner = over(1, 2, 4, 3)
                .scheduler(Scheduler.asha(4, 1, 2))
                .concurrency(1)
                .resume();
        var results = tuner.fit(mobula, "climb", CODE.trainable("trials:climb"));
        assertEquals(
                List.of(1, 1, 4, 2),
                results.all().stream().map(trial -> trial.reports().size()).toList());
        assertEquals(
                Map.of("height", 16.0, "step", 3L, "calls", 1L), results.best().last());

        var saved = tuner.find(mobula, "climb").orElseThrow().results();
        saved.saveCheckpoint(home.resolve("best"));
        PythonValue best = Result.loadCheckpoint(home.resolve("best"), PythonValue.class);
        assertEquals(16.0, CODE.function("trials:top").call(Double.class, best));
    }

    @Test
    void trialsDoNotSeeTheFilesOfOthers() {
        var results = over(1, 2).concurrency(1).fit(mobula, "files", CODE.trainable("trials:appends"));
        assertEquals(
                List.of(1.0, 2.0),
                results.all().stream().map(trial -> trial.value().orElseThrow()).toList());
    }

    @Test
    void aTrialWhoseProcessDiesContinues() {
        var code =
                CODE.trainable("trials:climb").keyword("steps", mobula.put(5)).keyword("crash", true);
        var best = over(1).fit(mobula, "crash", code).best();
        assertEquals(
                List.of(2, 5, 5.0),
                List.of(best.attempts(), best.reports().size(), best.value().orElseThrow()));
    }

    @Test
    void returnedMetricsAreAReportAndNanDiverges() {
        var results = over(0.5, PythonTrainable.None.NONE).fit(mobula, "returns", CODE.trainable("trials:returns"));
        assertEquals(Map.of("height", 0.5, "valid.loss", 0.5), results.best().last());
        assertEquals(
                "list",
                results.best().checkpoint(PythonValue.class).orElseThrow().type());
        assertEquals(TrialStatus.DIVERGED, results.all().getLast().status());
    }

    @Test
    void aStoppedTrialCanAddItsCheckpoint() throws Exception {
        var best = over(1).scheduler(Scheduler.asha(3))
                .fit(mobula, "late", CODE.trainable("trials:saves_late"))
                .best();
        assertEquals(
                3,
                CODE.function("trials:top")
                        .call(Integer.class, best.checkpoint(PythonValue.class).orElseThrow()));
    }

    @Test
    void wrongReportsAreExplained() {
        var sweep =
                over("name", "array", "key", "nothing", "score").start(mobula, "wrong", CODE.trainable("trials:wrong"));
        assertThrows(RuntimeException.class, sweep::results);
        List<String> expected = List.of(
                "no metric 'height'. It has heigth, loss",
                "'height' is a ndarray of shape (3,)",
                "KeyError: 'age'",
                "has reported nothing",
                "has returned float, which a sweep cannot use");
        for (int i = 0; i < expected.size(); i++) {
            String cause = sweep.soFar().get(i).cause().lines().findFirst().orElseThrow();
            assertTrue(cause.contains(expected.get(i)), cause);
        }
    }

    @Test
    void aWrongFunctionOrInterpreterFailsBeforeAnyTrial() {
        Map<PythonTrainable, String> wrong = Map.of(
                CODE.trainable("trials:clim"), "It has: appends, climb,",
                CODE.trainable("trials:climb").keyword("stpes", 1), "unexpected keyword argument 'stpes'",
                Python.project(FOLDER, home.resolve("no-python").toString()).trainable("trials:climb"), "no-python");
        wrong.forEach((code, expected) -> {
            var failure =
                    assertThrows(PythonException.class, () -> over(1).resume().start(mobula, "refused", code));
            assertTrue(String.valueOf(failure.getMessage()).contains(expected), failure::getMessage);
        });
        assertTrue(over(1).find(mobula, "refused").isEmpty());
    }

    @Test
    void eachTrialHasARunInMlflowAndAContinuedSweepKeepsItsParent() throws IOException {
        String experiment = TestMlflow.unique("sweep");
        mobula.secrets().set("key", "twelve-chars");
        try (var server = new TestMlflow()) {
            var code = CODE.trainable("trials:shows_variables")
                    .withSecrets(Map.of("KEY", "key"))
                    .mlflow(server.uri(), experiment);
            over(1, 2).trials(1).resume().fit(mobula, "all", code);
            var best = over(1, 2).resume().fit(mobula, "all", code).best();
            List<TestMlflow.Logged> runs = server.runs(experiment);
            assertEquals(
                    List.of("all", "trial-00", "trial-01"),
                    runs.stream().map(TestMlflow.Logged::name).toList());
            TestMlflow.Logged run = runs.getLast();
            assertEquals(List.of(run.id(), "FINISHED"), List.of(best.last().getOrDefault("run", ""), run.status()));
            assertEquals(runs.getFirst().id(), run.tags().get(Experiment.PARENT));
            assertEquals(Map.of("config.rate", "2"), run.parameters());
            assertEquals(Map.of("reported.height", "2.0", "reported.key", "12.0"), run.metrics());
        }
    }

    @Test
    void aLoopFromZeroHasTheRightReportsAndFinishesInMlflow() throws IOException {
        String experiment = TestMlflow.unique("sweep");
        try (var server = new TestMlflow()) {
            var code = CODE.trainable("trials:from_zero").mlflow(server.uri(), experiment);
            assertClimbsWithoutItsCheckpoint("zero", code);
            assertEquals(
                    List.of("trial-00 FINISHED", "trial-01 FINISHED", "zero FINISHED"), statuses(server, experiment));
        }
    }

    @Test
    void aLoopFromItsIterationNeedNotReadItsCheckpoint() {
        assertClimbsWithoutItsCheckpoint("stateless", CODE.trainable("trials:stateless"));
        assertClimbsWithoutItsCheckpoint("forgetful", CODE.trainable("trials:forgetful"));
    }

    private void assertClimbsWithoutItsCheckpoint(String name, PythonTrainable code) {
        var best = over(2, 1)
                .concurrency(1)
                .scheduler(Scheduler.asha(4, 1, 2))
                .fit(mobula, name, code)
                .best();
        assertEquals(
                "[{height=2}, {height=4}, {height=6}, {height=8}]",
                best.reports().toString());
        assertEquals(1, best.attempts());
    }

    @Test
    void aFailedSweepHasFailedInMlflow() throws IOException {
        String experiment = TestMlflow.unique("sweep");
        try (var server = new TestMlflow()) {
            var code = CODE.trainable("trials:climb").mlflow(server.uri(), experiment);
            assertThrows(SweepException.class, () -> over("text").fit(mobula, "failed", code));
            assertEquals(List.of("failed FAILED", "trial-00 FAILED"), statuses(server, experiment));
        }
    }

    private static List<String> statuses(TestMlflow server, String experiment) throws IOException {
        return server.runs(experiment).stream()
                .map(run -> run.name() + " " + run.status())
                .sorted()
                .toList();
    }

    @Test
    void theFilesAndArgumentsOfAFunctionAreComparedByName(@TempDir Path project) throws IOException {
        Path source = Files.writeString(project.resolve("fit.py"), "def fit(config, data): return {'height': data}\n");
        IntFunction<PythonTrainable> code =
                data -> Python.project(project, "python3").trainable("fit:fit").keyword("data", data);
        over(1).resume().fit(mobula, "edited", code.apply(1));
        Files.writeString(project.resolve("Main.java"), "// sets the number of trials");
        assertEquals(List.of(), over(1).changes(mobula, "edited", code.apply(1)));
        Files.writeString(source, "def fit(config, data): return {'height': -data}\n");
        assertEquals(
                List.of("trial-00: the argument data 1 -> 2, the file fit.py has changed"),
                over(1).changes(mobula, "edited", code.apply(2)));
    }

    @Test
    void aPausedTrialContinuesItsRunInMlflowAndAFailedOneSaysWhy() throws IOException {
        String experiment = TestMlflow.unique("sweep");
        try (var server = new TestMlflow()) {
            var code = CODE.trainable("trials:climb").mlflow(server.uri(), experiment);
            over(2, 1, "text").scheduler(Scheduler.asha(2, 1, 2)).concurrency(1).fit(mobula, "paused", code);

            List<TestMlflow.Logged> runs = server.runs(experiment);
            assertEquals(
                    List.of("paused FINISHED", "trial-00 FINISHED", "trial-01 FINISHED", "trial-02 FAILED"),
                    runs.stream().map(run -> run.name() + " " + run.status()).toList());
            assertEquals("4.0", runs.get(1).metrics().get("reported.height"));
            assertEquals("1.0", runs.get(2).metrics().get("reported.height"));
            String note = String.valueOf(runs.getLast().tags().get("mobula.note"));
            assertTrue(note.contains("ufunc 'add'"), note);
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    @EnabledIfSystemProperty(named = "tests.mlflow", matches = ".+")
    void callsOfMlflowsOwnClientLandInTheRunOfTheTrial() throws IOException {
        String experiment = TestMlflow.unique("sweep");
        try (var server = new TestMlflow()) {
            var code = withModels()
                    .preload("trials", "mlflow")
                    .trainable("trials:logs")
                    .mlflow(server.uri(), experiment);
            over(1e-4, 2e-4).scheduler(Scheduler.asha(2, 1, 2)).fit(mobula, "all", code);
            List<TestMlflow.Logged> runs = server.runs(experiment);
            assertEquals(
                    List.of("FINISHED", "FINISHED", "FINISHED"),
                    runs.stream().map(TestMlflow.Logged::status).toList());
            assertEquals("0.0001", runs.get(1).parameters().get("rate"));
            assertEquals("True", runs.get(1).parameters().get("fit_intercept"));
            assertEquals("1.0", runs.get(1).metrics().get("loss"));
            assertEquals("0.5", runs.get(2).metrics().get("loss"));
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    void aTensorWithOneValueIsAMetric() {
        assertEquals(
                6.0,
                over(3).fit(mobula, "torch", withModels().trainable("trials:tensors"))
                        .best()
                        .value()
                        .orElseThrow());
    }
}

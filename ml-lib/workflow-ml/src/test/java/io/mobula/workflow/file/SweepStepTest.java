package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.record.DryStart;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class SweepStepTest extends FileTests {
    private static final Path EXAMPLE = Path.of("../../examples/python/digits");

    @TempDir
    private Path home;

    @BeforeEach
    void writeCode() {
        write("model.py", """
                import os, signal

                def train(config, trial, notes):
                    total = trial.checkpoint or 0
                    for step in range(trial.iteration, 2):
                        if (trial.id, step) == ("trial-01", 1) and not os.path.exists(notes + "/held"):
                            open(notes + "/held", "w").close()
                            signal.pause()
                        with open(notes + "/" + trial.id, "a") as file:
                            file.write(str(step))
                        total += config["rate"] * config["scale"]
                        trial.report(total=total, checkpoint=total)

                def show(model, config):
                    return f"{model} {config}"
                """);
    }

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @Test
    void aSweepContinuesInTheNextProgramAndGivesItsBestTrialToTheNextStep(@TempDir Path notes) throws Exception {
        var workflow = load("""
                name: job
                inputs: {notes: text, trials: integer}
                steps:
                  search:
                    sweep:
                      python: "model:train"
                      with: {notes: "${{ input.notes }}"}
                      space: {rate: {range: [1, 9]}, scale: 0.5, depth: null, layers: {choice: [[8, 8]]}}
                      maximize: total
                      search: grid
                      trials: ${{ input.trials }}
                      concurrency: 1
                  show:
                    python: "model:show"
                    with: {model: "${{ steps.search.checkpoint }}", config: "${{ steps.search.config }}"}
                result: ["${{ steps.show }}", "${{ steps.search.trial }}", "${{ steps.search.metrics.total }}"]
                """);
        Map<String, Object> input = Map.of("notes", notes.toString(), "trials", 3);
        try (Mobula mobula = connect();
                var changes = notes.getFileSystem().newWatchService()) {
            notes.register(changes, StandardWatchEventKinds.ENTRY_CREATE);
            Workflows.on(mobula).startOnce("k", workflow, input);
            while (!Files.exists(notes.resolve("held"))) {
                var change = changes.take();
                change.pollEvents();
                change.reset();
            }
        }
        try (Mobula mobula = connect()) {
            assertEquals(
                    List.of("3.0 {'rate': 3, 'scale': 0.5, 'depth': None, 'layers': [8, 8]}", "trial-02", 3.0),
                    Workflows.on(mobula).startOnce("k", workflow, input).result());
        }
        for (String trial : List.of("trial-00", "trial-01", "trial-02"))
            assertEquals("01", Files.readString(notes.resolve(trial)));
    }

    @Test
    void aRetryWithOtherCodeStopsUntilTheFileChooses() {
        String file =
                "{name: job, steps: {t: {train: {python: 'model:fit', workers: 1, retry: 0%s}}}, result: '${{ steps.t.value }}'}";
        String code = """
                def fit(worker):
                    if worker.checkpoint is None:
                        worker.report(loss=1, checkpoint=%s)
                        assert %s
                        return "new"
                    return worker.checkpoint
                """;
        write("model.py", code.formatted("'old'", "False"));
        try (Mobula mobula = connect()) {
            Workflows workflows = Workflows.on(mobula);
            assertThrows(WorkflowException.class, workflows.start(load(file.formatted("")), Map.of())::result);
            write("model.py", code.formatted("'new'", "True"));
            Run<Object> stopped =
                    workflows.find(load(file.formatted("")), "job-1").orElseThrow();
            List<String> answer = DryStart.of(Optional.empty(), stopped::retry);
            assertContains("Training run t would stop with TRAIN_CHANGED", answer.toString());
            assertEquals("      the file model.py has changed", answer.getLast());
            assertContains(
                    "Training run t would discard its saved work",
                    DryStart.of(Optional.of("REPEAT"), stopped::retry).toString());
            stopped.retry();
            assertContains(
                    "the file model.py has changed",
                    String.valueOf(assertThrows(WorkflowException.class, stopped::result)
                            .getMessage()));
            Run<Object> repeated = workflows
                    .find(load(file.formatted(", if-changed: repeat")), "job-1")
                    .orElseThrow();
            repeated.retry();
            assertEquals("new", repeated.result());
        }
    }

    @Test
    void theSweepKeepsTheFilesOfItsTrials(@TempDir Path target) throws IOException {
        write("model.py", """
                import pathlib
                def fit(config):
                    pathlib.Path("model.txt").write_text(str(config["n"]))
                    return {"n": config["n"]}
                """);
        var workflow = load(
                "{name: job, steps: {s: {sweep: {python: 'model:fit', space: {n: {choice: [4, 7]}}, search: grid, maximize: n}}}}");
        try (Mobula mobula = connect()) {
            Workflows.on(mobula).start(workflow, Map.of()).result();
            Printed saved = command(new RunsCommand(), () -> mobula, "artifacts", "job-1", "--save", target);
            assertEquals(2, saved.out().lines().count(), saved.toString());
        }
        assertEquals("4", Files.readString(target.resolve("trial-00/model.txt")));
        assertEquals("7", Files.readString(target.resolve("trial-01/model.txt")));
    }

    @Test
    void anObjectiveWithASamplerGivesItsFolderToTheNextStep() {
        write("model.py", """
                import mobula, pathlib
                def objective(trial):
                    n = trial.suggest_int("n", 1, 2)
                    pathlib.Path("out").mkdir()
                    pathlib.Path("out/n").write_text(str(n))
                    return {"n": n, "checkpoint": pathlib.Path("out")}
                def read(model):
                    return (mobula.copy_checkpoint(model, "best") / "n").read_text()
                """);
        var workflow = load("""
                name: job
                steps:
                  search:
                    sweep:
                      python: model:objective
                      sampler: {python: optuna.samplers:GridSampler, with: {search_space: {n: [1, 2]}}}
                      maximize: n
                      trials: 2
                  read: {python: "model:read", with: {model: "${{ steps.search.checkpoint }}"}}
                result: "${{ steps.read }} ${{ steps.search.config.n }}"
                """);
        try (Mobula mobula = connect()) {
            assertEquals("2 2", Workflows.on(mobula).start(workflow, Map.of()).result());
        }
    }

    @Test
    void aFailingImportFailsTheStepOnce() {
        write("model.py", "import not_installed\ndef train(config): pass\n");
        var workflow = load("{name: job, steps: {s: {sweep: {python: 'model:train', space: {a: 1}, minimize: loss}}}}");
        try (Mobula mobula = connect()) {
            Run<Object> run = Workflows.on(mobula).start(workflow, Map.of());
            assertContains(
                    "No module named 'not_installed'. If the name is right, add its package",
                    String.valueOf(
                            assertThrows(WorkflowException.class, run::result).getMessage()));
            assertEquals(1, run.steps().getFirst().attempts());
            assertEquals(1, Workflows.on(mobula).list().size());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            space: {a: {uniform: [2, 1]}} → is empty
            space: {a: {log-uniform: [0, 1]}} → needs min > 0
            space: {a: {range: [1, 2.5]}} → expected a whole number
            space: {a: {range: [1, 2, 3]}} → a range needs two numbers
            space: {a: {range: [1, 9], points: 3}} → "points" is unknown here
            space: {a: {loguniform: [1, 9]}} → Did you mean "log-uniform"?
            space: {a: [1, 2]} → a list could be a range or a choice
            space: {a: {choice: [1, 1]}} → names 1 twice
            space: {a: "${{ input.n }}"} → the space must be known before the run
            space: {} → has no parameter
            space: {a: {uniform: [1, 2]}}, search: grid → Add "points: 5"
            space: {a: 1}, search: tpee → Did you mean "tpe"?
            space: {a: 1}, minimize: b → exactly one of the keys maximize, minimize
            space: {a: 1}, trials: 0 → trials is 0
            workers: 0 → workers is 0
            sampler: {python: 'a:b'}, search: tpe → "search"
            sampler: {python: 'a:b', with: {seed: "${{ input.n }}"}} → must be known before the run
            space: {a: 1}, trials: 2.5 → not a whole number
            space: {a: 1}, trails: 2 → Did you mean "trials"?
            space: {a: 1}, scheduler: asha → as in {asha: 9}
            space: {a: 1}, scheduler: {asha: 9, interval: 2} → "interval" is unknown here
            space: {a: 1}, scheduler: {population-based: 9, interval: 2, change: b} → cannot change b
            space: {a: 1}, scheduler: {asha: 9}, repeats: 2 → "repeats"
            space: {a: 1}, scheduler: {asha: 9, hyper-band: 9} → a scheduler needs exactly one of the keys
            space: {a: 1}, repeats: 0 → repeats is 0
            space: {a: 1}, if-changed: kep → "keep"
            space: {a: 1}, patience: 0 → patience is 0
            space: {a: 1}, seed: 0.5 → seed is 0.5, which is too large or not a whole number
            space: {a: 1}, retry: -1 → times is -1
            space: {a: 1}, goal: null → goal must be a number
            space: {a: 1}, budget: 0s → budget is
            space: {a: 1}, mlflow: mlruns → must look like http://localhost:5000
            space: {a: 1}, experiment: x → needs "mlflow"
            space: {a: 1}}, gpus: 1, retry: {times: 1 → "gpus" belongs to each trial
            """)
    void lintNamesTheMistake(String keys, String expected) {
        Path file = write(
                "w.yaml",
                "name: job\ninputs: {n: integer}\nsteps:\n  s: {sweep: {python: 'model:train', maximize: b, " + keys
                        + "}}");
        assertContains(expected, mistakes(file));
    }

    @Test
    void theManualShowsTheExample() throws IOException {
        String manual = Files.readString(Path.of("../../docs/tune.md"));
        for (String name : List.of("digits.py", "digits.yaml"))
            assertContains(Files.readString(EXAMPLE.resolve(name)), manual);
    }

    @Test
    @EnabledIfSystemProperty(named = "tests.python.models", matches = ".+")
    void theExampleFindsAGoodModel() throws IOException {
        write("digits.py", Files.readString(EXAMPLE.resolve("digits.py")));
        var workflow = load(Files.readString(EXAMPLE.resolve("digits.yaml")) + "python: {interpreter: '"
                + System.getProperty("tests.python.models") + "'}");
        try (Mobula mobula = connect()) {
            var result =
                    (Map<?, ?>) Workflows.on(mobula).start(workflow, Map.of()).result();
            assertTrue(
                    ((Number) Objects.requireNonNull(result.get("accuracy"))).doubleValue() > 0.93, result::toString);
        }
    }
}

package io.mobula.python.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.python.Python;
import io.mobula.python.PythonException;
import io.mobula.python.PythonProject;
import io.mobula.python.PythonTrainable;
import io.mobula.tune.Display;
import io.mobula.tune.Domain;
import io.mobula.tune.Result;
import io.mobula.tune.Results;
import io.mobula.tune.SavedFolder;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Trainable;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Python functions in the style of Optuna, and Optuna's samplers. */
@Timeout(180)
class ObjectivesTest {

    private static final PythonProject CODE =
            Python.project(Path.of("src/test/resources/sweep"), "python3").preload("optuna");
    private static final Tuner<Map<String, Object>, Map<String, Object>> TUNER =
            Tuner.over(SearchSpace.open()).minimize("loss").concurrency(1).display(Display.NONE);

    @TempDir
    private static Path home;

    private static Mobula mobula;

    @BeforeAll
    static void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TPE", "NSGAII", "Grid"})
    void aSamplerChoosesAsInOptunaDespiteARestartAndACrash(String name) throws Exception {
        var tuner = TUNER.search(CODE.sampler("objectives:sampler", Map.of("name", name)))
                .resume();
        var objective =
                CODE.trainable("objectives:mixed").keyword("crashes", true).reuseProcesses();
        tuner.trials(6).fit(mobula, name, objective);
        var results = tuner.trials(20).fit(mobula, name, objective);

        assertEquals(
                CODE.function("objectives:in_optuna")
                        .call(Object.class, name, 20)
                        .toString(),
                results.all().stream()
                        .map(trial -> PlainParameters.config(trial.config()))
                        .toList()
                        .toString());
        assertEquals(2, results.all().get(6).attempts());
    }

    @Test
    void aSamplerServesJavaAndRefusesOnlyTheTrialWithOtherChoices() {
        var tuner = TUNER.search(CODE.sampler("optuna.samplers:RandomSampler", Map.of("seed", 1)))
                .trials(3);
        var results = tuner.fit(
                mobula,
                "java",
                (_, trial) -> trial.complete(Map.of(
                        "loss", trial.suggest("n", trial.number() == 1 ? Domain.choice(3, 4) : Domain.choice(1, 2)))));

        assertEquals(List.of(results.all().get(1)), results.failures());
        assertTrue(results.all().get(1).cause().contains("Optuna cannot choose n"), results::table);
    }

    /** The shares differ, because Optuna's measure is another one, and always adds up to 1. */
    @ParameterizedTest
    @ValueSource(strings = {"slope", "valley", "cliff"})
    void theMostImportantParameterIsOptunas(String shape) throws Exception {
        var unit = Domain.uniform(0, 1);
        var results = Tuner.over(SearchSpace.named(Map.of("a", unit, "b", unit, "c", unit)))
                .minimize("loss")
                .search(Search.random())
                .seed(3)
                .trials(40)
                .display(Display.NONE)
                .fit(mobula, shape, (config, trial) -> trial.complete(Map.of("loss", loss(shape, config))));
        var configs = results.all().stream().map(Result::config).toList();
        var losses = configs.stream().map(config -> loss(shape, config)).toList();

        assertEquals(
                CODE.function("objectives:most_important_in_optuna").call(String.class, configs, losses),
                results.importance().firstEntry().getKey());
    }

    private static double loss(String shape, Map<String, Object> config) {
        double a = (double) config.get("a");
        double b = (double) config.get("b");
        double c = (double) config.get("c");
        return switch (shape) {
            case "slope" -> 3 * a + b;
            case "valley" -> Math.pow(b - 0.6, 2) + 0.02 * c;
            default -> Math.exp(12 * c) + a;
        };
    }

    private static Tuner<Map<String, Object>, Map<String, Object>> grid(int size) {
        List<Integer> values = IntStream.range(0, size).boxed().toList();
        return TUNER.search(CODE.sampler("optuna.samplers:GridSampler", Map.of("search_space", Map.of("n", values))));
    }

    private static List<Object> tried(Results<Map<String, Object>, ?> results) {
        return results.all().stream()
                .<Object>map(trial -> trial.config().get("n"))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 10, 25})
    void aGridSamplerTriesEachPointOnceAndAFurtherStartOnlyReadsIt(int size) {
        var tuner = grid(size).concurrency(8).resources(Resources.cpus(0.1)).resume();
        Trainable<Map<String, Object>, Map<String, Object>> objective = (_, trial) -> {
            if (trial.suggest("n", Domain.range(0, 99, 1)) != 2) throw new IllegalArgumentException("invalid");
            trial.complete(Map.of("loss", 1));
        };
        var results = tuner.fit(mobula, "grid-" + size, objective);

        assertEquals(IntStream.range(0, size).boxed().toList(), tried(results));
        assertTrue(tuner.start(mobula, "grid-" + size, objective).isDone());
        assertEquals(tried(results), tried(tuner.retryFailed().fit(mobula, "grid-" + size, objective)));
    }

    @Test
    void aSavedGridContinuesBeyondItsEarlierTrials() {
        Trainable<Map<String, Object>, Map<String, Object>> objective =
                (_, trial) -> trial.complete(Map.of("loss", trial.suggest("n", Domain.range(0, 99, 1))));
        assertEquals(
                12,
                grid(16).resume()
                        .budget(12)
                        .fit(mobula, "grown", objective)
                        .all()
                        .size());
        assertEquals(
                IntStream.range(0, 16).boxed().toList(), tried(grid(16).resume().fit(mobula, "grown", objective)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void aBruteForceSamplerTriesAllCombinations(int concurrency) {
        var results = TUNER.search(CODE.sampler("optuna.samplers:BruteForceSampler", Map.of("seed", 1)))
                .concurrency(concurrency)
                .resources(Resources.cpus(0.1))
                .fit(mobula, "brute", (_, trial) -> {
                    int depth = trial.suggest("depth", Domain.range(1, 5, 1));
                    trial.complete(Map.of("loss", trial.suggest("width" + depth, Domain.range(1, depth, 1))));
                });

        assertEquals(15, results.all().stream().map(Result::config).distinct().count());
        if (concurrency == 1) assertEquals(15, results.all().size());
    }

    @Test
    void anotherSamplerHasTenTrials() {
        var results = TUNER.search(CODE.sampler("optuna.samplers:RandomSampler", Map.of()))
                .fit(mobula, "ten", (_, trial) -> trial.complete(Map.of("loss", trial.suggest("n", Domain.choice(1)))));
        assertEquals(10, results.all().size());
    }

    @Test
    void aWrongSamplerFailsTheSweep() {
        var tuner = TUNER.search(CODE.sampler("optuna.pruners:MedianPruner", Map.of()));
        var failure = assertThrows(
                PythonException.class, () -> tuner.fit(mobula, "wrong", CODE.trainable("objectives:mixed")));
        assertTrue(failure.detail().contains("The sampler is a MedianPruner"), failure::detail);
    }

    @Test
    void theSchedulerDecidesWhetherToPrune() {
        var results = TUNER.trials(2)
                .scheduler(Scheduler.medianStopping(2, 1))
                .fit(mobula, "falls", CODE.trainable("objectives:falls"));

        assertEquals(Map.of("loss", 7L, "layers", "(8, 8)"), results.best().last());
        assertEquals(TrialStatus.STOPPED, results.all().getLast().status());
        assertEquals(2, results.all().getLast().reports().size());
    }

    @Test
    void workersContinueFromAFolderAfterOneHasDied(@TempDir Path copy) throws IOException {
        var best = TUNER.trials(1)
                .workers(2)
                .resources(Resources.cpus(0.5))
                .resume()
                .fit(mobula, "pair", CODE.trainable("objectives:pair"))
                .best();
        best.checkpoint(SavedFolder.class).orElseThrow().copyTo(mobula, copy);

        assertEquals(2, best.attempts());
        assertEquals(Collections.nCopies(2, "2 " + best.config().get("n")), Files.readAllLines(copy.resolve("steps")));
    }

    @Test
    void trialsShareProcessesOnlyIfAsked() {
        var tuner = Tuner.over(SearchSpace.named(Map.of("n", Domain.choice(1))))
                .minimize("pid")
                .trials(3)
                .concurrency(1)
                .display(Display.NONE);
        PythonTrainable code = CODE.trainable("objectives:process");
        ToLongFunction<PythonTrainable> processes = trainable -> tuner.fit(mobula, "pids", trainable).all().stream()
                .map(Result::value)
                .distinct()
                .count();

        assertEquals(3, processes.applyAsLong(code));
        assertTrue(processes.applyAsLong(code.reuseProcesses()) < 3);
    }
}

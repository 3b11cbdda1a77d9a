package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.ArchiveCodec;
import io.mobula.run.progress.NamedMetric;
import io.mobula.run.progress.RecordFields;
import io.mobula.tune.export.PlainResults;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.SweepSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Sweeps whose configurations and metrics are maps. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NamedSweepTest {
    record Config(
            @LogUniform(min = 0.01, max = 1, points = 4) double rate,
            @Choice({1, 2, 3}) int width) {}

    record Score(double score) {}

    record Model(double knowledge) {}

    private static final Trainable<Map<String, Object>, Map<String, Object>> LEARN = (config, trial) -> {
        double knowledge = trial.checkpoint(Model.class).orElse(new Model(0)).knowledge();
        for (int i = trial.iteration(); i < 3; i++) {
            knowledge += number(config, "rate") * number(config, "width");
            trial.report(Map.of("score", knowledge, "cost", number(config, "width")), new Model(knowledge));
        }
    };

    private Mobula mobula;

    @BeforeAll
    void open(@TempDir Path home) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    private static double number(Map<String, Object> config, String name) {
        return ((Number) Objects.requireNonNull(config.get(name))).doubleValue();
    }

    private static SearchSpace<Map<String, Object>> space(Integer... widths) {
        return SearchSpace.named(Map.of(
                "width",
                Domain.choice(widths),
                "rate",
                Domain.logUniform(0.01, 1).points(4)));
    }

    private static Tuner<Map<String, Object>, Map<String, Object>> tuner(Integer... widths) {
        return Tuner.over(space(widths)).maximize("score").trials(4).display(Display.NONE);
    }

    static Stream<Arguments> rules() {
        return Stream.of(
                Arguments.of(Search.random(), Scheduler.populationBased(3, 1, "rate")),
                Arguments.of(Search.grid(), Scheduler.asha(3, 1, 2)),
                Arguments.of(Search.quasiRandom(), Scheduler.medianStopping(1, 2)),
                Arguments.of(Search.tpe(), Scheduler.fifo()),
                Arguments.of(Search.cmaEs(), Scheduler.fifo()),
                Arguments.of(Search.gaussianProcess(), Scheduler.fifo()),
                Arguments.of(Search.bohb(), Scheduler.hyperBand(3)));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void namesGiveTheSameSweepAsRecords(Search search, Scheduler scheduler) {
        var named = tuner(1, 2, 3)
                .trials(12)
                .concurrency(1)
                .search(search)
                .scheduler(scheduler)
                .fit(mobula, "n", LEARN);
        var typed = Tuner.over(SearchSpace.of(Config.class))
                .maximize(Score::score)
                .display(Display.NONE)
                .trials(12)
                .concurrency(1)
                .search(search)
                .scheduler(scheduler)
                .fit(mobula, "r", (config, trial) -> {
                    double knowledge =
                            trial.checkpoint(Model.class).orElse(new Model(0)).knowledge();
                    for (int i = trial.iteration(); i < 3; i++) {
                        knowledge += config.rate() * config.width();
                        trial.report(new Score(knowledge), new Model(knowledge));
                    }
                });
        assertEquals(outcome(typed), outcome(named));
    }

    private static List<List<?>> outcome(Results<?, ?> results) {
        return results.all().stream()
                .<List<?>>map(r -> List.of(r.status(), RecordFields.of(r.config()), r.value(), r.held()))
                .toList();
    }

    @Test
    void tablesAndExportsHaveAColumnForEachName(@TempDir Path folder) throws IOException {
        var results = tuner(2).alsoMinimize("cost")
                .startWith(List.of(Map.of("rate", 1.0, "width", 2)))
                .fit(mobula, "e", LEARN);
        assertTrue(results.table().contains("rate=1 width=2"), results::table);
        assertTrue(results.table().lines().findFirst().orElseThrow().contains(" score "), results::table);
        results.toCsv(folder.resolve("r.csv"));
        String csv = Files.readString(folder.resolve("r.csv"));
        assertTrue(csv.contains("config.rate,config.width,metrics.cost,metrics.score"), csv);
        assertEquals(
                Map.of("cost", 2.0, "score", 6.0),
                PlainResults.row(0, results.best(), 3).metrics());
        assertEquals(List.of(results.best()), results.paretoFront());
    }

    @Test
    void aSavedSweepContinuesWithMoreChoicesAndRefusesOtherRanges() {
        var first = tuner(1, 2).resume().fit(mobula, "saved", LEARN);
        var second = tuner(1, 2, 3).trials(6).resume().fit(mobula, "saved", LEARN);
        for (int i = 0; i < 4; i++) {
            assertEquals(first.all().get(i).config(), second.all().get(i).config());
            assertEquals(first.all().get(i).reports(), second.all().get(i).reports());
        }
        assertTrue(second.best().checkpoint(Model.class).isPresent());
        var changed = assertThrows(
                SweepException.class, () -> tuner(5).trials(6).resume().fit(mobula, "saved", LEARN));
        assertEquals(SweepException.Code.SWEEP_CHANGED, changed.code());
    }

    @Test
    void thePlanOfADetachedSweepKeepsTheNamesInOrder() {
        var objective = new Objective<>(new NamedMetric("score"), Objective.Direction.MAXIMIZE);
        var setup = new SweepSetup<>(mobula, "d", LEARN, new Options<>(space(1, 2), objective, PackageAccess.INSTANCE));
        ClassLoader classes = getClass().getClassLoader();
        byte[] stored = ArchiveCodec.find().write(SearchPlan.of(setup, 4), classes);
        var plan = (SearchPlan<?, ?>) Objects.requireNonNull(ArchiveCodec.find().read(stored, classes));
        Options<?, ?> read = plan.setup(mobula, "d").options();
        assertEquals(
                space(1, 2).sample(3, 4).toString(), read.space.sample(3, 4).toString());
        assertEquals("score", read.objective.name());
    }

    @Test
    void wrongNamesAreExplained() {
        says(
                "no metric 'scor'. It has cost, score",
                () -> Tuner.over(space(1))
                        .maximize("scor")
                        .trials(1)
                        .display(Display.NONE)
                        .fit(mobula, "w", LEARN));
        says(
                "no metric 'costs'. It has cost, score",
                () -> tuner(1).alsoMinimize("costs").fit(mobula, "w", LEARN));
        says(
                "'score' is a String",
                () -> tuner(1).fit(mobula, "w", (_, trial) -> trial.report(Map.of("score", "high"))));
        says(
                "each of [rate, width], and no other",
                () -> tuner(1).startWith(List.of(Map.of("rate", 1.0, "width", 1, "depth", 3))));
        says("has no parameter", () -> SearchSpace.named(Map.of()));
    }

    private static void says(String expected, Executable work) {
        String message =
                String.valueOf(assertThrows(RuntimeException.class, work).getMessage());
        assertTrue(message.contains(expected), message);
    }
}

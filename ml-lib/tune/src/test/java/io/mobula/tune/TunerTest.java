package io.mobula.tune;

import static io.mobula.tune.Refusals.assertRefused;
import static io.mobula.tune.Sweeps.learning;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Refused options, and trainables that go wrong, in one embedded program. */
@Timeout(120)
class TunerTest {
    private static final Tuner<Config, Epoch> TUNER = Sweeps.tuner();

    private static Mobula mobula;

    @BeforeAll
    static void connect(@TempDir Path folder) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    @Test
    void numbersOutOfRangeAreRefusedWithTheNameOfTheirOption() {
        assertRefused("trials is 0", () -> TUNER.trials(0));
        assertRefused("trials is 1000001", () -> TUNER.trials(1_000_001));
        assertRefused("concurrency is 0", () -> TUNER.concurrency(0));
        assertRefused("repeats is 0", () -> TUNER.repeats(0));
        assertRefused("patience is 0", () -> TUNER.patience(0));
        assertRefused("maxRetries is -1", () -> TUNER.maxRetries(-1));
        assertRefused("budget is 0", () -> TUNER.budget(0));
        assertRefused("keepCheckpoints is -1", () -> TUNER.keepCheckpoints(-1));
        assertRefused("grace is 0", () -> Scheduler.asha(8, 0, 2));
        assertRefused("reduction is 1", () -> Scheduler.hyperBand(8, 1, 1));
        assertRefused("grace is 0", () -> Scheduler.medianStopping(0, 1));
        assertRefused("minTrials is 0", () -> Scheduler.medianStopping(1, 0));
        assertRefused("interval is 0", () -> Scheduler.populationBased(8, 0, "rate"));
        assertRefused("interval is 8", () -> Scheduler.populationBased(8, 8, "rate"));
        assertRefused("no parameter to change", () -> Scheduler.populationBased(8, 2));
    }

    @Test
    void aSweepThatCannotWorkIsRefusedBeforeAnythingIsSaved() {
        assertRefused("is blank", () -> TUNER.start(mobula, " ", learning(1)));
        assertRefused(
                IllegalStateException.class,
                "without a cluster",
                () -> TUNER.detached().start(mobula, "refused", learning(1)));
        assertRefused(
                IllegalStateException.class,
                "its listener would end with this program",
                () -> TUNER.detached().listener(_ -> {}).start(mobula, "refused", learning(1)));
        assertEquals(Optional.empty(), TUNER.find(mobula, "refused"));
    }

    @Test
    void aFurtherObjectiveMustFitTheReportsAndComeBeforeEarlierResults() {
        assertRefused(IllegalStateException.class, "Name size by its accessor", () -> TUNER.alsoMinimize("size"));
        Tuner<Config, Epoch> taught = TUNER.learnFrom(TUNER.trials(1).fit(mobula, "earlier", learning(1)));
        assertRefused(IllegalStateException.class, "Add it before", () -> taught.alsoMaximize(Epoch::epoch));
    }

    /** The result of the second of two trials. The first one succeeds, so that the sweep has results. */
    private static Result<Config, Epoch> second(Tuner<Config, Epoch> tuner, Trainable<Config, Epoch> trainable) {
        return tuner.trials(2)
                .concurrency(1)
                .fit(mobula, "two", (config, trial) -> {
                    if (trial.id().endsWith("0")) trial.report(new Epoch(0, 1));
                    else trainable.run(config, trial);
                })
                .all()
                .get(1);
    }

    @Test
    void onlyAnExceptionThatTheRuleNamesIsRetried() {
        var failed = second(TUNER.retry(Retry.times(5).on(IOException.class)), (_, trial) -> {
            if (trial.attempt() == 1) throw new IOException("busy");
            throw new ArithmeticException("a bug");
        });
        assertEquals(
                List.of(TrialStatus.FAILED, 2, "java.lang.ArithmeticException: a bug"),
                List.of(failed.status(), failed.attempts(), failed.cause()));
    }

    @Test
    void aTrialThatRunsOutOfMemoryIsNotRetried() {
        var failed = second(TUNER.retry(Retry.times(5)), (_, _) -> {
            throw new OutOfMemoryError("Java heap space");
        });
        assertEquals(List.of(TrialStatus.FAILED, 1), List.of(failed.status(), failed.attempts()));
        assertTrue(failed.cause().startsWith("out of memory: Java heap space"), failed::cause);
    }

    @Test
    void aTrialThatCannotReachItsSweepIsLostAndHasItsOwnLimit() {
        var lost = second(TUNER.retry(Retry.times(5)).maxRetries(1), (_, _) -> {
            throw new SweepUnreachable("no answer", new IOException());
        });
        assertEquals(List.of(TrialStatus.LOST, 2), List.of(lost.status(), lost.attempts()));
    }

    @Test
    void aCheckpointWithoutAReportFailsItsTrial() {
        var failed = second(TUNER, (_, trial) -> trial.addCheckpoint("model"));
        assertTrue(failed.cause().endsWith("Call report(metrics) first"), failed::cause);
    }

    @Test
    void aListenerThatThrowsChangesNoResult() {
        Tuner<Config, Epoch> tuner = TUNER.trials(1);
        Tuner<Config, Epoch> disturbed = tuner.listener(_ -> {
            throw new IllegalStateException("the listener is broken");
        });
        assertEquals(
                Sweeps.outcome(tuner.fit(mobula, "quiet", learning(1))),
                Sweeps.outcome(disturbed.fit(mobula, "disturbed", learning(1))));
    }

    @Test
    void aTrialWithoutAFurtherMetricIsNotOnTheFrontOfTheReport(@TempDir Path folder) throws IOException {
        var results = Tuner.over(SearchSpace.named(Map.of("x", Domain.range(0, 2, 1))))
                .minimize("loss")
                .alsoMaximize("speed")
                .search(Search.grid())
                .display(Display.NONE)
                .fit(mobula, "front", (config, trial) -> {
                    Object x = config.get("x");
                    trial.report(Map.of("loss", 9, "speed", 0, "warm", false));
                    trial.report(x.equals(0) ? Map.of("loss", x) : Map.of("loss", x, "speed", x));
                });
        assertEquals(
                List.of(1, 2),
                results.paretoFront().stream()
                        .map(result -> result.config().get("x"))
                        .toList());

        Path page = folder.resolve("new/report.html");
        results.toHtml(page);
        String html = Files.readString(page);
        String front = html.substring(html.indexOf("<h2>Pareto front"), html.indexOf("<h2>Trials"));
        assertEquals(
                2, front.lines().filter(line -> line.startsWith("<tr><td>")).count());

        results.toJson(folder.resolve("results.json"));
        JsonNode json = JsonMapper.shared().readTree(Files.readString(folder.resolve("results.json")));
        assertEquals("MINIMIZE", json.get("direction").asString());
        assertEquals(results.all().getFirst().id(), json.get("best").asString());
        assertTrue(json.at("/trials/0/reports/0/warm").isBoolean());
    }

    @Test
    void aPopulationChangesOnlyToConfigurationsThatTheConstraintAllows() {
        var results = TUNER.trials(4)
                .where(config -> config.width() == 2)
                .scheduler(Scheduler.populationBased(6, 1, "width", "rate"))
                .fit(mobula, "population", (config, trial) -> {
                    if (config.width() != 2) throw new IllegalArgumentException(config.toString());
                    learning(6).run(config, trial);
                });
        for (var result : results.all()) assertEquals(TrialStatus.COMPLETED, result.status(), result::toString);
    }
}

package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.tune.setup.Options;
import io.mobula.tune.setup.SweepSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps whose first trials fail. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GivingUpTest {
    record Config(@IntRange(min = 0, max = 59) int n) {}

    record Score(double score) {}

    private static final CountDownLatch MANY_HAVE_FAILED = new CountDownLatch(30);

    private static final Trainable<Config, Score> MISTAKEN = (_, _) -> {
        throw new NullPointerException("no model");
    };

    private static final Trainable<Config, Score> REFUSING = (config, trial) -> {
        if (config.n() < 59) throw new IllegalArgumentException("too small");
        trial.report(new Score(1));
    };

    private static final Trainable<Config, Score> BROKEN = (_, _) -> {
        throw new IllegalStateException("no data");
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

    private static Tuner<Config, Score> tuner() {
        return Tuner.over(SearchSpace.of(Config.class))
                .maximize(Score::score)
                .trials(60)
                .concurrency(1)
                .display(Display.NONE);
    }

    /** The number of failed trials of a sweep that has no result. */
    private long failed(Tuner<Config, Score> tuner, Trainable<Config, Score> trainable) {
        Sweep<Config, Score> sweep = tuner.start(mobula, "unsaved", trainable);
        assertEquals(
                SweepException.Code.SWEEP_FAILED,
                assertThrows(SweepException.class, sweep::results).code());
        return sweep.soFar().stream()
                .filter(trial -> trial.status().isFailure())
                .count();
    }

    @Test
    void theErrorNamesTheCauseAndTheOption() {
        var error = assertThrows(SweepException.class, () -> tuner().fit(mobula, "s", MISTAKEN));
        String message = String.valueOf(error.getMessage());
        assertTrue(message.contains("first 10 trials failed alike: java.lang.NullPointerException: no model"), message);
        assertTrue(message.contains("neverGiveUp()"), message);
        assertInstanceOf(
                NullPointerException.class,
                error.cause(NullPointerException.class).orElse(null));
    }

    @Test
    void aMistakeInTheCodeEndsAnySearchAndOtherExceptionsNeedMoreTrials() {
        assertEquals(10, failed(tuner().search(Search.grid()), MISTAKEN));
        assertEquals(30, failed(tuner().repeats(3), MISTAKEN));
        assertEquals(20, failed(tuner(), BROKEN));
        assertEquals(20, failed(tuner().search(Search.tpe()), BROKEN));
        assertEquals(30, failed(tuner().trials(300), BROKEN));
    }

    @Test
    void theOptionSetsTheNumberForAnyExceptionAndSearch() {
        assertEquals(3, failed(tuner().search(Search.grid()).giveUpAfter(3), REFUSING));
        assertEquals(60, failed(tuner().neverGiveUp(), MISTAKEN));
        assertThrows(IllegalArgumentException.class, () -> tuner().giveUpAfter(0));
    }

    @Test
    void configurationsThatAreInvalidOnPurposeDoNotEndAGridOrAList() {
        assertEquals(
                59,
                tuner().search(Search.grid())
                        .fit(mobula, "s", REFUSING)
                        .failures()
                        .size());
        List<Config> known = IntStream.range(30, 60).mapToObj(Config::new).toList();
        assertEquals(
                new Config(59),
                tuner().startWith(known).fit(mobula, "s", REFUSING).best().config());
    }

    @Test
    void failuresWithOtherTextsOrPlacesAreNotAlike() {
        assertEquals(60, failed(tuner().search(Search.grid()).giveUpAfter(3), (config, _) -> {
            throw new IllegalStateException("bad " + config.n() % 2);
        }));
        assertEquals(60, failed(tuner().search(Search.grid()).giveUpAfter(3), (config, _) -> {
            if (config.n() == 1) throw new IllegalStateException("bad");
            throw new IllegalStateException("bad");
        }));
    }

    @Test
    void quickFailuresDoNotEndASweepWhoseSlowTrialSucceeds() {
        var results = tuner().search(Search.grid())
                .concurrency(2)
                .resources(Resources.cpus(0.1))
                .giveUpAfter(5)
                .fit(mobula, "s", (config, trial) -> {
                    if (config.n() != 2) {
                        MANY_HAVE_FAILED.countDown();
                        throw new IllegalArgumentException("invalid");
                    }
                    MANY_HAVE_FAILED.await();
                    trial.report(new Score(1));
                });
        assertEquals(59, results.failures().size());
    }

    @Test
    void aSavedSweepThatHasGivenUpStartsOverWithOtherCodeOrWithoutTheRule() {
        Tuner<Config, Score> saved = tuner().search(Search.grid()).resume();
        var error = assertThrows(SweepException.class, () -> saved.fit(mobula, "fixed", MISTAKEN));
        Sweep<Config, Score> found = saved.find(mobula, "fixed").orElseThrow();
        assertEquals(
                error.getMessage(),
                assertThrows(SweepException.class, found::results).getMessage());
        assertEquals(
                List.of(),
                saved.fit(mobula, "fixed", (_, trial) -> trial.report(new Score(1)))
                        .failures());
        assertEquals(
                60, saved.find(mobula, "fixed").orElseThrow().results().all().size());

        assertThrows(SweepException.class, () -> saved.giveUpAfter(3).fit(mobula, "insisted", REFUSING));
        assertEquals(
                new Config(59),
                saved.neverGiveUp().fit(mobula, "insisted", REFUSING).best().config());
    }

    @Test
    void thePlanOfADetachedSweepKeepsTheOption() {
        var objective = new Objective<Score>(Score::score, Objective.Direction.MAXIMIZE);
        var options = new Options<>(SearchSpace.of(Config.class), objective, PackageAccess.INSTANCE);
        for (OptionalInt given : List.of(OptionalInt.empty(), OptionalInt.of(7))) {
            var setup = new SweepSetup<>(mobula, "s", BROKEN, options.with(o -> o.giveUpAfter = given));
            assertEquals(given, SearchPlan.of(setup, 10).setup(mobula, "s").options().giveUpAfter);
        }
    }
}

package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Ask and tell, and adding trials. */
@Timeout(120)
class SweepRequestsTest {

    private static final Config ADDED = new Config(0.5, 4);
    private static final Domain<Integer> DIGIT = Domain.range(0, 9, 1);
    private static final Semaphore PERMITS = new Semaphore(0);

    @TempDir
    private Path home;

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    private static Epoch measure(Config config) {
        return new Epoch(0, config.rate() * config.width());
    }

    private static List<Config> configs(Results<Config, Epoch> results) {
        return results.all().stream().map(Result::config).toList();
    }

    @Test
    void askAndTellGiveTheTrialsOfAnOrdinarySweep() {
        var tuner = Sweeps.tuner().search(Search.tpe()).trials(14);
        try (Mobula mobula = connect()) {
            var sweep = tuner.start(mobula, "asked");
            for (var trial = sweep.ask(); trial.isPresent(); trial = sweep.ask())
                trial.get().tell(measure(trial.get().config()));

            assertEquals(
                    configs(tuner.concurrency(1).fit(mobula, "run", (config, trial) -> trial.report(measure(config)))),
                    configs(sweep.results()));
            assertThrows(IllegalStateException.class, () -> sweep.add(ADDED));
        }
    }

    @Test
    void askedAndAddedTrialsSurviveTheProgramOfTheirSweep() {
        var tuner = Tuner.over(SearchSpace.open())
                .maximize("score")
                .trials(2)
                .display(Display.NONE)
                .resume();
        try (Mobula other = connect()) {
            Sweep<Map<String, Object>, Map<String, Object>> found;
            int first;
            try (Mobula mobula = connect()) {
                var _ = tuner.start(mobula, "shared");
                found = tuner.find(other, "shared").orElseThrow();
                first = found.ask().orElseThrow().suggest("x", DIGIT);
                assertEquals("trial-01", found.add(Map.of("x", 7L, "y", 70)));
            }
            assertThrows(IllegalStateException.class, found::ask);

            var _ = tuner.start(other, "shared");
            var kept = found.asked(0);
            assertEquals(Map.of("x", first), kept.config());
            assertThrows(IllegalArgumentException.class, () -> kept.tell(Map.of("scroe", 1)));
            assertTrue(kept.report(Map.of("score", 0)));
            kept.tell(Map.of("score", 1));
            assertThrows(IllegalStateException.class, () -> kept.tell(Map.of("score", 2)));
            assertThrows(IllegalArgumentException.class, () -> found.asked(1));

            var added = found.ask().orElseThrow();
            assertEquals(7, added.suggest("x", DIGIT));
            assertThrows(IllegalArgumentException.class, () -> added.suggest("y", DIGIT));
            added.fail("too large");
            found.ask().orElseThrow().prune();

            assertEquals(Optional.empty(), found.ask());
            assertEquals(
                    List.of(TrialStatus.COMPLETED, TrialStatus.FAILED, TrialStatus.STOPPED),
                    found.results().all().stream().map(Result::status).toList());
        }
    }

    @Test
    void aTrialThatNobodyTellsTimesOut() {
        try (Mobula mobula = connect()) {
            var sweep =
                    Sweeps.tuner().trials(1).trialTimeout(Duration.ofMillis(1)).start(mobula, "forgotten");
            assertTrue(sweep.ask().isPresent());

            assertThrows(SweepException.class, sweep::results);
            assertEquals(TrialStatus.TIMED_OUT, sweep.soFar().getFirst().status());
        }
    }

    static List<Tuner<Config, Epoch>> tuners() {
        var tuner = Sweeps.tuner();
        var grid = Tuner.over(SearchSpace.of(Config.class)
                        .with(Config::rate, Domain.uniform(0, 1).points(2)))
                .maximize(Epoch::score)
                .search(Search.grid())
                .display(Display.NONE);
        return List.of(tuner, grid, tuner.repeats(2), tuner.patience(9), tuner.scheduler(Scheduler.asha(2, 1, 2)));
    }

    @ParameterizedTest
    @MethodSource("tuners")
    void anAddedTrialRunsNextAndLeavesTheOthersAsTheyWere(Tuner<Config, Epoch> given) {
        var tuner = given.trials(3).concurrency(1);
        Trainable<Config, Epoch> held = (config, trial) -> {
            PERMITS.acquire();
            trial.report(measure(config));
        };
        PERMITS.drainPermits();
        try (Mobula mobula = connect()) {
            var sweep = tuner.resume().start(mobula, "added", held);
            sweep.add(ADDED);
            assertThrows(IllegalArgumentException.class, () -> sweep.add(new Config(2, 4)));
            assertThrows(IllegalStateException.class, sweep::ask);
            sweep.stop();
            sweep.results();

            PERMITS.release(100);
            List<Config> all = configs(tuner.resume().fit(mobula, "added", held));
            var expected = new ArrayList<>(configs(tuner.fit(mobula, "plain", held)));
            int repeats = expected.size() / 3;
            expected.addAll(repeats, Collections.nCopies(repeats, ADDED));
            assertEquals(expected, all);
            assertEquals(expected, configs(tuner.resume().fit(mobula, "added", held)));
        }
    }

    @Test
    void askAndTellRefuseOptionsThatWouldHaveNoEffect() {
        var tuner = Sweeps.tuner();
        try (Mobula mobula = connect()) {
            for (var wrong : List.of(
                    tuner.concurrency(2),
                    tuner.workers(2),
                    tuner.retry(Retry.times(1)),
                    tuner.scheduler(Scheduler.asha(9))))
                assertThrows(IllegalArgumentException.class, () -> wrong.start(mobula, "refused"));
        }
    }
}

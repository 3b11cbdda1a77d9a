package io.mobula.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps whose trials suggest their parameters. */
@Timeout(120)
class OpenSpaceTest {

    private static final Domain<Double> UNIT = Domain.uniform(0, 1);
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

    private static void bowl(Map<String, Object> config, Trial<Map<String, Object>> trial) {
        if (trial.suggest("shape", Domain.choice("flat", "bowl")).equals("flat")) trial.complete(Map.of("loss", 2));
        trial.complete(Map.of("loss", Math.hypot(trial.suggest("x", UNIT) - 0.2, trial.suggest("y", UNIT) - 0.7)));
    }

    private static List<Map<String, Object>> configs(Results<Map<String, Object>, ?> results) {
        return results.all().stream().map(Result::config).toList();
    }

    @Test
    void tpeLearnsConditionalParametersAndContinuesAsIfUninterrupted() {
        var tuner = TUNER.search(Search.tpe()).trials(60);
        var whole = tuner.fit(mobula, "whole", OpenSpaceTest::bowl);
        tuner.trials(25).resume().fit(mobula, "halves", OpenSpaceTest::bowl);
        tuner.resume().fit(mobula, "halves", OpenSpaceTest::bowl);

        assertEquals(
                configs(whole),
                configs(tuner.find(mobula, "halves").orElseThrow().results()));
        assertTrue(configs(whole).contains(Map.of("shape", "flat")));
        long near = whole.all().stream()
                .filter(trial -> trial.value().orElseThrow() < 0.1)
                .count();
        assertTrue(near >= 10, near + " trials are near the optimum, and a random search would have one");
    }

    @Test
    void theResultCountsAlsoIfAnEarlierAttemptHasReportedMore() {
        var best = TUNER.trials(1)
                .retry(Retry.times(1))
                .fit(mobula, "shorter", (_, trial) -> {
                    if (trial.attempt() > 1) trial.complete(Map.of("loss", 1), "model");
                    trial.report(Map.of("loss", 9));
                    trial.report(Map.of("loss", 8));
                    throw new IOException("once");
                })
                .best();

        assertEquals(
                List.of(1.0, "model"),
                List.of(best.value().orElseThrow(), best.held().orElseThrow()));
    }

    @Test
    void theResultAfterTheLastIterationOfASchedulerCounts() {
        var asha = Scheduler.asha(3, 1, 3);
        for (var scheduler : List.of(asha, asha.eager(), asha.asynchronous(), Scheduler.hyperBand(3))) {
            var tuner = TUNER.trials(5).scheduler(scheduler);
            var best = tuner.fit(mobula, "whole-loop", (_, trial) -> {
                        for (int i = 0; i < 3; i++) trial.report(Map.of("loss", trial.number()));
                        trial.complete(Map.of("loss", 100 + trial.number()), "model");
                    })
                    .best();
            var longer = tuner.fit(mobula, "longer-loop", (_, trial) -> {
                        for (int i = 0; i < 9; i++) trial.report(Map.of("loss", trial.number()));
                        trial.complete(Map.of("loss", 200 + trial.number()));
                    })
                    .best();

            assertEquals(100.0, best.value().orElseThrow());
            assertEquals(Optional.of("model"), best.held());
            assertEquals(200.0, longer.value().orElseThrow());
        }
    }

    @Test
    void aPrunedTrialIsNoFailureAndNeverTheBest(@TempDir Path folder) throws IOException {
        var results = TUNER.trials(3).fit(mobula, "pruned", (_, trial) -> {
            if (trial.number() > 0) trial.report(Map.of("loss", trial.number()), trial.id());
            if (trial.number() < 2) trial.prune();
        });
        results.toHtml(folder.resolve("report.html"));

        assertEquals(
                List.of(TrialStatus.STOPPED, TrialStatus.STOPPED, TrialStatus.COMPLETED),
                results.all().stream().map(Result::status).toList());
        assertEquals(Optional.of("trial-02"), results.best().held());
        assertTrue(results.table().contains("stopped"));
    }

    @Test
    void aNameHasOneDomainAndAFixedSpaceHasNoSuggestions() {
        var twice = assertThrows(
                SweepException.class,
                () -> TUNER.trials(1)
                        .fit(
                                mobula,
                                "twice",
                                (_, trial) -> trial.report(Map.of(
                                        "loss", trial.suggest("x", UNIT) + trial.suggest("x", Domain.uniform(0, 2))))));
        var fixed = assertThrows(
                SweepException.class,
                () -> Sweeps.tuner().trials(1).fit(mobula, "fixed", (_, trial) -> trial.suggest("x", UNIT)));

        assertTrue(twice.detail().contains("Give each domain its own name"), twice::detail);
        assertTrue(fixed.detail().contains("has a space of its own"), fixed::detail);
    }

    @Test
    void optionsThatNeedTheWholeSpaceAreRefused() {
        for (var tuner : List.of(
                TUNER.search(Search.grid()),
                TUNER.repeats(2),
                TUNER.distinct(),
                TUNER.startWith(List.of(Map.of("x", 1))),
                TUNER.scheduler(Scheduler.populationBased(4, 2, "x"))))
            assertThrows(IllegalArgumentException.class, () -> tuner.start(mobula, "refused", OpenSpaceTest::bowl));
    }
}

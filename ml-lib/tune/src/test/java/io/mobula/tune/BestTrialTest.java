package io.mobula.tune;

import static io.mobula.tune.TrialStatus.CANCELLED;
import static io.mobula.tune.TrialStatus.COMPLETED;
import static io.mobula.tune.TrialStatus.FAILED;
import static io.mobula.tune.TrialStatus.STOPPED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.progress.Series;
import io.mobula.tune.export.PlainResults;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.progress.SweepUpdate;
import io.mobula.tune.progress.TrialRow;
import io.mobula.tune.rank.TrialRanking;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which trial is best when trials have run for different times, and which checkpoint it gives. */
@Timeout(120)
class BestTrialTest {
    record Config(@IntRange(min = 1, max = 4) int a) {}

    record Epoch(double loss) {}

    private static final Tuner<Config, Epoch> GRID = Tuner.over(SearchSpace.of(Config.class))
            .minimize(Epoch::loss)
            .search(Search.grid())
            .display(Display.NONE);

    @TempDir
    private Path home;

    private static Result<Config, Epoch> trial(String id, TrialStatus status, double... losses) {
        return new Result<>(
                id,
                status,
                new Config(1),
                Arrays.stream(losses).mapToObj(Epoch::new).toList(),
                OptionalDouble.of(losses[losses.length - 1]),
                1,
                List.of(),
                Duration.ZERO,
                "",
                Optional.empty());
    }

    /** Checks the results and the dashboard's record. */
    private static void assertOrder(String expected, int repeats, List<Result<Config, Epoch>> all) {
        var ranking =
                new TrialRanking<Epoch>(List.of(new Objective<>(Epoch::loss, Objective.Direction.MINIMIZE)), repeats);
        assertEquals(
                expected,
                String.join(" ", ranking.ranked(all).stream().map(Result::id).toList()));
        assertEquals(List.of(ranking.best(all).orElseThrow()), ranking.paretoFront(all));

        var progress = new SweepProgress();
        progress.add(new SweepUpdate.Setup("s", "loss", false, all.size(), List.of(), Map.of("repeats", repeats), ""));
        for (TrialRow row : PlainResults.rows(all)) {
            var curve = new Series();
            for (Epoch report : all.get(row.number()).reports()) curve.add(curve.size() + 1, report.loss());
            progress.add(new SweepUpdate.TrialChanged(row, Map.of("loss", curve)));
        }
        List<String> shown = progress.trials().stream()
                .sorted(progress.bestFirst())
                .map(TrialRow::id)
                .toList();
        assertEquals(expected, String.join(" ", shown));
        assertEquals(shown.getFirst(), progress.best().orElseThrow().id());
    }

    @Test
    void stoppedTrialsFollowTheCompletedOnesAndTheFurthestOfThemComesFirst() {
        assertOrder(
                "short long further early failed",
                1,
                List.of(
                        trial("early", STOPPED, 2),
                        trial("failed", FAILED, 0, 0, 0, 0),
                        trial("further", STOPPED, 1, 3),
                        trial("long", COMPLETED, 1, 2, 9),
                        trial("short", COMPLETED, 8)));
    }

    @Test
    void aCancelledTrialIsComparedWithFurtherOnesAtItsOwnIteration() {
        assertOrder("overfit early", 1, List.of(trial("early", CANCELLED, 5, 2), trial("overfit", COMPLETED, 4, 1, 7)));
        assertOrder("slow fast", 1, List.of(trial("fast", CANCELLED, 9, 8, 7), trial("slow", CANCELLED, 4, 1)));
    }

    @Test
    void anEarlyValueOfOneRepeatDoesNotImproveTheMean() {
        assertOrder(
                "b1 b2 a1 a2",
                2,
                List.of(
                        trial("a1", COMPLETED, 2, 7),
                        trial("a2", CANCELLED, 2),
                        trial("b1", COMPLETED, 1, 5),
                        trial("b2", COMPLETED, 1, 6)));
    }

    @Test
    void theTrialThatIsBestAtEachIterationWinsAndKeepsItsCheckpointAlthoughAllOverfit() {
        var tuner = GRID.scheduler(Scheduler.asha(4, 2, 2)).resume();
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home))) {
            var fitted = tuner.fit(mobula, "overfit", (config, trial) -> {
                var _ = trial.checkpoint(String.class);
                double[] curve = {3, 0, 2, 4};
                for (int epoch = trial.iteration(); epoch < 4; epoch++)
                    trial.report(new Epoch(config.a() + curve[epoch]), config.a() + " after " + epoch);
            });
            for (var results :
                    List.of(fitted, tuner.find(mobula, "overfit").orElseThrow().results()))
                assertEquals(Optional.of("1 after 3"), results.best().checkpoint(String.class));
        }
    }

    @Test
    void aCheckpointThatTheValueDoesNotDescribeIsGivenOnlyAsAnEarlierOne() {
        var tuner = GRID.resume().keepCheckpoints(4);
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home))) {
            var fitted = tuner.fit(mobula, "seldom", (config, trial) -> {
                trial.report(new Epoch(2), "first");
                trial.report(new Epoch(config.a()));
            });
            for (var results :
                    List.of(fitted, tuner.find(mobula, "seldom").orElseThrow().results())) {
                assertThrows(NoSuchElementException.class, () -> results.best().checkpoint(String.class));
                assertThrows(NoSuchElementException.class, () -> results.saveCheckpoint(home.resolve("best")));
                assertEquals(
                        Optional.of(new EarlierCheckpoint(1, "first")),
                        results.best().checkpoint(EarlierCheckpoint.class));
                assertEquals(Optional.of("first"), results.all().get(1).checkpoint(String.class));
            }
        }
    }
}

package io.mobula.tune.progress;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.progress.ProgressModel.Line;
import io.mobula.run.progress.Series;
import io.mobula.tune.progress.SweepUpdate.FirstFailure;
import io.mobula.tune.progress.SweepUpdate.Setup;
import io.mobula.tune.progress.SweepUpdate.Totals;
import io.mobula.tune.progress.SweepUpdate.TrialChanged;
import io.mobula.tune.progress.TrialRow.Stage;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SweepProgressTest {
    private final SweepProgress progress = new SweepProgress();

    @BeforeEach
    void start() {
        progress.add(new Setup("s", "loss", false, 8, List.of(), Map.of(), ""));
    }

    @Test
    void repeatsAreComparedByTheirMean() {
        progress.add(new Setup("s", "loss", false, 6, List.of(), Map.of("repeats", "2"), ""));
        double[] losses = {5, 3, 0, 10, 2, 1};
        for (int trial = 0; trial < losses.length; trial++) add(trial, Stage.ENDED, losses[trial]);
        assertEquals("t5", progress.best().orElseThrow().id());
        Series history = progress.bestSoFar();
        assertArrayEquals(new long[] {2, 6}, history.steps());
        assertArrayEquals(new double[] {4, 1.5}, history.values());
    }

    private static TrialRow row(int number, Stage stage, OptionalDouble value) {
        boolean hasFailed = stage == Stage.FAILED;
        return new TrialRow(
                number,
                "t" + number,
                hasFailed ? "TIMED_OUT" : stage == Stage.OPEN ? "WAITING" : "COMPLETED",
                stage,
                value.isPresent() ? 3 : 0,
                value,
                hasFailed ? 2 : 1,
                stage == Stage.OPEN ? List.of() : List.of("first", "last"),
                Duration.ZERO,
                hasFailed ? "too slow" : "",
                Map.of("width", number),
                Map.of());
    }

    private void add(int number, Stage stage, double value) {
        progress.add(new TrialChanged(row(number, stage, OptionalDouble.of(value)), Map.of()));
    }

    @Test
    void theSummaryNamesTheBestTrialThatHasNotFailed() {
        assertEquals(8, progress.plannedTrials());
        add(0, Stage.ENDED, 0.5);
        add(1, Stage.FAILED, 0.1);
        add(2, Stage.ENDED, 0.25);
        progress.add(new Totals(new TreeMap<>(Map.of("COMPLETED", 2L, "TIMED_OUT", 1L)), 3, 9, List.of()));
        assertEquals(
                List.of(
                        "3 of 3 trials have ended; last recorded: 2 completed, 1 timed out",
                        "Best: t2 with loss 0.25 and {width=2}",
                        "First failure: t1: too slow"),
                progress.summary());
        assertEquals(
                List.of("t2", "t0", "t1"),
                progress.trials().stream()
                        .sorted(progress.bestFirst())
                        .map(TrialRow::id)
                        .toList());
    }

    @Test
    void theLogHasALineForEachTrialAndTheStackOfTheFirstFailure() {
        progress.add(new TrialChanged(row(2, Stage.OPEN, OptionalDouble.empty()), Map.of()));
        add(1, Stage.FAILED, 0.5);
        String failed = "timed out at iteration 3 in attempt 2 on last, loss 0.5, {width=1}: too slow";
        var waiting = new Line("t2", false, "waiting at iteration 0, {width=2}");

        progress.add(new FirstFailure("t1", "too slow", ""));
        assertEquals(List.of(new Line("t1", true, failed), waiting), progress.log());
        progress.add(new FirstFailure("t1", "too slow", "at Net.fit"));
        assertEquals(List.of(new Line("t1", true, failed + "\nat Net.fit"), waiting), progress.log());
    }

    @Test
    void theBestSoFarHasEachImprovementAndReachesTheLastTrial() {
        add(0, Stage.FAILED, 0);
        add(1, Stage.ENDED, 5);
        add(2, Stage.ENDED, 5);
        add(3, Stage.ENDED, 2);
        add(4, Stage.FAILED, 1);
        add(5, Stage.ENDED, 3);
        assertArrayEquals(new long[] {2, 4, 6}, progress.bestSoFar().steps());
        assertArrayEquals(new double[] {5, 2, 2}, progress.bestSoFar().values());
    }

    @Test
    void aNewStartVoidsAllEarlierEntries() {
        add(0, Stage.FAILED, 0);
        progress.add(new FirstFailure("t0", "too slow", "at Net.fit"));
        start();
        assertEquals(List.of(), progress.trials());
        assertEquals(Optional.empty(), progress.firstFailure());
    }

    @Test
    void compactingKeepsItsLimitAndEachCurveKeepsItsSpikeAndItsEnds() {
        int trials = 200;
        for (int number = 0; number < trials; number++) {
            var curve = new Series();
            for (int step = 1; step <= 2_000; step++) curve.add(step, step == 700 + number ? 99 : Math.sin(step));
            progress.add(new TrialChanged(row(number, Stage.ENDED, OptionalDouble.of(1)), Map.of("loss", curve)));
        }

        var restored = new SweepProgress();
        progress.compact().forEach(restored::add);

        assertEquals(progress.trials(), restored.trials());
        assertEquals(List.of("loss"), restored.curveNames());
        int points = 0;
        for (TrialRow trial : restored.trials()) {
            Series curve = restored.curve(trial, "loss").orElseThrow();
            long[] steps = curve.steps();
            assertEquals(List.of(1L, 2_000L), List.of(steps[0], steps[steps.length - 1]));
            assertEquals(99, curve.values()[Arrays.binarySearch(steps, 700 + trial.number())]);
            points += curve.size();
        }
        assertTrue(points <= SweepProgress.MOST_POINTS && points > SweepProgress.MOST_POINTS / 2, points + " points");
    }
}

package io.mobula.train.progress;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.progress.PlainValues;
import io.mobula.run.progress.Series;
import io.mobula.train.progress.TrainUpdate.Committed;
import io.mobula.train.progress.TrainUpdate.Reserving;
import io.mobula.train.progress.TrainUpdate.Started;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TrainProgressTest {
    private final TrainProgress progress = new TrainProgress();

    private void begin(long atMillis, long fromStep, String... nodes) {
        progress.add(new Reserving(atMillis));
        progress.add(new Started(atMillis, fromStep, List.of(nodes)));
    }

    private void reach(long step) {
        progress.add(new TrainUpdate.Reached(
                0, step, List.of(new TrainUpdate.Rank(Map.of("loss", 0.5), new TimeShares(0, 0, 0, 0)))));
        progress.add(new Committed(0, step, 1, 1, ""));
    }

    private void point(String metric, long step) {
        var points = new Series();
        points.add(step, 1);
        progress.add(new TrainUpdate.Points(metric, points));
    }

    @Test
    void theSummaryNamesTheNewestStepAndCheckpoint() {
        begin(0, 0, "a");
        assertEquals(List.of("Step 0 with 1 rank"), progress.summary());
        begin(1, 0, "a", "b");
        reach(3);
        assertEquals(List.of("Step 3 with 2 ranks: {loss=0.5}", "Newest checkpoint: step 3"), progress.summary());
    }

    @Test
    void theLogTellsHowEachAttemptEnded() {
        begin(0, 0, "a", "a");
        reach(3);
        progress.add(new TrainUpdate.Resizing("b has joined"));
        begin(60_000, 3, "a", "b");
        progress.add(new TrainUpdate.Failed(0, "rank 1 was lost", ""));
        assertEquals(
                List.of(
                        "attempt at 1970-01-01T00:00:00Z false began at step 0 on a",
                        "attempt at 1970-01-01T00:00:00Z false reached step 3: {loss=0.5}",
                        "attempt at 1970-01-01T00:00:00Z false ended for a new group: b has joined",
                        "attempt at 1970-01-01T00:01:00Z false began at step 3 on a, b",
                        "attempt at 1970-01-01T00:01:00Z true failed: rank 1 was lost"),
                progress.log().stream()
                        .map(line -> line.subject() + " " + line.isFailure() + " " + line.text())
                        .toList());
    }

    @Test
    void anAttemptFromAnEarlierStepDropsTheLaterCheckpoints() {
        begin(0, 0, "a");
        reach(1);
        reach(2);
        begin(1, 1, "a");
        assertEquals(
                List.of(1L),
                progress.checkpoints().stream().map(Committed::step).toList());
    }

    @Test
    void theFirstAndTheNewestAttemptsAreKept() {
        for (int i = 0; i < 60; i++) begin(i, 0, "a");
        assertEquals(
                LongStream.concat(LongStream.of(0), LongStream.range(11, 60))
                        .boxed()
                        .toList(),
                progress.attempts().stream()
                        .map(attempt -> attempt.reserving().atMillis())
                        .toList());
    }

    @Test
    void theFirstCurvesGoOnWhenNoFurtherOneFits() {
        for (int i = 0; i <= PlainValues.MOST_METRICS; i++) point("metric " + i, 1);
        point("metric 0", 2);
        assertEquals(PlainValues.MOST_METRICS, progress.curves().size());
        assertArrayEquals(
                new long[] {1, 2},
                Objects.requireNonNull(progress.curves().get("metric 0")).steps());
    }
}

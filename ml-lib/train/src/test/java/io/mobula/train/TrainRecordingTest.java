package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.run.progress.Series;
import io.mobula.run.record.RecordCodec;
import io.mobula.train.group.GroupSize;
import io.mobula.train.progress.TimeShares;
import io.mobula.train.progress.TrainProgress;
import io.mobula.train.progress.TrainUpdate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TrainRecordingTest {
    private static final TimeShares TIME = new TimeShares(1, 2, 3, 4);

    private record Epoch(double loss, List<Double> weights) {}

    private final TrainRecording recording = new TrainRecording(
            "line",
            new DetachedTraining.Plan(
                            _ -> 0, 2, Resources.cpus(1), Strategy.PACK, Retry.none(), Duration.ZERO, Duration.ZERO)
                    .settings(GroupSize.fixed(2)),
            Trainer.Mode.PLAIN);

    private void begin(long fromStep) {
        recording.add(new TrainUpdate.Reserving(0));
        recording.add(new TrainUpdate.Started(0, fromStep, List.of("a", "b")));
    }

    private void report(long step, double loss) {
        List<Record> ranks = List.of(new Epoch(loss - 1, List.of()), new Epoch(loss + 1, List.of()));
        recording.add(new Report(step, ranks), List.of(TIME, TIME));
    }

    private static TrainProgress sum(List<TrainUpdate> entries) {
        var progress = new TrainProgress();
        entries.forEach(entry -> progress.add(RecordCodec.read(RecordCodec.bytes(entry), TrainUpdate.class)));
        return progress;
    }

    @Test
    void aRestartRemovesTheStepsAfterItsCheckpointAndCompactionChangesNothing() {
        begin(0);
        for (int step = 1; step <= 4; step++) report(step, step);
        recording.add(new TrainUpdate.Committed(0, 2, 10, 1, ""));
        recording.add(new TrainUpdate.Failed(0, "rank 1 failed", ""));
        begin(2);
        report(3, 30);
        TrainProgress progress = sum(recording.changes());
        TrainProgress compacted = sum(progress.compact());
        assertEquals(List.of("loss"), List.copyOf(compacted.curves().keySet()));
        assertArrayEquals(
                new double[] {1, 2, 30}, compacted.curves().get("loss").values());
        assertEquals(2, compacted.attempts().size());
        assertEquals(progress.attempts(), compacted.attempts());
        assertEquals(progress.checkpoints(), compacted.checkpoints());
    }

    @Test
    void metricsByNameBecomeCurvesOfTheseNames() {
        begin(0);
        var metrics = Metrics.of(Map.of("loss", 0.5, "test", Map.of("accuracy", 0.75)));
        recording.add(new Report(1, List.of(metrics, metrics)), List.of(TIME, TIME));
        assertEquals(
                Set.of("loss", "test.accuracy"),
                sum(recording.changes()).curves().keySet());
        assertEquals(0.75, metrics.number("test.accuracy"));
    }

    @Test
    void aResizedGroupKeepsItsReasonAndShowsItsNewSize() {
        begin(0);
        report(1, 1);
        recording.add(new TrainUpdate.Resizing("b is being drained"));
        recording.add(new TrainUpdate.Reserving(0));
        recording.add(new TrainUpdate.Started(0, 1, List.of("a")));
        TrainProgress progress = sum(sum(recording.changes()).compact());
        assertEquals(
                "b is being drained",
                progress.attempts().getFirst().resizing().orElseThrow().reason());
        assertEquals(1, progress.headline().size());
    }

    @Test
    void whileNothingIsWrittenTheQueueStaysBoundedAndKeepsTheNewestStep() {
        begin(0);
        for (int step = 1; step <= 10_000; step++) {
            recording.add(new TrainUpdate.Committed(0, step, 10, 1, ""));
            report(step, step);
        }
        TrainProgress progress = sum(recording.changes());
        Series loss = progress.curves().get("loss");
        assertTrue(loss.size() <= TrainRecording.MOST_QUEUED, loss.size() + " points");
        assertEquals(10_000, progress.headline().done());
        assertEquals(10_000, progress.checkpoints().getLast().step());
    }

    @Test
    void waitingForCommitsCountsAsTimeForCheckpoints() {
        assertEquals(new TimeShares(1, 2, 6, 1), TIME.withCommits(3));
        assertEquals(new TimeShares(1, 2, 7, 0), TIME.withCommits(9));
    }
}

package io.mobula.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.train.checkpoint.Checkpoint;
import io.mobula.train.checkpoint.CheckpointStore;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.data.Batch;
import io.mobula.train.data.Dataset;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The best checkpoint of a run whose ranks report different values. */
class BestCheckpointTest {
    private static final Dataset<Integer> THREE_ROWS = Dataset.ofRows(List.of(0, 1, 2));

    /** For each step the score of each row. Step 2 is the best, but a plain mean of two ranks prefers step 1 or 3. */
    private static final double[][] SCORES = {{0.9, 0, 0}, {0.35, 0.35, 0.35}, {0, 0, 0.9}, {0, 0, 0}};

    @AutoClose
    private final Mobula mobula = Mobula.connect(ConnectOptions.embedded());

    @TempDir
    private Path folder;

    record Score(double value) {}

    private Checkpoints highest() {
        return Checkpoints.in(folder).keepHighest(1, Score.class, Score::value).resume();
    }

    private Optional<Checkpoint> best(int ranks, TrainLoop<Integer> loop) {
        return Trainer.workers(ranks)
                .resources(Resources.cpus(0.1))
                .display(Trainer.Display.NONE)
                .checkpoints(highest())
                .fit(mobula, "run", loop)
                .best();
    }

    /** Each array has the values of the ranks in one step. */
    private Optional<Long> bestOf(double[]... steps) {
        return best(steps[0].length, worker -> {
                    var _ = worker.checkpoint(Integer.class);
                    for (double[] values : steps) worker.report(new Score(values[worker.rank()]), 0);
                    return 0;
                })
                .map(Checkpoint::step);
    }

    private List<Long> kept() {
        try (var store = CheckpointStore.open(highest(), "run")) {
            return store.committed().stream().map(Checkpoint::step).toList();
        }
    }

    private static Score mean(List<Integer> rows, double[] scores) {
        return new Score(rows.stream().mapToDouble(row -> scores[row]).average().orElse(Double.NaN));
    }

    private void assertBestOfAllRows(int ranks, TrainLoop<Integer> loop) {
        Checkpoint best = best(ranks, loop).orElseThrow();
        assertEquals(0.35, best.metric().orElseThrow(), 1e-12);
        assertEquals(List.of(2L, 4L), kept());
    }

    @Test
    void eachRankCountsWithTheRowsOfItsShare() {
        assertBestOfAllRows(2, worker -> {
            List<Integer> rows = worker.share(THREE_ROWS);
            for (double[] scores : SCORES) worker.report(mean(rows, scores), 0);
            return 0;
        });
    }

    @Test
    void aRankWithAnEmptyBatchDoesNotCount() {
        assertBestOfAllRows(4, worker -> {
            for (Batch<Integer> batch : worker.batches(THREE_ROWS, 3).untilEpoch(SCORES.length))
                worker.report(mean(batch.rows(), SCORES[batch.epoch()]), 0);
            return 0;
        });
    }

    /** Trains on batches that give all ranks equally many rows, and validates on its share of three rows. */
    private static TrainLoop<Integer> validating(double[]... steps) {
        Dataset<Integer> training =
                Dataset.ofRows(IntStream.range(0, 40).boxed().toList());
        return worker -> {
            List<Integer> rows = worker.share(THREE_ROWS);
            for (double[] scores : steps) {
                worker.batches(training, 20).epoch(0).forEach(_ -> {});
                worker.report(mean(rows, scores), 0);
            }
            return 0;
        };
    }

    @Test
    void theRowsOfTrainingDoNotDecideAboutAMetricOfValidation() {
        assertEquals(Optional.empty(), best(2, validating(SCORES)));
        assertTrue(kept().contains(2L), kept().toString());

        assertEquals(
                5,
                best(2, validating(new double[] {0.9, 0.8, 0.7})).orElseThrow().step());
    }

    @Test
    void aRankWithRowsOnlyForTrainingDoesNotCount() {
        assertBestOfAllRows(4, validating(SCORES));
    }

    @Test
    void withUnknownRowsACheckpointIsBestOnlyIfAllRanksAgree() {
        assertEquals(
                Optional.empty(),
                bestOf(new double[] {0.9, 0.2}, new double[] {0.4, 0.5}, new double[] {0.3, 0.1}, new double[] {0, 0}));
        assertEquals(List.of(1L, 2L, 4L), kept());

        assertEquals(Optional.of(5L), bestOf(new double[] {0.9, 0.5}));
        assertEquals(List.of(5L), kept());
    }

    @Test
    void aGroupOfAnotherSizeIsBetterOnlyIfEachOfItsValuesIs() {
        assertEquals(Optional.of(1L), bestOf(new double[] {0.2, 0.6}));
        assertEquals(Optional.empty(), bestOf(new double[] {0.5, 0.7, 0.7}));
        assertEquals(Optional.of(3L), bestOf(new double[] {0.6, 0.7, 0.8}));
    }

    @Test
    void undecidedCheckpointsDoNotFillTheDisk() {
        double[][] opposed = IntStream.range(0, 14)
                .mapToObj(step -> new double[] {step, -2 * step})
                .toArray(double[][]::new);

        assertEquals(Optional.empty(), bestOf(opposed));
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L, 14L), kept());
    }
}

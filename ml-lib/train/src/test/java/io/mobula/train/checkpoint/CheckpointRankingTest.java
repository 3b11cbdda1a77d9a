package io.mobula.train.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.spi.NamedMetrics;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;

class CheckpointRankingTest {
    private static final Checkpoints ALL = Checkpoints.in(Path.of("unused"));

    record Score(double value, String name, NamedMetrics.Better better) implements NamedMetrics<Score> {
        @Override
        public Optional<Metric> readBy(ToDoubleFunction<? super Score> function) {
            return Optional.of(new Metric(name, better));
        }
    }

    @Test
    void aMetricThatKnowsItsDirectionRefusesToKeepTheWorstCheckpoints() {
        List<Score> auc = List.of(new Score(0.75, "auc", NamedMetrics.Better.HIGHER));
        List<Score> rmse = List.of(new Score(2, "rmse", NamedMetrics.Better.LOWER));
        Checkpoints highest = ALL.keepHighest(1, Score.class, Score::value);
        Checkpoints lowest = ALL.keepLowest(1, Score.class, Score::value);
        assertEquals(OptionalDouble.of(0.75), highest.rank(auc));
        assertEquals(OptionalDouble.of(2), lowest.rank(rmse));
        assertEquals(
                "The run would keep its worst checkpoints, because higher values of auc are better. Use keepHighest(…)",
                assertThrows(IllegalArgumentException.class, () -> lowest.rank(auc))
                        .getMessage());
        assertEquals(
                "The run would keep its worst checkpoints, because lower values of rmse are better. Use keepLowest(…)",
                assertThrows(IllegalArgumentException.class, () -> highest.rank(rmse))
                        .getMessage());
    }

    @Test
    void aCheckpointWithoutMetricsHasNoRank() {
        assertEquals(
                OptionalDouble.empty(),
                ALL.keepHighest(1, Score.class, Score::value).rank(List.of()));
    }
}

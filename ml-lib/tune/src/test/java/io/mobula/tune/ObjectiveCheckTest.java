package io.mobula.tune;

import static io.mobula.tune.Objective.Direction.MAXIMIZE;
import static io.mobula.tune.Objective.Direction.MINIMIZE;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.NamedMetrics;
import io.mobula.api.spi.NamedMetrics.Better;
import io.mobula.api.spi.NamedMetrics.Metric;
import io.mobula.tune.rank.ObjectiveCheck;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;

class ObjectiveCheckTest {
    private static final Round AUC = new Round(new Metric("auc", Better.HIGHER), 0.9, 3);
    private static final Round RMSE = new Round(new Metric("rmse", Better.LOWER), 0.1, 3);

    /** The report of a library that knows what its value measures. */
    record Round(Metric metric, double value, double trees) implements NamedMetrics<Round> {
        @Override
        public Optional<Metric> readBy(ToDoubleFunction<? super Round> function) {
            return Optional.of(metric).filter(_ -> function.applyAsDouble(new Round(metric, 123, 0)) == 123);
        }
    }

    private static ObjectiveCheck<Round> first(Objective.Direction direction) {
        return new ObjectiveCheck<>("s", List.of(new Objective<>(Round::value, direction)));
    }

    private static ObjectiveCheck<Round> second(Objective.Direction direction) {
        return new ObjectiveCheck<>(
                "s", List.of(new Objective<>(Round::trees, MINIMIZE), new Objective<>(Round::value, direction)));
    }

    private static String refusal(ObjectiveCheck<Round> check, Round report) {
        return assertThrows(IllegalArgumentException.class, () -> check.check("trial-2", report))
                .getMessage();
    }

    @Test
    void theWrongDirectionIsRefusedWithTheMethodToUse() {
        assertEquals(
                "Sweep s would choose the worst trial: it minimizes auc, of which higher values are better. Use maximize(…)",
                refusal(first(MINIMIZE), AUC));
        assertEquals(
                "Sweep s would choose the worst trial: it maximizes rmse, of which lower values are better. Use minimize(…)",
                refusal(first(MAXIMIZE), RMSE));
        assertTrue(refusal(second(MINIMIZE), AUC).endsWith("Use alsoMaximize(…)"));
        assertTrue(refusal(second(MAXIMIZE), RMSE).endsWith("Use alsoMinimize(…)"));
    }

    @Test
    void allTrialsMustReportTheSameMetric() {
        ObjectiveCheck<Round> check = first(MINIMIZE);
        check.check("trial-0", RMSE);
        check.check("trial-1", RMSE);
        assertTrue(refusal(check, new Round(new Metric("mae", Better.LOWER), 0.1, 3))
                .startsWith("Sweep s would compare the rmse of trial-0 with the mae of trial-2."));
    }

    @Test
    void aNumberThatTheUserComputesMayHaveAnyDirection() {
        var error = new Objective<Round>(round -> 1 - round.value(), MINIMIZE);
        assertDoesNotThrow(() -> new ObjectiveCheck<>("s", List.of(error)).check("trial-0", AUC));
    }
}

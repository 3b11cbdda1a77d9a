package io.mobula.xgboost;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.train.Report;
import io.mobula.train.Result;
import io.mobula.train.TrainException;
import io.mobula.train.Trainer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import ml.dmlc.xgboost4j.java.Booster;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The metrics that several ranks report are those that XGBoost computes for the same model in one process. */
@EnabledIfSystemProperty(named = "tests.models", matches = "true")
@Tag("drill")
class MetricsOfRanksTest {
    private static final int ROWS = 900;
    private static final int GROUP = 10;

    @AutoClose
    private final Mobula mobula = Mobula.connect(ConnectOptions.strict());

    enum Labels {
        BINARY,
        WEIGHTED,
        FRACTIONS,
        CLASSES,
        TWO_TARGETS,
        GROUPS
    }

    /** The class of a row is its number modulo 2 or 3. */
    private static DMatrix matrix(Labels kind, long seed, IntPredicate selected) throws XGBoostError {
        int[] rows = IntStream.range(0, ROWS).filter(selected).toArray();
        int targets = kind == Labels.TWO_TARGETS ? 2 : 1;
        var values = new float[rows.length * 2];
        var labels = new float[rows.length * targets];
        var weights = new float[rows.length];
        for (int i = 0; i < rows.length; i++) {
            var random = new SplittableRandom(seed * ROWS + rows[i]);
            int label = rows[i] % (kind == Labels.CLASSES ? 3 : 2);
            values[2 * i] = (float) (label + random.nextGaussian());
            values[2 * i + 1] = (float) random.nextGaussian();
            labels[i * targets] = kind == Labels.FRACTIONS ? 0.25f + label / 2f : label;
            if (targets == 2) labels[2 * i + 1] = values[2 * i + 1] + random.nextGaussian() > 1 ? 1 : 0;
            weights[i] = 0.1f + random.nextFloat() * (1 + 3 * label);
        }
        var matrix = new DMatrix(values, rows.length, 2, Float.NaN);
        matrix.setLabel(labels);
        if (kind == Labels.WEIGHTED || kind == Labels.CLASSES) matrix.setWeight(weights);
        if (kind == Labels.GROUPS)
            matrix.setGroup(
                    IntStream.range(0, rows.length / GROUP).map(_ -> GROUP).toArray());
        return matrix;
    }

    /** Rank 0 sees only one class, and rank 2 has no validation rows. Groups stay whole. */
    private Result<Model> fit(Labels kind, Map<String, Object> parameters, boolean apart) {
        Boosting boosting = Boosting.of(parameters).rounds(4);
        return Trainer.workers(3)
                .resources(Resources.cpus(0.25))
                .display(Trainer.Display.NONE)
                .fit(mobula, "metrics", worker -> {
                    int unit = kind == Labels.GROUPS ? GROUP : 1;
                    return boosting.train(
                            apart ? Samples.apart(worker) : worker,
                            () -> matrix(kind, 1, row -> row / unit % 3 == worker.rank()),
                            () -> matrix(kind, 2, row -> Math.min(1, row / unit % 6) == worker.rank()));
                });
    }

    @ParameterizedTest
    @CsvSource({
        "binary:logistic, BINARY, auc",
        "binary:logistic, WEIGHTED, aucpr error@0.6 auc rmse rmsle mae mphe logloss",
        "binary:logitraw, FRACTIONS, auc aucpr",
        "binary:hinge, BINARY, auc aucpr",
        "binary:logistic, TWO_TARGETS, auc aucpr",
        "multi:softprob, CLASSES, merror mlogloss aucpr auc",
        "multi:softmax, CLASSES, auc aucpr",
        "rank:ndcg, GROUPS, auc aucpr map pre@3 ndcg@5"
    })
    void equalThoseOfOneProcess(String objective, Labels kind, String metrics) throws Exception {
        List<String> names = List.of(metrics.split(" ", -1));
        Map<String, Object> parameters =
                new HashMap<>(Map.of("objective", objective, "max_depth", 3, "eval_metric", names));
        if (kind == Labels.CLASSES) parameters.put("num_class", 3);
        assertMetricsOfOneProcess(fit(kind, parameters, true), kind, names);
        assertMetricsOfOneProcess(fit(kind, parameters, false), kind, names);
    }

    private static void assertMetricsOfOneProcess(Result<Model> result, Labels kind, List<String> names)
            throws Exception {
        Booster booster = result.value().open();
        for (String name : names) booster.setParam("eval_metric", name);
        DMatrix[] all = {matrix(kind, 1, _ -> true), matrix(kind, 2, _ -> true)};
        Round expected = Round.parse(4, booster.evalSet(all, new String[] {"training", "validation"}, 3));
        booster.dispose();
        for (DMatrix matrix : all) matrix.dispose();

        Report last = result.reports().getLast();
        assertEquals(1, last.metrics().stream().distinct().count(), "all ranks report the same");
        Round reported = last.first(Round.class);
        assertEquals(expected.metric(), reported.metric());
        assertEquals(expected.values().keySet(), reported.values().keySet());
        expected.values().forEach((name, value) -> {
            assertTrue(Double.isFinite(value), name);
            assertEquals(value, reported.values().get(name), 1e-6, name);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"map", "ndcg@3", "pre", "ams@0.15"})
    void otherMetricsThatCompareRowsAreRefused(String metric) {
        String message = assertThrows(
                        TrainException.class,
                        () -> fit(Labels.BINARY, Map.of("eval_metric", List.of(metric, "rmse")), true))
                .getMessage();
        assertTrue(message.contains("The metric " + metric + " compares rows with each other, so 3 ranks"), message);
    }

    @Test
    void aRankingWithoutGroupsIsRefused() {
        for (boolean apart : List.of(true, false)) {
            String message = assertThrows(
                            TrainException.class, () -> fit(Labels.BINARY, Map.of("objective", "rank:ndcg"), apart))
                    .getMessage();
            assertTrue(message.contains("give the training and validation rows their groups"), message);
        }
    }
}

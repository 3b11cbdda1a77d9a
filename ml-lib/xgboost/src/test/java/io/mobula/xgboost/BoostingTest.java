package io.mobula.xgboost;

import static io.mobula.xgboost.Samples.TRAINING;
import static io.mobula.xgboost.Samples.VALIDATION;
import static io.mobula.xgboost.Samples.apart;
import static io.mobula.xgboost.Samples.classifier;
import static io.mobula.xgboost.Samples.loss;
import static io.mobula.xgboost.Samples.trainOnShards;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.error.CodedException;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.Resources;
import io.mobula.train.Report;
import io.mobula.train.RestartAdvice;
import io.mobula.train.Result;
import io.mobula.train.TrainException;
import io.mobula.train.TrainLoop;
import io.mobula.train.Trainer;
import io.mobula.train.checkpoint.Checkpoints;
import io.mobula.train.data.Dataset;
import io.mobula.tune.Display;
import io.mobula.tune.IntRange;
import io.mobula.tune.Scheduler;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.TrialStatus;
import io.mobula.tune.Tuner;
import io.mobula.xgboost.BoostingException.Code;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import ml.dmlc.xgboost4j.java.Booster;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoost;
import org.apache.commons.logging.Log;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIfSystemProperty(named = "tests.models", matches = "true")
class BoostingTest {
    private static final Boosting PLAIN = classifier(Map.of());

    @AutoClose
    private final Mobula mobula = Mobula.connect(ConnectOptions.strict());

    @TempDir
    private Path folder;

    private static Trainer workers(int count) {
        return Trainer.workers(count).resources(Resources.cpus(0.25)).display(Trainer.Display.NONE);
    }

    private Trainer resuming(int count) {
        return workers(count).checkpoints(Checkpoints.in(folder).resume());
    }

    private Result<Model> fit(Trainer trainer, Boosting boosting) {
        return trainer.fit(mobula, "test", worker -> trainOnShards(boosting, worker));
    }

    private static List<Round> rounds(Result<Model> result) {
        return result.reports().stream()
                .map(report -> report.first(Round.class))
                .toList();
    }

    private void assertRefused(Code code, String text, Trainer trainer, TrainLoop<Model> loop) {
        var failure = assertThrows(
                TrainException.class, () -> trainer.retry(Retry.times(2)).fit(mobula, "test", loop));
        assertEquals(0, failure.restarts(), failure.getMessage());
        assertTrue(failure.getMessage().contains(text), failure.getMessage());
        assertEquals(
                code,
                assertInstanceOf(BoostingException.class, failure.getCause()).code());
    }

    @Test
    void oneWorkerEqualsPlainXgboostAndThreeAreAsGood() throws Exception {
        DMatrix all = TRAINING.toMatrix();
        Booster plain =
                XGBoost.train(all, Map.of("objective", "binary:logistic", "max_depth", 4), 30, Map.of(), null, null);
        float[][] expected = Model.of(plain.toByteArray()).predict(VALIDATION);
        plain.dispose();
        all.dispose();

        assertArrayEquals(expected, fit(workers(1), PLAIN).value().predict(VALIDATION));
        Result<Model> three = fit(workers(3), PLAIN);
        double loss = loss(three.value().predict(VALIDATION));
        assertEquals(loss(expected), loss, 0.01);
        assertEquals(loss, rounds(three).getLast().validation(), 1e-5, "reports cover the rows of all ranks");
        for (Model model : three.values()) assertArrayEquals(three.value().bytes(), model.bytes());
    }

    /** With fewer distinct values than bins, the bins do not depend on the shards. Nothing else may. */
    @Test
    void withExactBinsTwoWorkersBuildTheModelOfOne() {
        Table rounded = Table.of(
                new Random(1).ints(4_000, 0, 27_000).boxed().toList(),
                3,
                number -> new float[] {number % 30, number / 30 % 30, Math.floorDiv(number, 900)},
                number -> number % 7 == 0 || number % 30 > number / 900 ? 1 : 0);
        TrainLoop<Model> loop =
                worker -> PLAIN.train(apart(worker), rounded.shard(worker.rank(), worker.size()), rounded);
        float[][] one = workers(1).fit(mobula, "one", loop).value().predict(rounded);
        float[][] two = workers(2).fit(mobula, "two", loop).value().predict(rounded);
        for (int row = 0; row < one.length; row++) assertArrayEquals(one[row], two[row], 1e-5f);
    }

    @Test
    void refusesATrainingThatDoesNotFitIntoMemory() {
        Trainer small = workers(2).resources(Resources.cpus(0.25).memory(Bytes.mebi(1)));
        assertEquals(2, fit(small, PLAIN).values().size(), "a reservation that is too small is no limit");
        Boosting manyClasses = classifier(Map.of("objective", "multi:softprob", "num_class", 10_000_000));
        assertRefused(
                Code.XGBOOST_TOO_LARGE,
                "10000000 classes or targets need at least",
                workers(2),
                worker -> manyClasses.train(worker, Samples.rows(100_000, 8, 0), VALIDATION));
    }

    @Test
    void rowsThatCannotBeReadAreTriedAgain() {
        String missing = folder.resolve("missing.txt") + "?format=libsvm";
        var failure = assertThrows(
                TrainException.class,
                () -> workers(1)
                        .retry(Retry.times(1))
                        .fit(mobula, "missing", worker -> PLAIN.train(worker, () -> new DMatrix(missing), VALIDATION)));
        assertEquals(1, failure.restarts(), failure.getMessage());
    }

    @Test
    void reportsEveryMetricOfEveryRound() {
        Result<Model> result = fit(workers(2), classifier(Map.of("eval_metric", List.of("logloss", "error"))));
        assertEquals(30, result.reports().size());
        for (Report report : result.reports()) {
            Round round = report.first(Round.class);
            assertEquals(report.step(), round.round());
            assertEquals("error", round.metric());
            assertEquals(
                    Set.of("training-logloss", "validation-logloss"),
                    round.others().keySet());
        }
    }

    @Test
    void earlyStoppingReturnsTheBestRoundAlsoAfterAResume() {
        Boosting overfitting = classifier(Map.of("eta", 0.8)).earlyStopping(8);
        Result<Model> whole = fit(workers(2), overfitting.rounds(500));
        Round best = rounds(whole).stream()
                .min(Comparator.comparingDouble(Round::validation))
                .orElseThrow();
        assertEquals(best.round() + 8, whole.reports().size());
        assertEquals(best.validation(), loss(whole.value().predict(VALIDATION)), 1e-5);

        fit(resuming(2), overfitting.rounds(best.round() + 3));
        Result<Model> resumed = fit(resuming(2), overfitting.rounds(500));
        assertEquals(5, resumed.reports().size());
        assertArrayEquals(whole.value().predict(VALIDATION), resumed.value().predict(VALIDATION));
    }

    @Test
    void aResumedTrainingDrawsTheSameRowsAndColumns() {
        Boosting random = classifier(Map.of("subsample", 0.7, "colsample_bytree", 0.7));
        fit(resuming(2), random.rounds(12));
        assertArrayEquals(
                fit(workers(2), random).value().predict(VALIDATION),
                fit(resuming(2), random).value().predict(VALIDATION));
    }

    @Test
    void aCheckpointContinuesOnAnotherNumberOfRanks() {
        Round before = rounds(fit(resuming(3), PLAIN.rounds(5))).getLast();
        List<Round> after = rounds(fit(resuming(2), PLAIN));
        assertEquals(6, after.getFirst().round());
        assertTrue(after.getFirst().training() < before.training());
    }

    @Test
    void ranksMayHaveFewRowsOrNone() {
        Result<Model> result = workers(3).fit(mobula, "uneven", worker -> {
            int rank = worker.rank();
            return PLAIN.train(
                    apart(worker),
                    TRAINING.select(row -> rank == (row < 3 ? 1 : 2)),
                    VALIDATION.select(_ -> rank == 1));
        });
        double loss = loss(result.value().predict(VALIDATION));
        assertEquals(rounds(fit(workers(1), PLAIN)).getLast().validation(), loss, 0.01);
        assertEquals(loss, rounds(result).getLast().validation(), 1e-5);
    }

    record Point(float x) {}

    @Test
    void trainsOnTheSharesOfADatasetWithFewerRowsThanRanks() {
        Dataset<Point> data = Dataset.ofRows(List.of(new Point(0), new Point(1)));
        Result<Model> result = workers(3).fit(mobula, "points", worker -> {
            Table share = Table.of(worker.share(data), 1, point -> new float[] {point.x()}, Point::x);
            return Boosting.of(Map.of("min_child_weight", 0)).train(worker, share, share);
        });
        assertEquals(0, rounds(result).getLast().validation(), 0.01);
    }

    @Test
    void refusesDataWithoutRowsOrWithOtherColumns() {
        assertRefused(
                Code.XGBOOST_BAD_DATA,
                "There are no training rows",
                workers(2),
                worker -> PLAIN.train(worker, TRAINING.select(_ -> false), VALIDATION));
        assertRefused(
                Code.XGBOOST_BAD_DATA,
                "Rank 1 has 9 features, but rank 0 has 8",
                workers(2),
                worker -> PLAIN.train(worker, Samples.rows(50, 8 + worker.rank(), 0), VALIDATION));
        assertRefused(
                Code.XGBOOST_BAD_DATA,
                "The validation rows have 5 features",
                workers(1),
                worker -> PLAIN.train(worker, TRAINING, Samples.rows(50, 5, 0)));
        assertRefused(
                Code.XGBOOST_BAD_DATA,
                "could not read the training rows",
                workers(1),
                worker -> PLAIN.train(worker, Table.of(new float[1], 1, new float[] {Float.NaN}), VALIDATION));
    }

    @Test
    void aBadLabelOnOneRankEndsTheOthersAndIsNamedAsTheCause() {
        assertRefused(
                Code.XGBOOST_FAILED,
                "rank 1 (",
                workers(3),
                worker -> PLAIN.train(
                        apart(worker),
                        worker.rank() == 1 ? Table.of(new float[8], 8, new float[] {7}) : TRAINING,
                        VALIDATION));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "learning_rate=0.1 reg_lambda=2 alpha=1 gamma=1 max_bin=64 scale_pos_weight=2 base_score=0.4",
                "tree_method=approx device=cpu random_state=3 n_jobs=1 verbosity=0 num_parallel_tree=2",
                "grow_policy=lossguide max_leaves=8 monotone_constraints=(0,0,1) eval_metric=auc",
                "booster=dart rate_drop=0.1",
                "booster=gblinear lambda=1",
                "objective=reg:quantileerror quantile_alpha=0.5"
            })
    void acceptsUsualParameters(String pairs) {
        Map<String, String> parameters = new HashMap<>(Map.of("objective", "binary:logistic"));
        for (String pair : pairs.split(" ", -1)) parameters.put(pair.split("=", -1)[0], pair.split("=", -1)[1]);
        Boosting boosting = Boosting.of(parameters).rounds(3).earlyStopping(1);
        assertEquals(2_000, fit(workers(2), boosting).value().predict(VALIDATION).length);
    }

    @Test
    void refusesBadParameters() {
        Map.of(
                        "XGBoost does not use max_dept", Map.of("max_dept", 3),
                        "max_depth", Map.of("max_depth", "deep"),
                        "subsample", Map.of("subsample", 2),
                        "Unknown objective function: `binary`", Map.of("objective", "binary"),
                        "eta and learning_rate are the same parameter", Map.of("eta", 0.1, "learning_rate", 0.2),
                        "The device is cuda", Map.of("device", "cuda"),
                        "Unknown metric function acc", Map.of("eval_metric", "acc"))
                .forEach((text, parameter) -> assertRefused(
                        Code.XGBOOST_BAD_PARAMETER,
                        text,
                        workers(2),
                        worker -> trainOnShards(classifier(parameter), worker)));
    }

    @Test
    void refusesTheCheckpointOfAnotherModel() {
        fit(resuming(2), PLAIN.rounds(2));
        assertRefused(
                Code.XGBOOST_OTHER_MODEL,
                "it has the objective binary:logistic instead of reg:squarederror",
                resuming(2),
                worker -> trainOnShards(classifier(Map.of("objective", "reg:squarederror")), worker));
        assertRefused(
                Code.XGBOOST_OTHER_MODEL,
                "it has 8 features instead of 5",
                resuming(2),
                worker -> PLAIN.train(worker, Samples.rows(50, 5, 0), Samples.rows(50, 5, 1)));
    }

    @Test
    void refusesACheckpointWithOtherFeatureNames() {
        resuming(1)
                .fit(
                        mobula,
                        "test",
                        worker -> PLAIN.rounds(2).train(worker, named("a", "b", "c"), named("a", "b", "c")));
        assertRefused(
                Code.XGBOOST_OTHER_MODEL,
                "the feature b instead of c in column 1",
                resuming(1),
                worker -> PLAIN.train(worker, named("a", "c", "b"), named("a", "c", "b")));
    }

    @Test
    void refusesACheckpointWithTooManyRounds() {
        fit(resuming(1), PLAIN.rounds(3));
        assertRefused(
                Code.XGBOOST_OTHER_MODEL,
                "it has 3 rounds, more than rounds(2)",
                resuming(1),
                worker -> trainOnShards(PLAIN.rounds(2), worker));
    }

    @Test
    void refusesColumnsInAnotherOrder() {
        assertRefused(
                Code.XGBOOST_BAD_DATA,
                "The validation rows have the feature c instead of b in column 1",
                workers(1),
                worker -> PLAIN.train(worker, named("a", "b", "c"), named("a", "c", "b")));
        assertRefused(Code.XGBOOST_BAD_DATA, "differ between the ranks", workers(2), worker -> {
            Rows rows = worker.rank() == 0 ? named("a", "b", "c") : named("a", "c", "b");
            return PLAIN.train(worker, rows, rows);
        });
    }

    @Test
    @Tag("drill")
    void predictsOnlyForTheColumnsOfTheModel() {
        Model model = workers(1)
                .<Model>fit(
                        mobula,
                        "test",
                        worker -> PLAIN.earlyStopping(1).train(worker, named("a", "b", "c"), named("a", "b", "c")))
                .value();
        assertArrayEquals(model.predict(named("a", "b", "c")), model.predict(Samples.rows(50, 3, 0)));
        Map.of(
                        "The rows have 2 features, but the model has 3", Table.of(new float[2], 2, new float[1]),
                        "The rows have 4 features, but the model has 3", Samples.rows(5, 4, 0),
                        "The rows have the feature c instead of b in column 1", named("a", "c", "b"))
                .forEach((text, rows) -> {
                    var refusal = assertThrows(BoostingException.class, () -> model.predict(rows));
                    assertEquals(Code.XGBOOST_BAD_DATA, refusal.code());
                    assertTrue(refusal.getMessage().contains(text), refusal.getMessage());
                });
    }

    private static Rows named(String... features) {
        return () -> {
            DMatrix matrix = Samples.rows(50, features.length, 0).toMatrix();
            matrix.setFeatureNames(features);
            return matrix;
        };
    }

    @Test
    void refusesACheckpointThatIsNoModel() {
        resuming(1).fit(mobula, "test", worker -> {
            worker.report(new Depth(1), new byte[] {1, 2, 3, 4});
            return 0;
        });
        assertRefused(
                Code.XGBOOST_OTHER_MODEL,
                "it is not a model of XGBoost",
                resuming(1),
                worker -> trainOnShards(PLAIN, worker));
    }

    record Depth(@IntRange(min = 1, max = 4) int depth) {}

    @Test
    void aTrialIsPausedAndContinuedWithTheSameResult() {
        var results = Tuner.over(SearchSpace.of(Depth.class))
                .minimize(Round::validation)
                .trials(4)
                .distinct()
                .scheduler(Scheduler.asha(30, 10, 2))
                .display(Display.NONE)
                .fit(
                        mobula,
                        "depth",
                        (config, trial) ->
                                classifier(Map.of("max_depth", config.depth())).train(trial, TRAINING, VALIDATION));
        assertEquals(4, results.best().config().depth());
        assertEquals(rounds(fit(workers(1), PLAIN)), results.best().reports());
        assertEquals(TrialStatus.STOPPED, results.best(4).getLast().status());
        Model saved = Model.of(results.best().checkpoint(byte[].class).orElseThrow());
        assertEquals(results.best().last().validation(), loss(saved.predict(VALIDATION)), 1e-5);
    }

    @Test
    void aMissingNativeLibraryIsExplainedEveryTime() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (Class<?> type : List.of(Table.class, CodedException.class, RestartAdvice.class, DMatrix.class, Log.class))
            classPath.add(type.getProtectionDomain().getCodeSource().getLocation());
        try (var loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            public InputStream getResourceAsStream(String name) {
                return name.startsWith("lib/") ? null : super.getResourceAsStream(name);
            }
        }) {
            Class<?> table = loader.loadClass(Table.class.getName());
            Object rows = table.getMethod("of", float[].class, int.class, float[].class)
                    .invoke(null, new float[1], 1, new float[1]);
            for (int call = 0; call < 2; call++) {
                String message = assertThrows(
                                Exception.class,
                                () -> table.getMethod("toMatrix").invoke(rows))
                        .getCause()
                        .getMessage();
                assertTrue(message.matches(".*was not found inside JAR.*\\[XGBOOST_NOT_LOADED]"), message);
            }
        }
    }
}

package io.mobula.xgboost;

import static io.mobula.xgboost.Samples.TRAINING;
import static io.mobula.xgboost.Samples.VALIDATION;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.train.Progress;
import io.mobula.train.Result;
import io.mobula.train.TrainException;
import io.mobula.train.TrainLoop;
import io.mobula.train.Trainer;
import io.mobula.train.checkpoint.Checkpoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import ml.dmlc.xgboost4j.java.Booster;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoost;
import ml.dmlc.xgboost4j.java.XGBoostError;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranks on one machine build the model of plain XGBoost, without Rabit. */
@EnabledIfSystemProperty(named = "tests.models", matches = "true")
class OneMachineTest {
    private static final int FEATURES = 700;
    private static final int GROUP = 10;

    @AutoClose
    private final Mobula mobula = Mobula.connect(ConnectOptions.embedded());

    private static Trainer workers(int count) {
        return Trainer.workers(count).resources(Resources.cpus(0.25)).display(Trainer.Display.NONE);
    }

    /** Rows with missing values, weights and margins. From 500 rows on, they need several pieces of a transfer. */
    private static DMatrix matrix(boolean ranking, int from, int to) throws XGBoostError {
        int rows = to - from;
        var values = new float[rows * FEATURES];
        var labels = new float[rows];
        var margins = new float[rows];
        var weights = new float[ranking ? rows / GROUP : rows];
        for (int i = 0; i < values.length; i++) {
            int place = from * FEATURES + i;
            values[i] = place % 11 == 0 ? Float.NaN : (float) Math.rint(4 * Math.sin(place));
        }
        for (int i = 0; i < rows; i++) {
            labels[i] = (from + i) % 3 == 0 ? 1 : 0;
            margins[i] = (from + i) % 7 / 10f;
        }
        for (int i = 0; i < weights.length; i++) weights[i] = 1 + ((ranking ? from / GROUP : from) + i) % 4;
        var matrix = new DMatrix(values, rows, FEATURES, Float.NaN);
        if (rows == 0) return matrix;
        matrix.setLabel(labels);
        matrix.setBaseMargin(margins);
        if (ranking)
            matrix.setGroup(IntStream.range(0, rows / GROUP).map(_ -> GROUP).toArray());
        matrix.setWeight(weights);
        return matrix;
    }

    @ParameterizedTest
    @ValueSource(strings = {"binary:logistic", "rank:ndcg"})
    void allRanksReturnTheModelOfPlainXgboost(String objective) throws Exception {
        boolean ranking = objective.startsWith("rank");
        Map<String, Object> parameters = Map.of("objective", objective, "max_depth", 3, "nthread", 1);
        DMatrix all = matrix(ranking, 0, 800);
        Booster plain = XGBoost.train(all, parameters, 4, Map.of(), null, null);
        Rows unseen = () -> matrix(ranking, 800, 900);
        float[][] expected = Model.of(plain.toByteArray()).predict(unseen);
        plain.dispose();
        all.dispose();

        Boosting boosting = Boosting.of(parameters).rounds(4).checkpointEvery(3);
        int[] starts = {0, 0, 100, 700, 800};
        Result<Model> result = workers(4).fit(mobula, "plain", worker -> {
            Rows rows = () -> matrix(ranking, starts[worker.rank()], starts[worker.rank() + 1]);
            return boosting.train(worker, rows, rows);
        });

        for (Model model : result.values()) assertArrayEquals(expected, model.predict(unseen));
        assertEquals(4, result.reports().size());
        result.reports()
                .forEach(report -> assertEquals(1, Set.copyOf(report.metrics()).size(), "all report the same"));
    }

    private static TrainLoop<Model> onShards(Boosting boosting) {
        return worker -> boosting.train(
                worker, TRAINING.shard(worker.rank(), worker.size()), VALIDATION.shard(worker.rank(), worker.size()));
    }

    @Test
    void aResumedTrainingEndsWithTheSameModel(@TempDir Path folder) {
        Boosting boosting = Samples.classifier(Map.of("subsample", 0.7, "eval_metric", "auc"));
        Trainer resuming = workers(2).checkpoints(Checkpoints.in(folder).resume());
        resuming.fit(mobula, "test", onShards(boosting.rounds(5)));
        Result<Model> resumed = resuming.fit(mobula, "test", onShards(boosting.rounds(8)));
        assertEquals(3, resumed.reports().size());
        assertArrayEquals(
                workers(2)
                        .fit(mobula, "whole", onShards(boosting.rounds(8)))
                        .value()
                        .predict(VALIDATION),
                resumed.value().predict(VALIDATION));
    }

    @Test
    void refusesMarginsThatOnlySomeRanksHave() {
        TrainLoop<Model> loop = worker -> {
            Rows rows = () -> {
                DMatrix matrix = VALIDATION.toMatrix();
                if (worker.rank() == 0) matrix.setBaseMargin(new float[VALIDATION.rows()]);
                return matrix;
            };
            return Samples.classifier(Map.of()).train(worker, rows, rows);
        };
        String message = assertThrows(TrainException.class, () -> workers(2).fit(mobula, "margins", loop))
                .getMessage();
        assertTrue(message.contains("The rows of rank 1 have no base_margin"), message);
    }

    @Test
    void nothingListensOnAllAddresses() {
        assumeTrue(Files.exists(Path.of("/proc/net/tcp")));
        Set<String> before = openListeners();
        Set<String> during = new HashSet<>();
        workers(2)
                .onProgress(event -> {
                    if (event instanceof Progress.Reported) during.addAll(openListeners());
                })
                .fit(mobula, "ports", onShards(Samples.classifier(Map.of()).rounds(3)));
        during.removeAll(before);
        assertEquals(Set.of(), during);
    }

    /** The addresses of this process's sockets that listen on all addresses. */
    private static Set<String> openListeners() {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            Set<String> own = new HashSet<>();
            descriptors.forEach(descriptor -> {
                try {
                    own.add(Files.readSymbolicLink(descriptor).toString());
                } catch (IOException closedMeanwhile) {
                    // It does not listen any more.
                }
            });
            Set<String> found = new HashSet<>();
            for (Path table : Set.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
                if (!Files.exists(table)) continue;
                for (String line : Files.readAllLines(table)) {
                    String[] fields = line.strip().split(" +", -1);
                    if (fields[3].equals("0A")
                            && fields[1].matches("0+:.*")
                            && own.contains("socket:[" + fields[9] + "]")) found.add(fields[1]);
                }
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

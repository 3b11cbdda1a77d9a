package io.mobula.xgboost;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.train.Result;
import io.mobula.train.Trainer;
import java.util.Map;
import java.util.stream.IntStream;
import ml.dmlc.xgboost4j.java.DMatrix;
import ml.dmlc.xgboost4j.java.XGBoostError;

/**
 * Measures what limits {@link BoostingBench}: the same rounds without Mobula and without Rabit, on all rows, and on two
 * halves at the same time. Then compares the models of one and two workers on several data sets.
 */
final class BoostingBaseline {
    private static final Map<String, Object> PARAMETERS = Map.of("objective", "binary:logistic", "max_depth", 6);

    private BoostingBaseline() {}

    public static void main(String[] arguments) {
        Table training = Samples.rows(500_000, 28, 1);
        Table validation = Samples.rows(50_000, 28, 2);
        for (int i = 0; i < 3; i++) {
            System.out.printf(
                    "later rounds: all rows %.2f s, one half alone %.2f s, two halves at once %.2f s%n",
                    laterRoundsSeconds(training, validation),
                    laterRoundsSeconds(training.shard(0, 2), validation.shard(0, 2)),
                    IntStream.range(0, 2)
                            .parallel()
                            .mapToDouble(half -> laterRoundsSeconds(training.shard(half, 2), validation.shard(half, 2)))
                            .max()
                            .orElseThrow());
        }
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            for (int seed = 0; seed < 5; seed++)
                System.out.printf(
                        "data set %d: best log loss of 1 worker %.4f, with one bin fewer %.4f, of 2 workers %.4f%n",
                        seed,
                        bestLoss(mobula, 1, 256, seed),
                        bestLoss(mobula, 1, 255, seed),
                        bestLoss(mobula, 2, 256, seed));
        }
    }

    private static double laterRoundsSeconds(Table training, Table validation) {
        try {
            DMatrix rows = training.toMatrix();
            DMatrix held = validation.toMatrix();
            try (var booster = NativeBooster.create(rows, held)) {
                booster.set(Parameters.withDefaults(Parameters.of(PARAMETERS), 1));
                booster.boost(1, rows, held);
                long startNanos = System.nanoTime();
                for (int round = 2; round <= 40; round++) booster.boost(round, rows, held);
                return (System.nanoTime() - startNanos) / 1e9;
            } finally {
                rows.dispose();
                held.dispose();
            }
        } catch (XGBoostError e) {
            throw new IllegalStateException(e);
        }
    }

    private static double bestLoss(Mobula mobula, int workers, int bins, int seed) {
        Boosting boosting = Samples.classifier(Map.of("max_depth", 6, "max_bin", bins))
                .rounds(500)
                .earlyStopping(20);
        Result<Model> result = Trainer.workers(workers)
                .display(Trainer.Display.NONE)
                .fit(
                        mobula,
                        "quality",
                        worker -> boosting.train(
                                worker,
                                Samples.rows(50_000, 28, 2L * seed).shard(worker.rank(), workers),
                                Samples.rows(50_000, 28, 2L * seed + 1).shard(worker.rank(), workers)));
        return result.reports().stream()
                .mapToDouble(report -> report.first(Round.class).validation())
                .min()
                .orElseThrow();
    }
}

package io.mobula.examples.xgboost;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.tune.IntRange;
import io.mobula.tune.LogUniform;
import io.mobula.tune.Results;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Tuner;
import io.mobula.tune.Uniform;
import io.mobula.xgboost.Boosting;
import io.mobula.xgboost.Model;
import io.mobula.xgboost.Round;
import io.mobula.xgboost.Table;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;

/** Searches XGBoost's parameters, tests the best model, and writes it with a report to the folder in the argument. */
public final class Main {
    private static final int ROUNDS = 90;

    /** The search space. */
    record Config(
            @LogUniform(min = 0.01, max = 1) double rate,
            @IntRange(min = 2, max = 8) int depth,
            @LogUniform(min = 0.1, max = 30) double minChildWeight,
            @Uniform(min = 0.5, max = 1) double rows,
            @Uniform(min = 0.1, max = 1) double columns) {

        Boosting boosting() {
            return Boosting.of(Map.of(
                            "objective", "multi:softmax",
                            "num_class", 10,
                            "eval_metric", "mlogloss",
                            "eta", rate,
                            "max_depth", depth,
                            "min_child_weight", minChildWeight,
                            "subsample", rows,
                            "colsample_bytree", columns))
                    .rounds(ROUNDS);
        }
    }

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createDirectories(Path.of(arguments.length > 0 ? arguments[0] : "target/xgboost-sweep"));
        try (Mobula mobula = Mobula.connect()) {
            run(mobula, folder, System.out);
        }
    }

    static void run(Mobula mobula, Path folder, PrintStream out) throws IOException {
        Table digits = Digits.read();
        // Stored once, and fetched once by each node.
        ObjectRef<Table> training = mobula.put(digits.select(row -> row % 5 < 3));
        ObjectRef<Table> validation = mobula.put(digits.select(row -> row % 5 == 3));
        Table test = digits.select(row -> row % 5 == 4);

        Results<Config, Round> results = Tuner.over(SearchSpace.of(Config.class))
                .minimize(Round::validation)
                .search(Search.tpe())
                .scheduler(Scheduler.asha(ROUNDS, 10, 3).eager()) // the best third goes on after rounds 10 and 30
                .trials(60)
                .concurrency(4) // TPE learns only from trials that have reported
                .fit(
                        mobula,
                        "digits",
                        (config, trial) -> config.boosting().train(trial, training.get(), validation.get()));

        out.println("\nThe best trials:");
        results.best(3)
                .forEach(trial -> out.printf(
                        "  %s  log loss %.4f  %s%n", trial.id(), trial.last().validation(), trial.config()));
        out.println("The share of the differences that each parameter explains:");
        results.importance().forEach((parameter, share) -> out.printf("  %-15s %3.0f%%%n", parameter, 100 * share));

        float[][] predicted =
                Model.of(results.best().checkpoint(byte[].class).orElseThrow()).predict(test);
        long right = IntStream.range(0, test.rows())
                .filter(row -> predicted[row][0] == test.label(row))
                .count();
        out.printf("The best model reads %d of %d test images correctly.%n", right, test.rows());

        results.saveCheckpoint(folder.resolve("model.ubj"));
        results.toHtml(folder.resolve("report.html"));
        out.println("Wrote model.ubj and report.html to " + folder.toAbsolutePath());
    }
}

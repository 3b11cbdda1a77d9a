package io.mobula.examples.flights;

import io.mobula.api.Mobula;
import io.mobula.data.*;
import io.mobula.serve.Serve;
import io.mobula.train.feature.*;
import io.mobula.tune.*;
import io.mobula.workflow.*;
import io.mobula.xgboost.*;
import java.io.IOException;
import java.nio.file.Path;
import java.util.*;

/** Learns from January and February which flights are late, serves the model, and scores the later flights. */
public final class Main {
    record Config(
            @LogUniform(min = 0.05, max = 0.5) double rate,
            @IntRange(min = 3, max = 8) int depth) {
        Boosting boosting() {
            return Boosting.of(Map.of("objective", "binary:logistic", "eta", rate, "max_depth", depth))
                    .rounds(45);
        }
    }

    public static void main(String[] arguments) throws IOException {
        try (Mobula mobula = Mobula.connect();
                Serve serve = Serve.on(mobula).http(8000)) {
            run(mobula, serve, arguments.length > 0 ? arguments[0] : "flights-3m.parquet", Path.of("target/delays"));
            serve.await();
        }
    }

    static void run(Mobula mobula, Serve serve, String file, Path folder) throws IOException {
        DataTable flights = DataTable.parquet(file)
                .withColumn("hour", "hour(date)")
                .withColumn("weekday", "isodow(date)")
                .withColumn("late", "delay > 15");
        List<DataTable> parts = flights.where("month(date) <= 2").split(0.8, 0.2);
        Features airports = Features.categories("origin", "destination").unknownAsMissing();
        FeatureEncoder encoder =
                parts.get(0).fitEncoder(mobula, airports, Features.numbers("distance", "hour", "weekday"));
        EncodedData training = parts.get(0).encode(mobula, encoder, "late");
        EncodedData validation = parts.get(1).encode(mobula, encoder, "late");

        Result<Config, Round> best = Tuner.over(SearchSpace.of(Config.class))
                .minimize(Round::validation)
                .scheduler(Scheduler.asha(45, 5, 3))
                .trials(9)
                .seed(1)
                .fit(mobula, "delays", (config, trial) -> config.boosting().train(trial, training, validation))
                .best();
        Predictor predictor = Predictor.of(Model.of(best), encoder);

        Models models = Models.on(mobula);
        var files = FolderSnapshot.save(
                ArtifactStore.folder(folder.resolve("store")), predictor.save(folder.resolve("model")));
        ModelVersion added =
                models.add("delays", files, Map.of("logloss", best.last().validation()));
        models.setAlias("delays", "champion", added.number());
        serve.model("delays@champion").deploy();

        long scored = flights.where("month(date) > 2")
                .withPrediction("risk", predictor)
                .writeParquet(mobula, folder.resolve("scores").toString(), IfExists.REPLACE);
        IO.println("Scored " + scored + " flights. Version " + added.number() + " answers at " + serve.uri());
    }
}

package io.mobula.xgboost;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.resource.Strategy;
import io.mobula.train.Progress;
import io.mobula.train.Result;
import io.mobula.train.TrainException;
import io.mobula.train.TrainLoop;
import io.mobula.train.Trainer;
import io.mobula.train.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures XGBoost on a cluster of two nodes on this machine. The first argument chooses what:
 *
 * <ul>
 *   <li>{@code speed [ROWS]}: one worker against two, in turns with plain XGBoost
 *   <li>{@code deaths [ROWS]}: the cost of a killed worker
 *   <li>{@code quality}: the loss of one and of two workers, in this JVM
 *   <li>{@code memory}: the memory, threads and open files of this JVM over many runs, on Linux
 * </ul>
 */
final class BoostingBench {
    private static final int FEATURES = 28;
    private static final int ROUNDS = 15;
    private static final int KILL_AFTER = 10;
    /** A job that has run this long finds a spare JVM on each node again. */
    private static final Duration UNTIL_SPARE = Duration.ofSeconds(10);

    private static final Map<String, Object> PARAMETERS = Map.of("objective", "binary:logistic", "max_depth", 6);
    private static final Boosting BOOSTING = Boosting.of(PARAMETERS).rounds(ROUNDS);

    private BoostingBench() {}

    public static void main(String[] arguments) throws Exception {
        int rows = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 500_000;
        switch (arguments.length > 0 ? arguments[0] : "speed") {
            case "speed" -> speed(rows);
            case "deaths" -> deaths(rows);
            case "quality" -> quality();
            case "memory" -> memory();
            default -> throw new IllegalArgumentException("Choose speed, deaths, quality or memory");
        }
    }

    private record Data(ObjectRef<Table> training, ObjectRef<Table> validation) {
        static Data put(Mobula mobula, int rows) {
            return new Data(
                    mobula.put(Samples.rows(rows, FEATURES, 1)), mobula.put(Samples.rows(rows / 10, FEATURES, 2)));
        }

        Model train(Boosting boosting, Worker worker) throws IOException, InterruptedException {
            return boosting.train(
                    Samples.apart(worker),
                    training.get().shard(worker.rank(), worker.size()),
                    validation.get().shard(worker.rank(), worker.size()));
        }
    }

    private static Trainer workers(int count) {
        return Trainer.workers(count).display(Trainer.Display.NONE);
    }

    private static void warmUp(Mobula mobula) {
        Data few = Data.put(mobula, 1_000);
        workers(2).strategy(Strategy.STRICT_SPREAD).fit(mobula, "warm-up", worker -> few.train(BOOSTING, worker));
    }

    private static void speed(int rows) throws Exception {
        try (Mobula mobula = Mobula.connect()) {
            warmUp(mobula);
            Data data = Data.put(mobula, rows);
            var plain = new BoostingBaseline(PARAMETERS, ROUNDS, data.training.get(), data.validation.get());
            for (int i = 0; i < 3; i++) {
                System.out.printf(
                        "plain XGBoost, ms per round: 2 threads %.0f, 1 thread %.0f%n",
                        plain.allRows(2), plain.allRows(1));
                for (int count = 1; count <= 2; count++) {
                    List<Double> at =
                            reportSeconds(mobula, workers(count), _ -> {}, worker -> data.train(BOOSTING, worker));
                    System.out.printf(
                            "%d workers: %.0f ms per round; the first round ends after %.1f s%n",
                            count, (at.getLast() - at.getFirst()) * 1000 / (ROUNDS - 1), at.getFirst());
                }
                System.out.printf(
                        "plain XGBoost, ms per round: 2 halves with Rabit %.0f, unconnected %.0f%n",
                        plain.halvesWithRabit(), plain.unconnectedHalves());
            }
        }
    }

    /** Each kill has a job of its own, because a node waits longer after each further death of a job's process. */
    private static void deaths(int rows) throws IOException, InterruptedException {
        Path pidFile = Files.createTempFile("xgboost-bench", ".pid");
        try {
            for (int victim : new int[] {0, 1, 0, 1}) {
                try (Mobula mobula = Mobula.connect()) {
                    Data data = Data.put(mobula, rows);
                    warmUp(mobula);
                    Thread.sleep(UNTIL_SPARE);
                    System.out.printf(
                            "rank %d killed: the next round ends %.2f s later%n",
                            victim, pauseSeconds(mobula, data, victim, pidFile));
                }
            }
        } finally {
            Files.delete(pidFile);
        }
    }

    /** Kills in the round after a checkpoint, so that no finished round is lost. */
    private static double pauseSeconds(Mobula mobula, Data data, int victim, Path pidFile) {
        String path = pidFile.toString();
        Consumer<Progress> killer = event -> {
            if (event instanceof Progress.Committed(long step) && step == KILL_AFTER) Samples.kill(pidFile);
        };
        List<Double> at = reportSeconds(mobula, workers(2).retry(Retry.times(1)), killer, worker -> {
            if (worker.rank() == victim)
                Files.writeString(Path.of(path), "" + ProcessHandle.current().pid());
            return data.train(BOOSTING, worker);
        });
        return at.get(KILL_AFTER) - at.get(KILL_AFTER - 1);
    }

    /** The time of each report, from the start of the run. */
    private static List<Double> reportSeconds(
            Mobula mobula, Trainer trainer, Consumer<Progress> hook, TrainLoop<Model> loop) {
        List<Double> seconds = new ArrayList<>();
        long startNanos = System.nanoTime();
        trainer.strategy(Strategy.STRICT_SPREAD)
                .onProgress(hook.andThen(event -> {
                    if (event instanceof Progress.Reported) seconds.add((System.nanoTime() - startNanos) / 1e9);
                }))
                .fit(mobula, "bench", loop);
        return seconds;
    }

    /** Slightly different numbers of bins show how much the loss depends on their bounds alone. */
    private static void quality() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            for (int dataSet = 0; dataSet < 5; dataSet++) {
                for (int count = 1; count <= 2; count++) {
                    System.out.printf("data set %d, %d workers, best log loss with 256 to 252 bins:", dataSet, count);
                    for (int bins = 256; bins >= 252; bins--)
                        System.out.printf(" %.4f", bestLoss(mobula, count, bins, dataSet));
                    System.out.println();
                }
            }
        }
    }

    private static double bestLoss(Mobula mobula, int count, int bins, int dataSet) {
        Boosting boosting = Samples.classifier(Map.of("max_depth", 6, "max_bin", bins))
                .rounds(500)
                .earlyStopping(20);
        Result<Model> result = workers(count)
                .fit(
                        mobula,
                        "quality",
                        worker -> boosting.train(
                                Samples.apart(worker),
                                Samples.rows(50_000, FEATURES, 2L * dataSet).shard(worker.rank(), count),
                                Samples.rows(50_000, FEATURES, 2L * dataSet + 1).shard(worker.rank(), count)));
        return result.reports().stream()
                .mapToDouble(report -> report.first(Round.class).validation())
                .min()
                .orElseThrow();
    }

    /** Every second run fails in its first round, while the other rank waits in XGBoost. */
    private static void memory() throws IOException {
        Table rows = Samples.rows(20_000, 28, 1);
        Table badLabel = Table.of(new float[28], 28, new float[] {7});
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            for (int run = 1; run <= 200; run++) {
                boolean fails = run % 2 == 0;
                try {
                    workers(2)
                            .fit(
                                    mobula,
                                    "memory",
                                    worker -> BOOSTING.rounds(3)
                                            .train(
                                                    Samples.apart(worker),
                                                    fails && worker.rank() == 1 ? badLabel : rows,
                                                    rows));
                } catch (TrainException e) {
                    if (!fails) throw e;
                }
                if (run % 25 == 0) printUse(run);
            }
        }
    }

    private static void printUse(int runs) throws IOException {
        List<String> status = Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.matches("(VmRSS|Threads):.*"))
                .toList();
        try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
            System.out.println("after " + runs + " runs: " + status + ", open files: " + files.count());
        }
    }
}

package io.mobula.xgboost;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.train.Progress;
import io.mobula.train.Result;
import io.mobula.train.TrainException;
import io.mobula.train.Trainer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Measures one worker against two, and the cost of a killed worker, on a cluster of two nodes on this machine. With the
 * argument {@code memory}, it shows the memory, threads and open files of this process over many runs, on Linux.
 */
final class BoostingBench {
    private static final int ROUNDS = 40;
    private static final int KILL_AFTER = 20;
    private static final Boosting BOOSTING =
            Samples.classifier(Map.of("max_depth", 6)).rounds(ROUNDS);

    private BoostingBench() {}

    public static void main(String[] arguments) throws IOException {
        if (List.of(arguments).contains("memory")) {
            memory();
            return;
        }
        Path pids = Files.createTempDirectory("xgboost-bench");
        try (Mobula mobula = Mobula.connect()) {
            var data = new Data(mobula.put(Samples.rows(500_000, 28, 1)), mobula.put(Samples.rows(50_000, 28, 2)));
            run(mobula, data, pids, "warm-up", workers(2, 1), _ -> {});
            for (int i = 0; i < 3; i++) {
                run(mobula, data, pids, "1 worker", workers(1, 1), _ -> {});
                run(mobula, data, pids, "2 workers", workers(2, 1), _ -> {});
                run(mobula, data, pids, "1 worker, 2 threads", workers(1, 2), _ -> {});
            }
            for (int victim : new int[] {0, 1, 0, 1})
                run(mobula, data, pids, "rank " + victim + " killed", workers(2, 1), killer(pids, victim));
        } finally {
            for (String rank : List.of("0", "1", "")) Files.deleteIfExists(pids.resolve(rank));
        }
    }

    private record Data(ObjectRef<Table> training, ObjectRef<Table> validation) {}

    private static Trainer workers(int count, double cpus) {
        return Trainer.workers(count).resources(Resources.cpus(cpus)).display(Trainer.Display.NONE);
    }

    private static void run(
            Mobula mobula, Data data, Path pids, String what, Trainer trainer, Consumer<Progress> hook) {
        List<Long> reportedNanos = new ArrayList<>();
        String folder = pids.toString();
        long startNanos = System.nanoTime();
        Result<Model> result = trainer.strategy(Strategy.STRICT_SPREAD)
                .retry(Retry.times(1))
                .onProgress(hook.andThen(event -> {
                    if (event instanceof Progress.Reported) reportedNanos.add(System.nanoTime());
                }))
                .fit(mobula, "bench", worker -> {
                    Files.writeString(
                            Path.of(folder, "" + worker.rank()),
                            "" + ProcessHandle.current().pid());
                    return BOOSTING.train(
                            worker,
                            data.training.get().shard(worker.rank(), worker.size()),
                            data.validation.get().shard(worker.rank(), worker.size()));
                });
        System.out.printf(
                "%-20s fit %.2f s, until round 1 %.2f s, later rounds %.2f s, longest pause %.2f s, log loss %.5f%n",
                what,
                (System.nanoTime() - startNanos) / 1e9,
                (reportedNanos.getFirst() - startNanos) / 1e9,
                (reportedNanos.getLast() - reportedNanos.getFirst()) / 1e9,
                longestPause(reportedNanos) / 1e9,
                result.reports().getLast().first(Round.class).validation());
    }

    private static long longestPause(List<Long> nanos) {
        long longest = 0;
        for (int i = 1; i < nanos.size(); i++) longest = Math.max(longest, nanos.get(i) - nanos.get(i - 1));
        return longest;
    }

    /** Kills in the round after a checkpoint, so that no finished round is lost. */
    private static Consumer<Progress> killer(Path pids, int victim) {
        return event -> {
            if (event instanceof Progress.Committed(long step) && step == KILL_AFTER)
                Samples.kill(pids.resolve("" + victim));
        };
    }

    /** Every second run fails in its first round, while the other rank waits in XGBoost. */
    private static void memory() throws IOException {
        Table rows = Samples.rows(20_000, 28, 1);
        Table badLabel = Table.of(new float[28], 28, new float[] {7});
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            for (int run = 1; run <= 200; run++) {
                boolean fails = run % 2 == 0;
                try {
                    workers(2, 1)
                            .fit(
                                    mobula,
                                    "memory",
                                    worker -> BOOSTING.rounds(3)
                                            .train(worker, fails && worker.rank() == 1 ? badLabel : rows, rows));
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

package io.mobula.xgboost;

import io.mobula.train.RankLayout;
import io.mobula.train.Worker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Generated rows of two classes with noisy labels, and a training on them. */
final class Samples {
    static final Table TRAINING = rows(4_000, 8, 1);
    static final Table VALIDATION = rows(2_000, 8, 2);

    private Samples() {}

    /** The class depends on the first three features. */
    static Table rows(int count, int features, long seed) {
        var random = new SplittableRandom(seed);
        var values = new float[count * features];
        var labels = new float[count];
        for (int i = 0; i < values.length; i++) values[i] = (float) random.nextGaussian();
        for (int row = 0, at = 0; row < count; row++, at += features)
            labels[row] = values[at] * values[at + 1] + values[at + 2] + random.nextGaussian() / 2 > 0 ? 1 : 0;
        return Table.of(values, features, labels);
    }

    static Boosting classifier(Map<String, ?> changes) {
        Map<String, Object> parameters = new HashMap<>(Map.of("objective", "binary:logistic", "max_depth", 4));
        parameters.putAll(changes);
        return Boosting.of(parameters).rounds(30);
    }

    /** The worker of a group that seems to be on several machines, and so uses Rabit. Its own address stays. */
    static Worker apart(Worker worker) {
        RankLayout real = worker.layout();
        List<String> hosts = IntStream.range(0, worker.size())
                .mapToObj(rank -> "machine-" + rank)
                .toList();
        var layout = new RankLayout(real.run(), real.attempt(), real.maxRestarts(), real.nodes(), hosts);
        InvocationHandler calls = (_, method, arguments) -> {
            try {
                return method.getName().equals("layout") ? layout : method.invoke(worker, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (Worker) Proxy.newProxyInstance(Worker.class.getClassLoader(), new Class<?>[] {Worker.class}, calls);
    }

    /** Trains as on several machines. */
    static Model trainOnShards(Boosting boosting, Worker worker) throws IOException, InterruptedException {
        return boosting.train(
                apart(worker),
                TRAINING.shard(worker.rank(), worker.size()),
                VALIDATION.shard(worker.rank(), worker.size()));
    }

    /** Kills the process of a rank, which has written its id to this file. */
    static void kill(Path pidFile) {
        try {
            ProcessHandle.of(Long.parseLong(Files.readString(pidFile)))
                    .orElseThrow()
                    .destroyForcibly();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The log loss on all validation rows. */
    static double loss(float[][] predictions) {
        double sum = 0;
        for (int row = 0; row < VALIDATION.rows(); row++)
            sum -= Math.log(VALIDATION.label(row) == 1 ? predictions[row][0] : 1 - predictions[row][0]);
        return sum / VALIDATION.rows();
    }
}

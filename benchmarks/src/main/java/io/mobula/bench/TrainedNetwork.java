package io.mobula.bench;

import io.mobula.train.TrainLoop;
import io.mobula.train.Worker;
import io.mobula.train.data.Batch;
import io.mobula.train.data.DataPosition;
import io.mobula.train.data.Dataset;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The training loop of the benchmarks: a network with one hidden layer learns the sum of its inputs. It reports each
 * step, and runs until it is interrupted.
 */
record TrainedNetwork(Dataset<float[]> data) implements TrainLoop<Boolean> {
    static final int BATCH_ROWS = 1_024;
    static final int STEPS_PER_CHECKPOINT = 10;

    private static final int INPUTS = 256;
    private static final int HIDDEN = 512;
    /** The index of the first weight of the output layer. */
    private static final int OUTPUT = INPUTS * HIDDEN;

    private static final int SHARDS = 16;
    private static final int SHARD_ROWS = 2_048;
    private static final float RATE = 0.001f;

    /** @param process the id of the rank's process */
    record Metrics(double loss, long process) {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record State(float[] weights, DataPosition position) {}

    static TrainedNetwork create() {
        List<Integer> seeds = IntStream.range(0, SHARDS).boxed().toList();
        return new TrainedNetwork(
                Dataset.of(seeds, _ -> SHARD_ROWS, TrainedNetwork::shard).shuffled(1));
    }

    private static List<float[]> shard(int seed) {
        var random = new Random(seed);
        return Stream.generate(() -> draw(random, INPUTS)).limit(SHARD_ROWS).toList();
    }

    private static float[] draw(Random random, int count) {
        var values = new float[count];
        for (int i = 0; i < count; i++) values[i] = (random.nextFloat() - 0.5f) / 4;
        return values;
    }

    @Override
    public Boolean run(Worker worker) {
        var fresh = new State(draw(new Random(-1), OUTPUT + HIDDEN), DataPosition.START);
        State start = worker.checkpoint(State.class, fresh);
        float[] weights = start.weights;
        var gradient = new float[weights.length];
        for (Batch<float[]> batch :
                worker.batches(data, BATCH_ROWS).from(start.position).untilEpoch(Integer.MAX_VALUE)) {
            Arrays.fill(gradient, 0);
            double loss = 0;
            for (float[] row : batch.rows())
                loss += learn(weights, row, gradient, 1f / batch.rows().size());
            batch.average(gradient);
            for (int i = 0; i < weights.length; i++) weights[i] -= RATE * gradient[i];
            var metrics = new Metrics(loss, ProcessHandle.current().pid());
            if ((worker.iteration() + 1) % STEPS_PER_CHECKPOINT != 0) worker.report(metrics);
            else worker.report(metrics, new State(weights, batch.next()));
        }
        return true;
    }

    /** Adds the gradient of one row, and returns its part of the loss. */
    private static double learn(float[] weights, float[] row, float[] gradient, float share) {
        var hidden = new float[HIDDEN];
        float error = 0;
        for (float input : row) error -= input;
        for (int unit = 0; unit < HIDDEN; unit++) {
            hidden[unit] = Math.max(0, dot(weights, unit * INPUTS, row));
            error += weights[OUTPUT + unit] * hidden[unit];
        }
        for (int unit = 0; unit < HIDDEN; unit++) {
            gradient[OUTPUT + unit] += share * error * hidden[unit];
            if (hidden[unit] > 0) add(gradient, unit * INPUTS, row, share * error * weights[OUTPUT + unit]);
        }
        return share * error * error;
    }

    private static float dot(float[] weights, int from, float[] row) {
        float sum = 0;
        for (int i = 0; i < row.length; i++) sum += weights[from + i] * row[i];
        return sum;
    }

    private static void add(float[] gradient, int from, float[] row, float factor) {
        for (int i = 0; i < row.length; i++) gradient[from + i] += factor * row[i];
    }
}

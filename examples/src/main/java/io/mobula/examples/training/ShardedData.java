package io.mobula.examples.training;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.train.Result;
import io.mobula.train.Trainer;
import io.mobula.train.data.Batch;
import io.mobula.train.data.DataPosition;
import io.mobula.train.data.Dataset;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Fits a line to points that come in shards of different sizes. A restart continues in the middle of an epoch. */
public final class ShardedData {
    record Point(double x, double y) {}

    record Line(double slope, double intercept) {
        /** The mean gradient of the squared error, for the slope and the intercept. */
        double[] meanGradient(List<Point> points) {
            double[] gradient = new double[2];
            for (Point point : points) {
                double off = slope * point.x + intercept - point.y;
                gradient[0] += off * point.x / points.size();
                gradient[1] += off / points.size();
            }
            return gradient;
        }

        Line minus(double[] gradient) {
            return new Line(slope - gradient[0], intercept - gradient[1]);
        }
    }

    /** The checkpoint. */
    record State(Line line, DataPosition position) {}

    private ShardedData() {}

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            run(mobula, System.out);
        }
    }

    /** Makes up the points of a shard. A real loader would read a file or a table. */
    private static List<Point> load(int shard) {
        return new Random(shard)
                .doubles(500L * shard)
                .mapToObj(x -> new Point(x, 3 * x - 1))
                .toList();
    }

    static void run(Mobula mobula, PrintStream out) {
        Trainer trainer = Trainer.workers(2).resources(Resources.cpus(0.5));
        List<Integer> shards = List.of(1, 2, 3);
        Dataset<Point> data = Dataset.of(mobula, shards, ShardedData::load).shuffled(42);
        Result<Line> result = trainer.fit(mobula, "shards", worker -> {
            State start = worker.checkpoint(State.class, new State(new Line(0, 0), DataPosition.START));
            Line line = start.line();
            var batches = worker.batches(data, 128).from(start.position());
            for (Batch<Point> batch : batches.untilEpoch(10)) {
                double[] gradient = line.meanGradient(batch.rows());
                batch.average(gradient); // now the mean over the rows of all ranks
                line = line.minus(gradient);
                if (batch.index() % 10 == 9 || batch.endsEpoch())
                    worker.report(line, new State(line, batch.next())); // the metrics, and the checkpoint
            }
            return line;
        });
        Line line = result.value();
        out.println(
                String.format(Locale.ROOT, "y = %.2f x %+.2f from %d points", line.slope, line.intercept, data.rows()));
    }
}

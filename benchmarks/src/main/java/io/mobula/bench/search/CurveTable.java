package io.mobula.bench.search;

import io.mobula.tune.Choice;
import io.mobula.tune.LogIntRange;
import io.mobula.tune.LogUniform;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Uniform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The learning curves of a small network. The file has a column for each parameter, and {@code a01} to {@code a27} with the accuracy after each epoch. */
final class CurveTable {
    static final int EPOCHS = 27;
    static final SearchSpace<Network> SPACE = SearchSpace.of(Network.class);

    record Network(
            @LogUniform(min = 1e-4, max = 1) double rate,
            @LogIntRange(min = 4, max = 256) int width,
            @Choice({16, 32, 64, 128}) int batch,
            @Uniform(min = 0, max = 0.98) double momentum,
            @LogUniform(min = 1e-6, max = 1) double l2) {}

    private final List<double[]> points = new ArrayList<>();
    private final List<double[]> curves = new ArrayList<>();
    private final List<String> orders;

    /** @param orderFile has a line for each seed, with the numbers of all rows in a random order */
    CurveTable(Path file, Path orderFile) throws IOException {
        orders = Files.readAllLines(orderFile);
        for (Map<String, String> row : Table.read(file)) {
            points.add(SPACE.pointOf(new Network(
                    Double.parseDouble(row.get("rate")),
                    Integer.parseInt(row.get("width")),
                    Integer.parseInt(row.get("batch")),
                    Double.parseDouble(row.get("momentum")),
                    Double.parseDouble(row.get("l2")))));
            curves.add(IntStream.rangeClosed(1, EPOCHS)
                    .mapToDouble(epoch -> Double.parseDouble(row.get(String.format(Locale.ROOT, "a%02d", epoch))))
                    .toArray());
        }
    }

    int size() {
        return curves.size();
    }

    int seeds() {
        return orders.size();
    }

    /** The order in which a sweep tries the rows. It matters more than the scheduler, so other systems are measured with the same orders. */
    List<Integer> order(int seed) {
        return Stream.of(orders.get(seed).split(",", -1)).map(Integer::valueOf).toList();
    }

    double accuracy(int row, int epoch) {
        return curves.get(row)[epoch - 1];
    }

    /** The lowest final accuracy that is within half a percent of the best. */
    double goal() {
        return curves.stream().mapToDouble(curve -> curve[EPOCHS - 1]).max().orElseThrow() - 0.005 + 1e-9;
    }

    /** The row that stands in for a configuration which is not in the table. */
    int nearest(Network config) {
        double[] point = SPACE.pointOf(config);
        int nearest = 0;
        for (int row = 1; row < size(); row++)
            if (distance(point, points.get(row)) < distance(point, points.get(nearest))) nearest = row;
        return nearest;
    }

    private static double distance(double[] a, double[] b) {
        double sum = 0;
        for (int d = 0; d < a.length; d++) sum += (a[d] - b[d]) * (a[d] - b[d]);
        return sum;
    }
}

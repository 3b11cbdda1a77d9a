import ai.onnxruntime.OnnxTensor;
import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import io.mobula.api.Mobula;
import io.mobula.data.Actors;
import io.mobula.data.DataTable;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/** Mobula's side of the table benchmarks. Runs the job of each input line, and prints its seconds, as table_jobs.py does. */
public class Tables {
    static final int CPUS = Runtime.getRuntime().availableProcessors();
    static final int MODEL_BATCH = 1024;

    record Sale(int shop, int amount, double price) {}

    record Rated(int shop, double revenue, double score) {}

    record Features(long id, int amount, double price) {}

    record Scored(long id, float score) {}

    /** The model in ONNX Runtime, on one thread. */
    static final class Network implements AutoCloseable {
        private final OrtEnvironment onnx = OrtEnvironment.getEnvironment();
        private final OrtSession session;

        Network(String file) throws OrtException {
            onnx.setTelemetry(false);
            try (var options = new OrtSession.SessionOptions()) {
                options.setIntraOpNumThreads(1);
                session = onnx.createSession(file, options);
            }
        }

        FloatBuffer run(float[] features) throws OrtException {
            try (var input = OnnxTensor.createTensor(onnx, FloatBuffer.wrap(features), new long[] {features.length / 2, 2});
                    var output = session.run(Map.of("features", input))) {
                return ((OnnxTensor) output.get(0)).getFloatBuffer();
            }
        }

        List<Scored> score(List<Features> rows) throws OrtException {
            FloatBuffer scores = run(features(rows));
            List<Scored> scored = new ArrayList<>(rows.size());
            for (Features row : rows) scored.add(new Scored(row.id(), scores.get()));
            return scored;
        }

        @Override
        public void close() throws OrtException {
            session.close();
        }
    }

    static float[] features(List<Features> rows) {
        float[] features = new float[2 * rows.size()];
        int next = 0;
        for (Features row : rows) {
            features[next++] = row.amount();
            features[next++] = (float) row.price();
        }
        return features;
    }

    static Rated rate(Sale sale) {
        double score = 1 / (1 + Math.exp(0.3 * sale.amount() - 0.05 * sale.price()));
        return new Rated(sale.shop(), sale.amount() * sale.price(), score);
    }

    static DataTable grouped(DataTable rated) {
        return rated.groupBy("shop").aggregate("sum(revenue) AS revenue", "sum(score) AS score");
    }

    static DataTable table(String job, DataTable sales, String model) {
        return switch (job) {
            case "sql" -> grouped(sales.withColumn("revenue", "amount * price")
                    .withColumn("score", "1 / (1 + exp(0.3e0 * amount - 0.05e0 * price))"));
            case "function" -> grouped(sales.map(Sale.class, Rated.class, Tables::rate));
            case "inference" -> {
                var actors = Actors.of(() -> new Network(model)).count(CPUS).batchSize(MODEL_BATCH);
                yield sales.mapBatches(Features.class, Scored.class, actors, Network::score);
            }
            default -> throw new IllegalArgumentException("No job is called " + job);
        };
    }

    /** The seconds of loaded models for this many rows, one model on each CPU. They read and write nothing. */
    static double plainLoop(String model, float[] batch, long rows) throws Exception {
        List<Network> networks = new ArrayList<>();
        List<Callable<Void>> loops = new ArrayList<>();
        for (int i = 0; i < CPUS; i++) {
            var network = new Network(model);
            networks.add(network);
            loops.add(() -> {
                for (long left = rows / CPUS; left > 0; left -= MODEL_BATCH) network.run(batch);
                return null;
            });
        }
        try (var threads = Executors.newFixedThreadPool(CPUS)) {
            long start = System.nanoTime();
            for (var loop : threads.invokeAll(loops)) loop.get();
            return (System.nanoTime() - start) / 1e9;
        } finally {
            for (Network network : networks) network.close();
        }
    }

    static double seconds(Mobula mobula, String job, String source, String target) throws Exception {
        String model = Path.of(source).resolveSibling("model.onnx").toString();
        DataTable sales = DataTable.parquet(source);
        if (job.equals("plain-loop"))
            return plainLoop(model, features(sales.limit(MODEL_BATCH).toList(mobula, Features.class)), sales.count(mobula));
        long start = System.nanoTime();
        table(job, sales, model).writeParquet(mobula, target);
        return (System.nanoTime() - start) / 1e9;
    }

    public static void main(String[] args) throws Exception {
        try (Mobula mobula = Mobula.connect()) {
            System.out.println("seconds\t0");
            var input = new BufferedReader(new InputStreamReader(System.in));
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String[] words = line.split("\t");
                System.out.println("seconds\t" + seconds(mobula, words[0], words[1], words[2]));
            }
        }
    }
}

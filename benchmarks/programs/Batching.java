import io.mobula.api.Mobula;
import io.mobula.serve.Serve;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Serves two models with and without batches, until the standard input ends. Argument: the port. */
public class Batching {
    record Input(int x) {}

    record Output(float y) {}

    /** A layer with 64 MB of weights. As with real models, reading them takes longer than computing with them. */
    static final class Layer {
        private static final int WIDTH = 4_096;
        private static final int BLOCK = 512;

        private final float[][] weights = new float[WIDTH * WIDTH / BLOCK][BLOCK];

        Layer() {
            var random = new Random(1);
            for (float[] row : weights) for (int i = 0; i < BLOCK; i++) row[i] = random.nextFloat();
        }

        List<Output> all(List<Input> inputs) {
            var sums = new float[inputs.size()][BLOCK];
            for (float[] row : weights)
                for (int n = 0; n < sums.length; n++)
                    add(sums[n], row, inputs.get(n).x());
            return List.of(sums).stream().map(sum -> new Output(sum[0])).toList();
        }

        private static void add(float[] sum, float[] row, float factor) {
            for (int i = 0; i < row.length; i++) sum[i] += factor * row[i];
        }

        Output one(Input input) {
            return all(List.of(input)).getFirst();
        }
    }

    public static void main(String[] arguments) throws Exception {
        try (Mobula mobula = Mobula.connect();
                Serve serve = Serve.on(mobula).http(Integer.parseInt(arguments[0]))) {
            serve.deployment("paced", Layer.class)
                    .maxOngoing(16)
                    .post("/layer/post", Input.class, Layer::one)
                    .postBatched("/layer/batched", Input.class, Layer::all)
                    .post("/echo/post", Input.class, (_, input) -> input)
                    .postBatched("/echo/batched", Input.class, (_, inputs) -> inputs)
                    .deploy(Layer::new);
            serve.deployment("waiting", Layer.class)
                    .maxOngoing(16)
                    .batch(32, Duration.ofMillis(5))
                    .postBatched("/layer/waiting", Input.class, Layer::all)
                    .postBatched("/echo/waiting", Input.class, (_, inputs) -> inputs)
                    .deploy(Layer::new);
            System.out.println("serving");
            System.in.readAllBytes();
        }
    }
}

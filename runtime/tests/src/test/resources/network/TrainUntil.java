import io.mobula.api.Mobula;
import io.mobula.api.resource.Strategy;
import io.mobula.train.Trainer;
import io.mobula.train.collective.Op;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes collective calls on three hosts until the file in its argument exists. */
public class TrainUntil {
    public static void main(String[] arguments) {
        String stop = arguments[0];
        try (Mobula mobula = Mobula.connect()) {
            Trainer.workers(3).strategy(Strategy.STRICT_SPREAD).fit(mobula, "until", worker -> {
                worker.collective().barrier();
                if (worker.rank() == 0) System.out.println("joined");
                // A long array goes around the ring, and so uses the link between any two ranks.
                float[] stopped = new float[100_000];
                while (stopped[0] == 0) {
                    Thread.sleep(20);
                    stopped[0] = Files.exists(Path.of(stop)) ? 1 : 0;
                    worker.collective().allReduce(stopped, Op.SUM);
                }
                return worker.rank();
            });
            System.out.println("finished");
        }
    }
}

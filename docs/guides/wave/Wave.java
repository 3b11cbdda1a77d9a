import io.mobula.api.Mobula;
import io.mobula.tune.*;

static final int EPOCHS = 9;

/** The search space: the model has this many bumps of this width, and learns at this rate. */
record Config(
        @IntRange(min = 2, max = 20) int bumps,
        @LogUniform(min = 0.02, max = 0.5) double width,
        @LogUniform(min = 0.001, max = 0.3) double rate) {}

/** The metric that a trial reports after each epoch. */
record Fit(double error) {}

/** Trains one model. It starts from its checkpoint if it has one, and saves one with each report. */
static void train(Config config, Trial<Fit> trial) throws InterruptedException {
    double[] heights = trial.checkpoint(double[].class).orElseGet(() -> new double[config.bumps()]);
    for (int epoch = trial.iteration(); epoch < EPOCHS; epoch++) {
        for (double x : new Random(epoch).doubles(200).toArray()) {
            double miss = miss(config, heights, x);
            for (int i = 0; i < heights.length; i++) heights[i] -= config.rate() * miss * bump(config, i, x);
        }
        Thread.sleep(100); // stands for real work, and gives you time to interrupt
        var squares = new Random(-1).doubles(100).map(x -> Math.pow(miss(config, heights, x), 2));
        trial.report(new Fit(Math.sqrt(squares.average().orElseThrow())), heights);
    }
}

static void main(String[] arguments) throws IOException {
    var tuner = Tuner.over(SearchSpace.of(Config.class))
            .minimize(Fit::error)
            .trials(Integer.parseInt(arguments[0]))
            .scheduler(Scheduler.asha(EPOCHS, 1, 3)) // keeps the best third after 1 and after 3 epochs
            .seed(1);
    tuner = List.of(arguments).contains("local") ? tuner.resume() : tuner.detached();

    try (Mobula mobula = Mobula.connect()) {
        var results = tuner.fit(mobula, "wave", (config, trial) -> train(config, trial));
        results.toCsv(Path.of("trials.csv"));
        results.saveCheckpoint(Path.of("best.bin"));
        var best = results.best();
        IO.println("%s has %d bumps and an error of %.4f"
                .formatted(best.id(), best.config().bumps(), best.last().error()));
    }
}

/** The difference between the model, a sum of bumps, and the sine wave that it should learn. */
static double miss(Config config, double[] heights, double x) {
    double y = 0;
    for (int i = 0; i < heights.length; i++) y += heights[i] * bump(config, i, x);
    return y - Math.sin(4 * Math.PI * x);
}

static double bump(Config config, int i, double x) {
    return Math.exp(-Math.pow((x - i / (config.bumps() - 1.0)) / config.width(), 2));
}

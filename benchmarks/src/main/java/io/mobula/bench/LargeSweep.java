package io.mobula.bench;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.tune.Choice;
import io.mobula.tune.Display;
import io.mobula.tune.LogUniform;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Tuner;
import io.mobula.tune.Uniform;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures what the recording for the dashboard costs an embedded sweep whose trials only report, and how fast the
 * control API answers for that sweep. Arguments: a {@link Selection} and a {@link Timing}.
 */
final class LargeSweep {
    private static final Benchmark PLAIN =
            Benchmark.seconds("large sweep, not recorded", "10,000 trials with 10 reports each");
    private static final Benchmark RECORDED = Benchmark.seconds("large sweep, recorded", "the same with a dashboard");
    private static final Benchmark PAGES = Benchmark.millis("large sweep, slowest page", "the median of its requests");
    static final List<Benchmark> ROWS = List.of(PLAIN, RECORDED, PAGES);

    private static final int REPORTS = 10;
    private static final int REQUESTS = 21;

    record Config(
            @LogUniform(min = 1e-4, max = 1) double rate,
            @Uniform(min = 0, max = 0.6) double dropout,
            @Choice({32, 64, 128}) int width,
            @Choice(of = {"adam", "sgd"}) String optimizer) {}

    record Epoch(int epoch, double loss) {}

    private LargeSweep() {}

    private static Mobula withDashboard(ConnectOptions options, int port) {
        System.setProperty("mobula.dashboard.port", Integer.toString(port));
        return Mobula.connect(options);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Timing timing = Timing.parse(arguments);
        int trials = timing.size(10_000, 500);
        int port = HttpLoad.freePort();
        String token = UUID.randomUUID().toString();
        ConnectOptions options = ConnectOptions.embedded().withToken(token);
        try (Mobula plain = Mobula.connect(options);
                Mobula recorded = withDashboard(options, port)) {
            double _ = sweepSeconds(plain, trials) + sweepSeconds(recorded, trials); // warms up
            for (int round = 0; round < timing.starts(); round++) {
                PLAIN.report(sweepSeconds(plain, trials));
                RECORDED.report(sweepSeconds(recorded, trials));
            }
            String server = "http://127.0.0.1:" + port;
            String list = new PageTimes(token).get(server + "/api/v1/sweeps?state=succeeded");
            String id = Pattern.compile("sweep\\.large-\\d+")
                    .matcher(list)
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
            var times = new PageTimes(
                    token,
                    Stream.of("", "/trials?sort=-config.rate", "/curves", "/coordinates", "/importance", "/csv")
                            .map(part -> "sweeps/" + id + part)
                            .toArray(String[]::new));
            for (int i = 0; i < REQUESTS; i++) times.ask(server);
            PAGES.report(times.slowestMedian());
        }
    }

    private static double sweepSeconds(Mobula mobula, int trials) {
        long startNanos = System.nanoTime();
        Tuner.over(SearchSpace.of(Config.class))
                .minimize(Epoch::loss)
                .trials(trials)
                .display(Display.NONE)
                .fit(mobula, "large", (config, trial) -> {
                    for (int epoch = 0; epoch < REPORTS; epoch++)
                        trial.report(new Epoch(epoch, config.rate() + config.dropout() / (epoch + 1)));
                });
        return Timing.secondsSince(startNanos);
    }
}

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
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Measures what the recording for the dashboard costs an embedded sweep whose trials only report, and how fast the
 * control API answers for that sweep. Arguments: the number of trials, a free port, and an empty folder.
 */
public final class LargeSweep {
    private static final int REPORTS = 10;
    private static final String TOKEN = UUID.randomUUID().toString();
    private static final int ROUNDS = 3;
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
        int trials = Integer.parseInt(arguments[0]);
        int port = Integer.parseInt(arguments[1]);
        ConnectOptions options =
                ConnectOptions.embedded().withDirectory(Path.of(arguments[2])).withToken(TOKEN);
        try (Mobula plain = Mobula.connect(options);
                Mobula recorded = withDashboard(options, port);
                HttpClient http = HttpClient.newHttpClient()) {
            for (int round = 0; round <= ROUNDS; round++)
                System.out.printf(
                        Locale.ROOT,
                        "%s: not recorded %.2f s, recorded %.2f s%n",
                        round == 0 ? "warm-up" : "round " + round,
                        sweepSeconds(plain, trials),
                        sweepSeconds(recorded, trials));
            String sweeps = "http://127.0.0.1:" + port + "/api/v1/sweeps";
            String id = Pattern.compile("sweep\\.large-\\d+")
                    .matcher(get(http, sweeps + "?state=succeeded"))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
            for (String part :
                    List.of("", "/trials?sort=-config.rate", "/curves", "/coordinates", "/importance", "/csv"))
                printTimes(http, sweeps + "/" + id + part);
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

    private static void printTimes(HttpClient http, String url) throws IOException, InterruptedException {
        double[] millis = new double[REQUESTS];
        int chars = 0;
        for (int i = 0; i < REQUESTS; i++) {
            long startNanos = System.nanoTime();
            chars = get(http, url).length();
            millis[i] = (System.nanoTime() - startNanos) / 1e6;
        }
        double first = millis[0];
        Arrays.sort(millis);
        System.out.printf(
                Locale.ROOT,
                "%s: first %.0f ms, median %.0f ms, %,d characters%n",
                url,
                first,
                millis[REQUESTS / 2],
                chars);
    }

    private static String get(HttpClient http, String url) throws IOException, InterruptedException {
        var answer = http.send(
                HttpRequest.newBuilder(URI.create(url))
                        .header("Authorization", "Bearer " + TOKEN)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) throw new IOException(url + " has answered " + answer.body());
        return answer.body();
    }
}

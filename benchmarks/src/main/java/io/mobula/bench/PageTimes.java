package io.mobula.bench;

import io.mobula.bench.Results.Spread;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Asks the control API for some paths, again and again, and keeps the time of each answer. */
final class PageTimes {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String token;
    private final Map<String, List<Double>> millis = new LinkedHashMap<>();

    /** @param paths those below {@code /api/v1/} */
    PageTimes(String token, String... paths) {
        this.token = token;
        for (String path : paths) millis.put(path, new ArrayList<>());
    }

    /** Asks for each path once. */
    void ask(String server) throws IOException, InterruptedException {
        for (var path : millis.entrySet()) {
            long startNanos = System.nanoTime();
            var _ = get(server + "/api/v1/" + path.getKey());
            path.getValue().add(1e3 * Timing.secondsSince(startNanos));
        }
    }

    String get(String url) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Bearer " + token);
        HttpResponse<String> answer = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() != 200) throw new IOException("GET " + url + " was refused: " + answer.body());
        return answer.body();
    }

    /** The highest of the paths' medians, in milliseconds. */
    double slowestMedian() {
        return millis.values().stream()
                .mapToDouble(times -> Spread.of(times).median())
                .max()
                .orElseThrow();
    }
}

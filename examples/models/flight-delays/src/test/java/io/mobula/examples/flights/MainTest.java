package io.mobula.examples.flights;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.data.DataTable;
import io.mobula.serve.Serve;
import io.mobula.workflow.Models;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MainTest {
    record Flight(LocalDateTime date, long delay, long distance, String origin, String destination) {}

    record Scored(String origin, String destination, long distance, int hour, int weekday, boolean late, float risk) {}

    /** One flight in each hour of four months. Those from the airport ORD are late in the evening. */
    static List<Flight> flights() {
        var random = new Random(1);
        return IntStream.range(0, 120 * 24)
                .mapToObj(hours -> {
                    LocalDateTime date = LocalDateTime.of(2001, 1, 1, 0, 0).plusHours(hours);
                    String origin = List.of("ATL", "ORD", "SFO").get(random.nextInt(3));
                    long delay = origin.equals("ORD") && date.getHour() >= 16 ? 40 : 0;
                    return new Flight(date, delay, random.nextInt(100, 900), origin, "B" + date.getMonthValue() / 4);
                })
                .toList();
    }

    @Test
    void theServerAndTheTableGiveTheSameGoodScores(@TempDir Path folder) throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.strict().withDirectory(folder));
                Serve serve = Serve.on(mobula).http(0);
                HttpClient client = HttpClient.newHttpClient()) {
            String file = folder.resolve("flights").toString();
            DataTable.of(flights()).writeParquet(mobula, file);
            Main.run(mobula, serve, file, folder);

            List<Scored> scores =
                    DataTable.parquet(folder.resolve("scores").toString()).toList(mobula, Scored.class);
            assertEquals(61 * 24, scores.size());
            assertTrue(scores.stream().allMatch(row -> row.late() == (row.risk() > 0.5)));
            assertEquals(1, Models.on(mobula).get("delays@champion").number());

            Scored last = scores.getLast(); // its destination is new to the model
            String row = """
                    {"origin": "%s", "destination": "%s", "distance": %d, "hour": %d, "weekday": %d}""".formatted(last.origin(), last.destination(), last.distance(), last.hour(), last.weekday());
            var request = HttpRequest.newBuilder(serve.uri().resolve("/delays"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(row))
                    .build();
            assertEquals(
                    "{\"prediction\":" + last.risk() + "}",
                    client.send(request, HttpResponse.BodyHandlers.ofString())
                            .body()
                            .strip());
        }
    }
}

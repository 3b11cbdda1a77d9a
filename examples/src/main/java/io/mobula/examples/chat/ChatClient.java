package io.mobula.examples.chat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Talks to the service over HTTP. It repeats a request that got no answer, which is safe because each turn has a number.
 *
 * @param listener is asked for each request, because the listener moves if its node dies
 */
record ChatClient(HttpClient http, Supplier<URI> listener) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(200);

    Conversation.Turn say(String user, int turn, String text) throws IOException, InterruptedException {
        String body = JsonMapper.shared().writeValueAsString(Map.of("text", text));
        return JsonMapper.shared().readValue(send("PUT", user + "/" + turn, body), Conversation.Turn.class);
    }

    List<Conversation.Turn> history(String user) throws IOException, InterruptedException {
        return List.of(JsonMapper.shared().readValue(send("GET", user, ""), Conversation.Turn[].class));
    }

    private String send(String method, String path, String body) throws IOException, InterruptedException {
        for (long start = System.nanoTime(); ; Thread.sleep(PAUSE)) {
            boolean isLate = System.nanoTime() - start > PATIENCE.toNanos();
            HttpRequest request = HttpRequest.newBuilder(listener.get().resolve("/chat/" + path))
                    .header("Content-Type", "application/json")
                    .method(method, HttpRequest.BodyPublishers.ofString(body))
                    .build();
            HttpResponse<String> answer;
            try {
                answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            } catch (IOException noListener) {
                if (isLate) throw noListener;
                continue;
            }
            if (answer.statusCode() == 200) return answer.body();
            if (answer.statusCode() != 503 || isLate)
                throw new IOException(request + " got " + answer.statusCode() + ": " + answer.body());
        }
    }
}

package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Shares one embedded session and one listener among the tests of a class. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SharedServeFixture {
    Mobula mobula;
    Serve serve;
    private HttpClient http;

    @BeforeAll
    void open(@TempDir Path directory) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(directory));
        serve = Serve.on(mobula).http(0);
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    }

    @AfterAll
    void close() {
        http.close();
        serve.close();
        mobula.close();
    }

    /** The status and the body of the answer to a request such as {@code GET /v2}. */
    String ask(String methodAndPath, String body, String... headers) throws Exception {
        String[] parts = methodAndPath.split(" ", 2);
        HttpRequest.Builder request = HttpRequest.newBuilder(serve.uri().resolve(parts[1]))
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) request.headers(headers);
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }
}

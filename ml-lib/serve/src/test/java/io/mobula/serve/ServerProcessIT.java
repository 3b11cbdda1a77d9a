package io.mobula.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.cluster.TestCluster;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The server of a replica on a cluster. */
@Tag("slow")
@Timeout(300)
class ServerProcessIT {
    private static HttpResponse<String> awaitVariable(Serve serve, String name) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            while (true) {
                try {
                    HttpResponse<String> answer = http.send(
                            HttpRequest.newBuilder(serve.uri().resolve("/variable"))
                                    .POST(HttpRequest.BodyPublishers.ofString(name))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString());
                    if (answer.statusCode() == 200) return answer;
                } catch (IOException listenerRestarts) {
                    // Asks again.
                }
                Thread.sleep(100);
            }
        }
    }

    private static String submitEcho(Serve serve, String body) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(serve.uri().resolve("/echo"))
                    .header("Prefer", "respond-async, wait=60")
                    .POST(HttpRequest.BodyPublishers.ofString(body))
                    .build();
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }

    @Test
    void aServerGetsItsGpuAndEndsWhenItsJvmOrItsNodeIsKilled() throws Exception {
        try (var cluster = TestCluster.start(1, "node.resources.gpu=1")) {
            ProcessHandle second;
            try (Mobula mobula = cluster.connect();
                    Serve serve = Serve.on(mobula).http(0).keep()) {
                mobula.secrets().set("key", "a-secret-value");
                TinyServer.on(serve, "tiny", TinyServer.command())
                        .resources(Resources.none().gpus(1))
                        .environmentSecret("KEY", "key")
                        .respondAsync(Duration.ofMinutes(1))
                        .deploy();
                assertEquals("0", awaitVariable(serve, "CUDA_VISIBLE_DEVICES").body());
                assertEquals("unset", awaitVariable(serve, "MOBULA_TOKEN").body());
                HttpResponse<String> secret = awaitVariable(serve, "KEY");
                assertEquals("a-secret-value", secret.body());
                assertEquals("submitted", submitEcho(serve, "submitted"));
                Process logs = cluster.tool("logs", "replica tiny#1").start();
                SharedServeFixture.assertHas(
                        "asked for ***", new String(logs.getInputStream().readAllBytes(), UTF_8));

                ProcessHandle first = ProcessHandle.of(TinyServer.pid(secret)).orElseThrow();
                first.parent().orElseThrow().destroyForcibly();
                ServeFixture.until(() -> TinyServer.isGone(first.pid()));
                second = ProcessHandle.of(TinyServer.pid(awaitVariable(serve, "KEY")))
                        .orElseThrow();
            }
            // Only the node: its executor must notice that, and the watchdog the end of the executor.
            long node = cluster.nodes().getFirst().pid();
            ProcessHandle.of(node).orElseThrow().destroyForcibly();
            ServeFixture.until(() -> TinyServer.isGone(second.pid()));
        }
    }
}

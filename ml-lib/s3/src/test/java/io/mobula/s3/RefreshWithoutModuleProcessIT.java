package io.mobula.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.files.s3.MemoryS3Server;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Only the nodes know the server and its keys, and only the registered workflow has the module. */
@Tag("slow")
@Timeout(600)
@Tag("pipeline")
class RefreshWithoutModuleProcessIT {
    private static final String WITH_MODULE = ".*(duckdb|arrow|ml-lib.data).*";
    private static final String WITHOUT_MODULE = ".*(duckdb|arrow|ml-lib.data|ml-lib.s3).*";

    @TempDir
    Path folder;

    @Test
    void aTaskLooksAtS3ForAProcessThatCannot() throws Exception {
        Path file = Files.writeString(folder.resolve("copy.yaml"), """
                name: copy
                catalog: {assets: {raw: "s3://bucket/raw.csv"}}
                steps: {copy: {shell: echo copied, reads: raw, produces: copied}}
                """);
        try (var server = new MemoryS3Server();
                var cluster =
                        ClusterWithKeys.start(folder.resolve("home"), Map.of("AWS_ENDPOINT_URL", server.endpoint()))) {
            cluster.connect().close();
            put(server, "first");
            var _ = run(WITH_MODULE, "apply", file.toString());
            var _ = run(WITH_MODULE, "workflow", "run", file.toString());
            assertPlan(WITHOUT_MODULE, "would make nothing");

            put(server, "second");
            assertPlan(WITHOUT_MODULE, "raw has a newer version");
            assertPlan(WITH_MODULE, "raw has a newer version");
        }
    }

    /** These nodes lack the server of the control API, which would carry out a refresh. */
    private void assertPlan(String classes, String expected) throws IOException, InterruptedException {
        String printed = run(classes, "preview", "copied");
        assertTrue(printed.contains(expected), printed);
        assertFalse(printed.contains("not checked"), printed);
    }

    private String run(String classes, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = ClusterWithKeys.command(folder, classes, List.of(arguments));
        builder.environment().remove("MOBULA_ADDRESS");
        builder.environment().put("MOBULA_DIR", folder.resolve("home").toString());
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), printed);
        return printed;
    }

    private static void put(MemoryS3Server server, String text) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.endpoint() + "/bucket/raw.csv"))
                .PUT(HttpRequest.BodyPublishers.ofString(text))
                .build();
        try (var http = HttpClient.newHttpClient()) {
            assertEquals(
                    200,
                    http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode());
        }
    }
}

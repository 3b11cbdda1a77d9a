package io.mobula.controlapi.ray;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.controlapi.ApiFixture;
import io.mobula.controlapi.cluster.OneNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class RayProcessIT {
    @TempDir
    private static Path folder;

    private static OneNode node;
    private static ApiFixture api;

    @BeforeAll
    static void start() throws IOException {
        node = new OneNode(folder);
        api = node.api();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** All output of the job, from the WebSocket, which closes at the job's end. */
    private static String follow(String id) throws Exception {
        var text = new StringBuilder();
        var closed = new CompletableFuture<String>();
        var listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
                text.append(part);
                socket.request(1);
                return null;
            }

            @Override
            public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
                closed.complete(text.toString());
                return null;
            }
        };
        try (var http = HttpClient.newHttpClient()) {
            var address = URI.create("ws://" + api.uri().getAuthority() + "/api/jobs/" + id + "/logs/tail");
            WebSocket socket = http.newWebSocketBuilder()
                    .header("Authorization", "Bearer " + api.token())
                    .buildAsync(address, listener)
                    .join();
            try {
                return closed.get(2, TimeUnit.MINUTES);
            } finally {
                socket.abort();
            }
        }
    }

    @Test
    void aCommandRunsInItsWorkingDirectoryAndItsIdIsTakenUntilItIsDeleted() throws Exception {
        String upload = "/api/packages/gcs/_ray_pkg_1.zip";
        assertEquals(404, api.get(upload).status());
        assertEquals(
                200, api.put(upload, PackagesTest.zip("data/a.txt", "grüße\n")).status());
        assertEquals(200, api.get(upload).status());
        Map<String, Object> job = Map.of(
                "entrypoint",
                "cat data/a.txt; echo $MODE >&2; exit 3",
                "submission_id",
                "first",
                "metadata",
                Map.of("team", "b"),
                "runtime_env",
                Map.of("working_dir", "gcs://_ray_pkg_1.zip", "env_vars", Map.of("MODE", "fast")));

        assertEquals(
                "first", api.post("/api/jobs/", job).ok().get("submission_id").asString());

        assertEquals("grüße\nfast\n", follow("first"));
        JsonNode ended = api.get("/api/jobs/first").ok();
        assertEquals("FAILED", ended.get("status").asString());
        assertEquals(3, ended.get("driver_exit_code").asInt());
        assertEquals("b", ended.at("/metadata/team").asString());
        assertEquals(
                "grüße\nfast\n",
                api.get("/api/jobs/first/logs").ok().get("logs").asString());
        assertFalse(api.post("/api/jobs/first/stop").ok().get("stopped").asBoolean());
        assertEquals("409 CONFLICT", api.post("/api/jobs/", job).problem());
        assertTrue(api.delete("/api/jobs/first").ok().get("deleted").asBoolean());
        assertEquals(404, api.get("/api/jobs/first").status());
    }

    @Test
    void aStopEndsTheCommandsChildrenEvenIfTheyIgnoreIt() throws Exception {
        String command = "sh -c 'trap \"\" TERM; echo $$; while true; do sleep 1; done' & wait";
        String id = api.post("/api/jobs/", Map.of("entrypoint", command))
                .ok()
                .get("submission_id")
                .asString();
        String printed = node.await(
                        "/api/jobs/" + id + "/logs",
                        log -> !log.get("logs").asString().isEmpty())
                .get("logs")
                .asString();
        long child = Long.parseLong(printed.strip());
        assertEquals("409 JOB_REFUSED", api.delete("/api/jobs/" + id).problem());

        assertTrue(api.post("/api/jobs/" + id + "/stop").ok().get("stopped").asBoolean());

        // A process that has ended has no command, even before its parent has collected it.
        node.await(
                "/api/jobs/" + id,
                job -> job.get("status").asString().equals("STOPPED")
                        && ProcessHandle.of(child)
                                .flatMap(process -> process.info().command())
                                .isEmpty());
    }
}

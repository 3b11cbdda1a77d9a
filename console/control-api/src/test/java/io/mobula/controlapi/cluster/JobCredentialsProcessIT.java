package io.mobula.controlapi.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobCredentialsProcessIT {
    @TempDir
    private static Path folder;

    private static OneNode node;
    private static String clusterToken;

    @BeforeAll
    static void start() throws IOException {
        node = new OneNode(folder);
        clusterToken = Files.readString(folder.resolve("token"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static void submit(String id, String command) {
        node.api()
                .post("/api/jobs/", Map.of("entrypoint", command, "submission_id", id))
                .ok();
    }

    private static String awaitOutput(String id) {
        return node.await(
                        "/api/jobs/" + id + "/logs",
                        log -> log.get("logs").asString().contains("printed"))
                .get("logs")
                .asString();
    }

    @Test
    void aJobHasItsOwnTokenWhichEndsWithIt() throws IOException {
        Path variables = folder.resolve("variables");
        submit("own", "env > '%s'; env; echo printed; exec sleep 600".formatted(variables));
        String output = awaitOutput("own");
        assertFalse(Files.readString(variables).contains(clusterToken));
        assertTrue(output.contains("MOBULA_JOB_TOKEN=mobula_job_***"), output);
        String token = Files.readAllLines(variables).stream()
                .filter(line -> line.startsWith("MOBULA_JOB_TOKEN="))
                .map(line -> line.substring(line.indexOf('=') + 1))
                .findFirst()
                .orElseThrow();
        ConnectOptions asJob = ConnectOptions.to(node.address()).withToken(token);

        try (Mobula mobula = node.connect()) {
            mobula.secrets().set("for-job", "set by an admin");
        }
        try (Mobula mobula = Mobula.connect(asJob)) {
            assertEquals("set by an admin", mobula.secrets().read("for-job").reveal());
            assertEquals(
                    ErrorCode.ACCESS_DENIED,
                    assertThrows(MobulaException.class, () -> mobula.secrets().set("for-job", "changed"))
                            .code());
        }

        node.api().post("/api/jobs/own/stop").ok();
        node.await("/api/jobs/own", job -> job.get("status").asString().equals("STOPPED"));
        assertEquals(
                ErrorCode.TOKEN_REFUSED,
                assertThrows(ConnectionException.class, () -> Mobula.connect(asJob))
                        .code());
    }

    @Test
    void theClustersTokenIsMaskedInAJobsOutputAndInItsCommand() {
        submit("file", "cat \"$MOBULA_DIR/token\"; echo; echo " + clusterToken + " printed");

        assertEquals("***\n*** printed\n", awaitOutput("file"));
        String shown = node.api().get("/api/jobs/file").ok().toString();
        assertTrue(shown.contains("printed") && !shown.contains(clusterToken), shown);
    }

    @Test
    void theClustersTokenIsMaskedInTheFailureOfATask() {
        String file = folder.resolve("token").toString();
        try (Mobula mobula = node.connect()) {
            var task = mobula.submit(() -> Integer.parseInt(Files.readString(Path.of(file))));
            String message = String.valueOf(
                    assertThrows(MobulaException.class, task::get).getMessage());
            assertTrue(message.contains("***") && !message.contains(clusterToken), message);
        }
    }
}

package io.mobula.run.mlflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A model is downloaded whole, or the download fails. The test's server gives answers that a healthy MLflow does not. */
class RegistryTest {
    private static final String LOCATION = "mlflow/model-versions/get-download-uri";
    private static final String LISTING = "mlflow-artifacts/artifacts";
    private static final String FILE = LISTING + "/7/model/weights";

    private final Map<String, String> answers = new ConcurrentHashMap<>(Map.of(
            LOCATION, "{\"artifact_uri\": \"mlflow-artifacts:/7/model\"}",
            LISTING, "{\"files\": [{\"path\": \"weights\", \"file_size\": 4}]}",
            FILE, "1234"));

    private volatile String authorization;
    private HttpServer server;

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/2.0/", exchange -> {
            authorization = exchange.getRequestHeaders().getFirst("Authorization");
            String answer = answers.get(exchange.getRequestURI().getPath().substring("/api/2.0/".length()));
            try (exchange) {
                exchange.sendResponseHeaders(answer == null ? 502 : 200, 0);
                exchange.getResponseBody().write((answer == null ? "<h1>Bad gateway</h1>" : answer).getBytes(UTF_8));
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private String download(Map<String, String> environment) throws IOException {
        try (var client = new MlflowClient(URI.create(address() + "/"), environment)) {
            new Registry(client).download(new Registry.Version("churn", 1), folder.resolve("model"), _ -> true);
        }
        return Files.readString(folder.resolve("model/weights"));
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                Arguments.of(FILE, "12", "has sent 2 of the 4 bytes of 7/model/weights"),
                Arguments.of(FILE, null, "has answered the download of 7/model/weights with status 502"),
                Arguments.of(LISTING, "{}", "has no files for models:/churn/1"),
                Arguments.of(LISTING, "{\"files\": [{\"path\": \"../weights\"}]}", "cannot be the name of a file"),
                Arguments.of(LISTING, "{\"files\": [{\"path\": \"a\", \"is_dir\": true}]}", "more than 32 folders"),
                Arguments.of(LOCATION, null, "status 502: <h1>Bad gateway</h1>. Check the address"),
                Arguments.of(LOCATION, "{}", "has answered without /artifact_uri"),
                Arguments.of(LOCATION, "{\"artifact_uri\": \"/srv/mlruns/7\"}", "--serve-artifacts"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aWrongAnswerFailsTheDownload(String call, String answer, String expected) {
        answers.compute(call, (_, _) -> answer);
        String message =
                assertThrows(IOException.class, () -> download(Map.of())).getMessage();
        assertTrue(message.startsWith("MLflow at " + address() + " ") && message.contains(expected), message);
    }

    @Test
    void aLocationMayBeAnAddressOfTheServer() throws IOException {
        answers.put(LOCATION, "{\"artifact_uri\": \"" + address() + "/api/2.0/" + LISTING + "/7/model\"}");
        assertEquals("1234", download(Map.of()));
        assertNull(authorization);
    }

    @Test
    void aUserWithAPasswordCountsBeforeAToken() throws IOException {
        var login = new HashMap<>(Map.of("MLFLOW_TRACKING_TOKEN", "abc\n", "MLFLOW_TRACKING_USERNAME", "ann"));
        download(login);
        assertEquals("Bearer abc", authorization);
        login.put("MLFLOW_TRACKING_PASSWORD", "pw");
        download(login);
        assertEquals("Basic YW5uOnB3", authorization);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "./mlruns",
                "sqlite:///mlflow.db",
                "ftp://localhost",
                "http://ann:pw@localhost",
                "http://localhost?a=pw",
                "http://localhost/#/pw"
            })
    void anAddressOfNoServerIsRefusedAndNotRepeated(URI address) {
        assertFalse(assertThrows(IllegalArgumentException.class, () -> MlflowClient.address(address))
                .getMessage()
                .contains("pw"));
    }
}

package io.mobula.examples.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HubTest {
    private final ByteArrayOutputStream progress = new ByteArrayOutputStream();

    @TempDir
    Path cache;

    private HttpServer server;
    private Hub hub;

    @BeforeEach
    void startMirror() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/owner/model/resolve/main/onnx/weights", exchange -> {
            exchange.getResponseHeaders().add("Location", "/storage");
            exchange.sendResponseHeaders(302, -1);
        });
        server.createContext("/storage", exchange -> answer(exchange, 7));
        server.createContext("/owner/model/resolve/main/cut", exchange -> answer(exchange, 100));
        server.start();
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort() + "/";
        hub = new Hub(
                Map.of("HF_ENDPOINT", endpoint, "XDG_CACHE_HOME", cache.toString()),
                new PrintStream(progress, true, UTF_8));
    }

    private static void answer(HttpExchange exchange, int announcedBytes) throws IOException {
        exchange.sendResponseHeaders(200, announcedBytes);
        exchange.getResponseBody().write("weights".getBytes(UTF_8));
        exchange.getResponseBody().flush();
        exchange.close();
    }

    @AfterEach
    void stopMirror() {
        server.stop(0);
    }

    @Test
    void downloadsAFileOnce() throws IOException {
        Path file = hub.localCopy("owner/model", "onnx/weights");
        assertEquals("weights", Files.readString(file));
        assertTrue(progress.toString(UTF_8).startsWith("Downloading"));

        stopMirror();
        assertEquals(file, hub.localCopy("owner/model", "onnx/weights"));
    }

    @Test
    void keepsNothingOfABrokenDownload() throws IOException {
        assertThrows(UncheckedIOException.class, () -> hub.localCopy("owner/model", "cut"));
        try (var left = Files.list(cache.resolve("mobula/models/owner/model"))) {
            assertEquals(List.of(), left.toList());
        }
    }

    @Test
    void namesTheStatusAndTheRemedies() {
        String message = assertThrows(UncheckedIOException.class, () -> hub.localCopy("owner/model", "missing"))
                .getMessage();
        for (String part : List.of("status 404", "HF_ENDPOINT", cache.toString()))
            assertTrue(message.contains(part), message);
    }

    @Test
    void refusesNamesThatLeaveTheCache() {
        assertThrows(IllegalArgumentException.class, () -> hub.localCopy("owner/model", "../../x"));
    }
}

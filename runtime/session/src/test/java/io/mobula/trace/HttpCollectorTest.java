package io.mobula.trace;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.mobula.api.spi.HttpRoute;
import io.mobula.api.spi.rule.RetryAfter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server of these tests is a proxy that answers for the collector. */
class HttpCollectorTest {
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile int status = 200;
    private volatile String answer = "";
    private HttpServer proxy;
    private HttpCollector collector;

    @BeforeEach
    void start() throws IOException {
        proxy = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", this::answer);
        proxy.start();
        var variables = Map.of(
                "HTTP_PROXY", "http://p:q@127.0.0.1:" + proxy.getAddress().getPort());
        collector = new HttpCollector(
                HttpRoute.of(URI.create("http://a:b@collector.invalid/v1/traces"), variables), Map.of());
    }

    @AfterEach
    void stop() {
        collector.close();
        proxy.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            requests.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().get("Authorization") + " "
                    + exchange.getRequestHeaders().get("Proxy-Authorization"));
            exchange.getResponseHeaders().set("Retry-After", "30");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(answer.getBytes(ISO_8859_1));
        }
    }

    @Test
    void aRequestGoesThroughTheProxyWithBothLogins() throws Exception {
        collector.send(new byte[0]);
        assertEquals(List.of("http://collector.invalid/v1/traces [Basic YTpi] [Basic cDpx]"), requests);
    }

    @Test
    void aBusyCollectorNamesItsPause() {
        status = 429;
        assertEquals(
                Duration.ofSeconds(30),
                RetryAfter.of(assertThrows(IOException.class, () -> collector.send(new byte[0]))));
    }

    @Test
    void aPartialSuccessIsReported() {
        answer = "\n\12\10\254\2\22\5stale";
        assertEquals(
                "it rejected 300 of them (stale)",
                assertThrows(SpanExporter.Partial.class, () -> collector.send(new byte[0]))
                        .getMessage());
        for (String whole : List.of("", "\n\0", "{}", "\nOK"))
            assertEquals(Optional.empty(), PartialSuccess.of(whole.getBytes(ISO_8859_1)));
    }
}

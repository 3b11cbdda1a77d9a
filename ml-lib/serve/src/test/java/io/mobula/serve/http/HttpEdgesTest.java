package io.mobula.serve.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

@Timeout(120)
class HttpEdgesTest extends ListenerTest {
    @Test
    void headIsHandledAsGetAndAnsweredWithTheLengthButNoBody() throws Exception {
        Socket socket = dial(listen(
                HttpLimits.defaults(), (request, exchange) -> exchange.answer(Answer.json(200, request.method()))));
        send(socket, "HEAD / HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n");
        String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
        assertTrue(answer.contains("content-length: 3\r\n") && answer.endsWith("\r\n\r\n"), answer);
    }

    @Test
    void aMalformedChunkIsRefusedAndEndsTheConnection() throws Exception {
        Socket socket = dial(echoing(HttpLimits.defaults()));
        send(socket, "POST / HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\nzz\r\n");
        assertTrue(response(socket).startsWith("400 {\"error\":\"Malformed body"));
        assertEquals("", response(socket));
    }

    @Test
    void aRequestBehindARefusedOneIsNotHandled() throws Exception {
        Socket socket = dial(echoing(HttpLimits.defaults()));
        send(socket, post("/%zz", "1") + post("/", "2"));
        assertTrue(response(socket).startsWith("400 "));
        assertEquals("", response(socket));
    }

    @Test
    void aLargeCompressedBodyArrivesWhole() throws Exception {
        byte[] body = new byte[40_000];
        new Random(1).nextBytes(body);
        var compressed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(compressed)) {
            out.write(body);
        }
        Socket socket = dial(collecting(HttpLimits.defaults()));
        send(
                socket,
                "POST / HTTP/1.1\r\nHost: h\r\nContent-Encoding: gzip\r\nContent-Length: " + compressed.size()
                        + "\r\n\r\n");
        compressed.writeTo(socket.getOutputStream());
        assertArrayEquals(body, next().request().body());
    }

    @Test
    void continueIsSentOnlyAfterTheEarlierAnswers() throws Exception {
        Socket socket = dial(collecting(HttpLimits.defaults()));
        send(
                socket,
                post("/", "1") + "POST / HTTP/1.1\r\nHost: h\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n");
        next().exchange().answer(Answer.json(200, "1"));
        assertEquals("200 1", response(socket));
        assertEquals("100 ", response(socket));
    }

    @Test
    void aConnectionBeyondTheLimitIsClosedAndTheOthersGoOn() throws Exception {
        HttpListener listener = echoing(HttpLimits.defaults().maxConnections(1));
        Socket first = dial(listener);
        send(first, post("/", "1"));
        assertEquals("200 1", response(first));
        assertEquals(-1, dial(listener).getInputStream().read());
        send(first, post("/", "2"));
        assertEquals("200 2", response(first));
    }

    @Test
    void anActionForAClientThatHasAlreadyLeftRunsAtOnce() throws Exception {
        HttpListener listener = collecting(HttpLimits.defaults());
        Socket socket = dial(listener);
        send(socket, post("/", "1"));
        Exchange exchange = next().exchange();
        socket.close();
        until(() -> listener.inFlight() == 0);
        var ran = new AtomicInteger();
        exchange.onGone(ran::incrementAndGet);
        assertEquals(1, ran.get());
        assertThrows(IOException.class, () -> exchange.stream(Answer.empty(200)).write(new byte[1]));
    }

    @Test
    void limitsThatWouldAdmitNothingAreRefused() {
        HttpLimits limits = HttpLimits.defaults();
        List<Map.Entry<String, Executable>> wrong = List.of(
                Map.entry("maxBodyBytes is 0", () -> limits.maxBodyBytes(0)),
                Map.entry("maxBodyBytes is 2147483648", () -> limits.maxBodyBytes(1L << 31)),
                Map.entry("bodyMemoryBytes is 512", () -> limits.bodyMemoryBytes(512)),
                Map.entry("maxPipelined is 0", () -> limits.maxPipelined(0)),
                Map.entry("maxInFlight is 0", () -> limits.maxInFlight(0)),
                Map.entry("maxConnections is 0", () -> limits.maxConnections(0)));
        for (var each : wrong)
            assertTrue(assertThrows(IllegalArgumentException.class, each.getValue())
                    .getMessage()
                    .startsWith(each.getKey()));
    }

    @Test
    void thePathOfARouteIsDecodedLikeThePathOfARequest() {
        assertEquals("/größe a", RequestTarget.decoded("/grö%C3%9Fe%20a"));
        assertEquals("/100%", RequestTarget.decoded("/100%"));
    }
}

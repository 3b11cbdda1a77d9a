package io.mobula.serve;

import static io.mobula.serve.ErrorLog.assertOnlyLogged;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.serve.http.HttpLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The requests and answers between a client and the server of a replica. */
@ExtendWith(ErrorLog.class)
class ServerRequestsTest extends SharedServeFixture {
    private static final String TOKEN = "0123456789abcdef0123";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @BeforeAll
    void deploy() {
        TinyServer.on(serve, "root", TinyServer.command())
                .environment("COLOUR", "red")
                .respondAsync(Duration.ofMinutes(1))
                .deploy();
        TinyServer.on(serve, "shop", TinyServer.command().prefix("/my/shop").health("/health"))
                .token(TOKEN)
                .deploy();
    }

    @AfterAll
    void closeClient() {
        http.shutdownNow();
    }

    private HttpRequest.Builder at(String path) {
        return HttpRequest.newBuilder(serve.uri().resolve(path));
    }

    @Test
    void theRequestAndItsAnswerPassUnchanged() throws Exception {
        HttpResponse<String> answer = http.send(
                at("/a%2Fb/c%20d?x=%26&y")
                        .PUT(BodyPublishers.ofString("body"))
                        .headers("Authorization", "Basic own", "X-Forwarded-For", "192.0.2.1")
                        .header("X-Forwarded-Prefix", "/other")
                        .build(),
                BodyHandlers.ofString());
        assertEquals(201, answer.statusCode());
        assertEquals(List.of("a=1", "b=2"), answer.headers().allValues("Set-Cookie"));
        assertEquals(List.of("text/x-test"), answer.headers().allValues("Content-Type"));
        for (String line : List.of(
                "PUT /a%2Fb/c%20d?x=%26&y body\n",
                "authorization=Basic own\n",
                "host=" + serve.uri().getAuthority() + "\n",
                "x-forwarded-for=192.0.2.1, 127.0.0.1\n",
                "x-forwarded-proto=http\n")) assertHas(line, answer.body());
        assertFalse(answer.body().contains("/other"), answer.body());
        assertHas("201 GET /", ask("GET /my/shop//a", "", "Authorization", "Bearer " + TOKEN));
        assertHas("201 GET /%2Fa ", ask("GET /%2Fa", ""));
        assertEquals("200 red", ask("POST /variable", "COLOUR"));
    }

    private HttpRequest submit(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> receipt =
                http.send(request.header("Prefer", "respond-async").build(), BodyHandlers.ofString());
        assertEquals(202, receipt.statusCode(), receipt.body());
        return at(receipt.headers().firstValue("Location").orElseThrow())
                .header("Prefer", "wait=60")
                .build();
    }

    @Test
    void theAnswerToASubmittedRequestIsCollected() throws Exception {
        HttpRequest fetch = submit(at("/gated"));
        assertEquals("200 ", ask("POST /open", ""));
        HttpResponse<String> events = http.send(fetch, BodyHandlers.ofString());
        assertEquals("data: one\n\ndata: two\n\n", events.body());
        assertEquals(List.of("text/event-stream"), events.headers().allValues("Content-Type"));

        String large = "a".repeat(200_000);
        fetch = submit(at("/a?b").PUT(BodyPublishers.ofString(large)).header("Accept-Encoding", "br"));
        HttpResponse<String> answer = http.send(fetch, BodyHandlers.ofString());
        assertHas("PUT /a?b " + large + "\n", answer.body());
        assertFalse(answer.body().contains("accept-encoding"));
        assertEquals(List.of("a=1", "b=2"), answer.headers().allValues("Set-Cookie"));
        assertEquals("201 ", ask("HEAD /a", "", "Prefer", "respond-async"));
    }

    @Test
    void aSubmittedRequestFailsIfItsAnswerBreaksOffOrIsTooLong() throws Exception {
        assertHas("502 ", ask("GET /cut", "", "Prefer", "respond-async, wait=60"));
        assertHas("more than 16 MiB", ask("GET /endless", "", "Prefer", "respond-async, wait=60"));
        assertEquals("200 ", ask("GET /left", ""));
    }

    @Test
    void theTimeLimitOfASubmittedRequestAlsoEndsAnAnswerThatHasBegun() throws Exception {
        TinyServer.on(serve, "brief", TinyServer.command().prefix("/brief"))
                .respondAsync(Duration.ofMillis(300))
                .deploy();
        assertHas("504 ", ask("GET /brief/gated", "", "Prefer", "respond-async, wait=60"));
    }

    @Test
    void aRequestForALanguageModelCanBeSubmitted() throws Exception {
        TinyServer.on(serve, "chat", TinyServer.command().openAi())
                .respondAsync(Duration.ofMinutes(1))
                .deploy();
        HttpRequest fetch = submit(
                at("/v1/chat/completions").POST(BodyPublishers.ofString("{\"model\": \"chat\", \"messages\": []}")));
        assertHas(
                "{\"error\":{\"message\":\"no messages\"",
                http.send(fetch, BodyHandlers.ofString()).body());
    }

    @Test
    void onlyTheServerHasAnOpenApiDocument() throws Exception {
        assertHas("404 {\"error\":\"Only the server", ask("GET /-/openapi/root.json", ""));
        assertHas("201 GET /openapi.json ", ask("GET /openapi.json", ""));
    }

    @Test
    void anAnswerWithoutAMediaTypeGetsNone() throws Exception {
        HttpResponse<String> answer =
                http.send(at("/echo").POST(BodyPublishers.ofString("<p>")).build(), BodyHandlers.ofString());
        assertEquals("<p>", answer.body());
        assertEquals(List.of(), answer.headers().allValues("Content-Type"));
    }

    @Test
    void thePrefixAndTheTokenEndAtTheListener() throws Exception {
        assertHas("401 ", ask("GET /my/shop/items", ""));
        String answer = ask("GET /my/%73hop/items?a", "", "Authorization", "Bearer " + TOKEN);
        assertHas("201 GET /items?a \n", answer);
        assertHas("x-forwarded-prefix=/my/shop\n", answer);
        assertFalse(answer.contains(TOKEN), answer);
        assertHas("201 GET / \n", ask("GET /my/shop", "", "Authorization", "Bearer " + TOKEN));
        assertHas("201 GET /my/shopping \n", ask("GET /my/shopping", ""));
    }

    @Test
    void largeBodiesAndHeadKeepTheirLengths() throws Exception {
        byte[] body = new byte[3 << 20];
        new Random(1).nextBytes(body);
        HttpResponse<byte[]> echo =
                http.send(at("/echo").POST(BodyPublishers.ofByteArray(body)).build(), BodyHandlers.ofByteArray());
        assertArrayEquals(body, echo.body());
        assertEquals(List.of(Integer.toString(body.length)), echo.headers().allValues("Content-Length"));
        HttpResponse<String> head = http.send(
                at("/echo").method("HEAD", BodyPublishers.ofString("12345")).build(), BodyHandlers.ofString());
        assertEquals(List.of("5"), head.headers().allValues("Content-Length"));
        assertEquals("413 too much", ask("POST /early", "x".repeat(8 << 20)));
    }

    @Test
    void eachPartOfAStreamArrivesBeforeTheNextIsWritten() throws Exception {
        try (InputStream events =
                http.send(at("/gated").build(), BodyHandlers.ofInputStream()).body()) {
            assertEquals("data: one\n\n", new String(events.readNBytes(11), UTF_8));
            assertEquals("200 ", ask("GET /open", ""));
            assertEquals("data: two\n\n", new String(events.readAllBytes(), UTF_8));
        }
        assertEquals("200 until the end", ask("GET /unframed", ""));
    }

    @Test
    void aBrokenAnswerOfALivingServerFailsOnlyItsRequest() throws Exception {
        long pid = TinyServer.pid(http.send(at("/").build(), BodyHandlers.ofString()));
        assertHas("502 {\"error\":\"The server gave no complete answer (error id ", ask("GET /drop", ""));
        assertOnlyLogged("its answer is not valid HTTP", ask("GET /garbage", ""));
        assertThrows(IOException.class, () -> ask("POST /cut", ""));
        assertEquals(pid, TinyServer.pid(http.send(at("/").build(), BodyHandlers.ofString())));
    }

    @Test
    void aClientThatNeverReadsIsDisconnectedFromTheServerToo() throws Exception {
        try (Serve impatient = Serve.on(mobula)
                        .limits(HttpLimits.defaults().writeTimeout(Duration.ofMillis(300)))
                        .http("localhost", 0)
                        .keep();
                var client = new Socket("localhost", impatient.uri().getPort())) {
            ServeFixture.until(() -> http.send(
                                    HttpRequest.newBuilder(impatient.uri().resolve("/-/healthz"))
                                            .build(),
                                    BodyHandlers.discarding())
                            .statusCode()
                    == 200);
            client.getOutputStream().write("GET /endless HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(ISO_8859_1));
            assertEquals("200 ", ask("GET /left", ""));
        }
    }

    private static final class Messages implements WebSocket.Listener {
        final BlockingQueue<String> texts = new LinkedBlockingQueue<>();
        final CompletableFuture<byte[]> binary = new CompletableFuture<>();
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
            texts.add(text.toString());
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer part, boolean last) {
            while (part.hasRemaining()) bytes.write(part.get());
            if (last) binary.complete(bytes.toByteArray());
            socket.request(1);
            return null;
        }

        @Override
        public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
            texts.add(code + " " + reason);
            return null;
        }
    }

    private WebSocket connect(Messages messages) throws InterruptedException {
        URI address = URI.create("ws://" + serve.uri().getAuthority() + "/socket");
        WebSocket socket =
                http.newWebSocketBuilder().buildAsync(address, messages).join();
        assertEquals("hello", messages.texts.take());
        return socket;
    }

    @Test
    void aWebSocketCarriesMessagesBothWaysUntilItIsClosed() throws Exception {
        var messages = new Messages();
        WebSocket socket = connect(messages);
        socket.sendText("ping", true).join();
        assertEquals("ping", messages.texts.take());
        byte[] large = new byte[2 << 20];
        new Random(2).nextBytes(large);
        socket.sendBinary(ByteBuffer.wrap(large), true).join();
        assertArrayEquals(large, messages.binary.get());
        socket.sendClose(1000, "bye").join();
        assertEquals("1000 bye", messages.texts.take());
    }

    @Test
    void theServerNoticesThatTheClientOfAWebSocketHasVanished() throws Exception {
        connect(new Messages()).abort();
        assertEquals("200 ", ask("GET /left", ""));
        ServeFixture.until(() -> serve.handle("root", Server.Running.class).status().replicas().stream()
                .allMatch(replica -> replica.ongoing() == 0));
    }
}

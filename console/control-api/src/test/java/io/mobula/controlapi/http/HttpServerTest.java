package io.mobula.controlapi.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.controlapi.ApiFixture.Answer;
import io.mobula.controlapi.ApiFixture.Client;
import io.mobula.controlapi.access.AuditLog;
import io.mobula.controlapi.access.Auditor;
import io.mobula.controlapi.access.Authenticator;
import io.mobula.controlapi.access.Caller;
import io.mobula.controlapi.access.TokenStore;
import io.mobula.controlapi.openapi.ApiDocument;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Reply;
import io.mobula.credential.Role;
import io.mobula.journal.FolderJournal;
import io.mobula.run.record.RecordJournal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The server with a small API of its own, described in {@code things.yaml}. */
class HttpServerTest {
    private static final String TOKEN = "the-cluster-token";
    private static final String FRIEND = "https://tools.example.org";
    private static final String CUSTOM = "/api/things/custom";
    private static final String SCRIPT = "console.log(1);".repeat(100);

    private static FolderJournal journal;
    private static TokenStore tokens;
    private static volatile Duration clockAhead = Duration.ZERO;
    private static Api api;
    private static HttpServer server;
    private static Client anonymous;
    private static Client admin;
    private static volatile Handler custom = _ -> Reply.noContent();

    record Thing(String name, int count, Optional<List<Thing>> parts) {}

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("secret.txt"), "secret");
        Path files = Files.createDirectories(folder.resolve("static/assets")).getParent();
        Files.writeString(files.resolve("index.html"), "the page");
        Files.writeString(files.resolve("assets/app-1.js"), SCRIPT);
        var things = YAMLMapper.shared().readTree(HttpServerTest.class.getResourceAsStream("things.yaml"));
        Map<String, Handler> handlers = Map.of(
                "listThings", request -> Reply.json(Page.of(request.queries("colour"), request.paging())),
                "createThing", request -> Reply.created(request.body(Thing.class)),
                "getThing", request -> Reply.text("text/plain", request.path("id")),
                "custom", request -> custom.handle(request));
        Supplier<RecordJournal> none = () -> {
            throw new IllegalStateException("this server has no audit log");
        };
        InstantSource clock = () -> Instant.now().plus(clockAhead);
        journal = FolderJournal.open(folder.resolve("journal"));
        tokens = new TokenStore(() -> journal, clock);
        api = new Api(
                ApiDocument.of(List.of(ApiDocument.part("common"), things)),
                handlers,
                new Authenticator(TOKEN, tokens, clock),
                new Auditor(new AuditLog(none), clock),
                (_, _, _) -> {});
        server = HttpServer.start(
                new ServerSettings(
                        ServerSettings.loopback(0).address(),
                        Optional.empty(),
                        List.of(FRIEND),
                        Optional.of(files),
                        Optional.empty(),
                        Optional.empty()),
                api);
        anonymous = new Client(server.uri(), Map.of());
        admin = anonymous.with("Authorization", "Bearer " + TOKEN);
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        journal.close();
    }

    @Test
    void aPathParameterMayHoldAnyCharacterAndLosesToAFixedSegment() {
        custom = _ -> Reply.text("text/plain", "fixed");

        assertEquals("a/b %+ü", admin.get("/api/things/a%2Fb%20%25+%C3%BC").text());
        assertEquals("fixed", admin.get(CUSTOM).text());
        assertEquals("404 NOT_FOUND", admin.get("/api/things/").problem());
    }

    @Test
    void anotherMethodGets405WithTheAllowedOnes() {
        Answer answer = admin.delete("/api/things");

        assertEquals("405 METHOD_NOT_ALLOWED", answer.problem());
        assertEquals(Optional.of("GET, POST, HEAD"), answer.header("Allow"));
        assertEquals(Optional.of("application/problem+json"), answer.header("Content-Type"));
        assertEquals(200, admin.send("HEAD", "/api/things", Optional.empty()).status());
    }

    @Test
    void listsArePagedByLimitAndCursor() {
        String list = "/api/things?colour=red&colour=BLUE&limit=1"; // the case of a constant does not matter

        assertEquals(
                "{\"items\":[\"red\"],\"total\":2,\"nextCursor\":\"1\"}",
                admin.get(list).text());
        assertEquals(
                "{\"items\":[\"blue\"],\"total\":2}",
                admin.get(list + "&cursor=1").text());
        assertEquals("400 BAD_REQUEST", admin.get(list + "&cursor=x").problem());
    }

    @Test
    void parametersThatViolateTheDocumentAreRefused() {
        for (String rest : List.of(
                "?limit=0",
                "?limit=1001",
                "?limit=x",
                "?limit=99999999999999999999",
                "?limit=1&limit=2",
                "?colour=green",
                "?since=yesterday",
                "?color=red",
                "/" + "x".repeat(21)))
            assertEquals("400 REQUEST_INVALID", admin.get("/api/things" + rest).problem(), rest);
    }

    @Test
    void aBodyGetsItsDefaultsAtEveryDepth() {
        assertEquals(
                "{\"name\":\"a\",\"count\":1,\"parts\":[{\"name\":\"b\",\"count\":7}]}",
                admin.post("/api/things", "{\"name\":\"a\",\"count\":1,\"parts\":[{\"name\":\"b\"}]}")
                        .text());
    }

    @Test
    void bodiesThatViolateTheDocumentAreRefused() {
        for (String body : List.of(
                "",
                " ",
                "null",
                "{",
                "{}",
                "{\"name\":\"a\"} {}",
                "{\"name\":\"a\\n\"}",
                "{\"name\":\"a\",\"name\":\"b\"}",
                "{\"name\":\"a\",\"other\":1}",
                "{\"name\":\"a\",\"count\":1.5}",
                "{\"name\":\"a\",\"parts\":[{}]}",
                "[".repeat(1_000)))
            assertEquals("400 REQUEST_INVALID", admin.post("/api/things", body).problem(), body);
        assertEquals(
                "400 BAD_REQUEST",
                admin.post("/api/things", "{\"name\":\"a\",\"count\":99999999999}")
                        .problem());
        assertEquals(
                400,
                admin.post("/api/things", "{\"name\":\"a\",\"count\":1e999}").status());
        assertEquals(
                "415 CONTENT_TYPE_REFUSED",
                admin.with("Content-Type", "text/plain")
                        .post("/api/things", "{}")
                        .problem());
    }

    @Test
    void aBodyPastTheLimitIsRefusedWithOrWithoutALength() throws IOException {
        String head = "POST /api/things HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + TOKEN + "\r\n";

        assertEquals("413", status(head + "Content-Length: 2001\r\n\r\n{"));
        assertEquals(
                "413",
                status(head + "Transfer-Encoding: chunked\r\n\r\n7d1\r\n" + " ".repeat(2_001) + "\r\n0\r\n\r\n"));
    }

    @Test
    void anAnswerBeforeTheEndOfTheBodyAnnouncesTheEndOfTheConnection() throws IOException {
        try (Socket socket =
                send(server, "POST /api/things HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n{")) {
            String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);

            assertTrue(answer.startsWith("HTTP/1.1 401") && answer.contains("Connection: close"), answer);
        }
    }

    @Test
    void largeHeadersAreRefused() throws IOException {
        String head = "GET /api/things HTTP/1.1\r\nHost: localhost\r\nX-Large: ";

        assertEquals("431", status(head + "x".repeat((16 << 10) - head.length() + 200)));
    }

    @Test
    void exceptionsBecomeProblemsAndUnexpectedOnesHideTheirMessage() {
        assertEquals(
                "404 JOB_UNKNOWN",
                failWith(new JobException(ErrorCode.JOB_UNKNOWN, "no job", null))
                        .problem());
        var down = new ConnectionException(ErrorCode.CONTROL_UNAVAILABLE, "no leader", null);
        assertEquals(
                "503 CONTROL_UNAVAILABLE",
                failWith(new CompletionException(down)).problem());
        assertEquals(
                "400 BAD_REQUEST",
                failWith(new IllegalArgumentException("no such state")).problem());

        Answer unexpected = failWith(new IllegalStateException("internal detail"));
        assertEquals("500 INTERNAL_ERROR", unexpected.problem());
        assertFalse(unexpected.text().contains("internal detail"));
    }

    @Test
    void aDownloadIsCompressedAndHasASafeName() throws IOException {
        custom = _ -> Reply.download("a\"\r\nb.csv", "text/csv", out -> out.write(SCRIPT.getBytes(UTF_8)));

        Answer answer = admin.with("Accept-Encoding", "br, gzip").get(CUSTOM);

        assertEquals(Optional.of("attachment; filename=\"a___b.csv\""), answer.header("Content-Disposition"));
        assertEquals(SCRIPT, gunzip(answer));
        assertEquals(
                SCRIPT, admin.with("Accept-Encoding", "gzip;q=0").get(CUSTOM).text());
    }

    @Test
    void aDownloadThatFailsNeverLooksComplete() {
        custom = _ -> failingDownload(10);
        assertEquals(
                "400 BAD_REQUEST",
                admin.with("Accept-Encoding", "gzip").get(CUSTOM).problem());

        custom = _ -> failingDownload(100_000);
        assertThrows(UncheckedIOException.class, () -> admin.get(CUSTOM));
    }

    @Test
    void servesFilesWithAnETagAndThePageForAllOtherPaths() throws IOException {
        Answer script = anonymous.with("Accept-Encoding", "gzip").get("/assets/app-1.js");

        assertEquals(SCRIPT, gunzip(script));
        assertEquals(Optional.of("text/javascript; charset=utf-8"), script.header("Content-Type"));
        assertEquals(
                304,
                anonymous
                        .with("If-None-Match", script.header("ETag").orElseThrow())
                        .get("/assets/app-1.js")
                        .status());
        assertEquals("the page", anonymous.get("/runs/nightly.json").text());
        assertEquals(404, anonymous.get("/assets/app-0.js").status());
        assertEquals(404, anonymous.get("/api/other").status());
    }

    @Test
    void noPathLeavesTheFolderOfTheDashboard() {
        for (String path :
                List.of("/../secret.txt", "/assets/../../secret.txt", "/%2e%2e/secret.txt", "/..%2Fsecret.txt"))
            assertFalse(anonymous.get(path).text().equals("secret"), path);
    }

    @Test
    void pagesAndErrorsCarryTheHeadersForBrowsers() {
        for (Answer answer : List.of(anonymous.get("/"), anonymous.get("/api/other"))) {
            assertTrue(answer.header("Content-Security-Policy").orElseThrow().startsWith("default-src 'self';"));
            assertEquals(Optional.of("nosniff"), answer.header("X-Content-Type-Options"));
            assertEquals(Optional.empty(), answer.header("Server"));
        }
    }

    @Test
    void withoutATokenNoNameOfTheHostGetsData() throws IOException {
        for (String host : List.of("localhost:1", "127.0.0.1", "[::1]:7465", "other.example"))
            assertEquals("401", status("GET /api/things HTTP/1.1\r\nHost: " + host + "\r\n\r\n"), host);
    }

    @Test
    void onlyListedSitesMayCallFromABrowser() {
        Client friend = admin.with("Origin", FRIEND).with("Sec-Fetch-Site", "cross-site");
        Client stranger = admin.with("Origin", "https://other.example");
        String allow = "Access-Control-Allow-Origin";

        assertEquals(
                204, friend.send("OPTIONS", "/api/things", Optional.empty()).status());
        Answer created = friend.post("/api/things", Map.of("name", "a"));
        assertEquals(201, created.status());
        assertEquals(Optional.of(FRIEND), created.header(allow));
        assertEquals(Optional.empty(), created.header("Access-Control-Allow-Credentials"));

        assertEquals(
                405, stranger.send("OPTIONS", "/api/things", Optional.empty()).status());
        assertEquals(Optional.empty(), stranger.get("/api/things").header(allow));
        assertEquals(
                "403 ORIGIN_REFUSED",
                stranger.post("/api/things", Map.of("name", "a")).problem());
    }

    @Test
    void aWebSocketClosesWhenItsTokenIsRevoked() throws Exception {
        String token = tokens.create("reader", Role.VIEWER, Caller.CLUSTER);
        custom = _ -> Reply.webSocket(messages -> {
            messages.send("one");
            tokens.revoke("reader");
            clockAhead = clockAhead.plusSeconds(3);
            messages.send("two");
        });
        URI address = URI.create("ws://" + server.uri().getAuthority() + CUSTOM);
        try (HttpClient http = HttpClient.newHttpClient()) {
            var received = new Received();
            var builder = http.newWebSocketBuilder().header("Authorization", "Bearer " + token);
            WebSocket socket = builder.buildAsync(address, received).join();
            assertEquals("one 1008", received.all.join());
            socket.abort();
            http.shutdownNow();
        }
    }

    @Test
    @Tag("slow")
    void aQuietWebSocketHasAHeartbeat() {
        var pinged = new CompletableFuture<Boolean>();
        custom = _ -> Reply.webSocket(_ -> pinged.join());
        var listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onPing(WebSocket socket, ByteBuffer message) {
                pinged.complete(true);
                return pinged;
            }
        };
        try (HttpClient http = HttpClient.newHttpClient()) {
            WebSocket socket = http.newWebSocketBuilder()
                    .header("Authorization", "Bearer " + TOKEN)
                    .buildAsync(URI.create("ws://" + server.uri().getAuthority() + CUSTOM), listener)
                    .join();
            assertTrue(pinged.completeOnTimeout(false, 2, TimeUnit.MINUTES).join());
            socket.abort();
            http.shutdownNow();
        }
    }

    @Test
    void aWebSocketDeliversItsMessagesButNotToOtherSites() {
        custom = _ -> Reply.webSocket(messages -> {
            messages.send("one ");
            messages.send("two");
        });
        URI address = URI.create("ws://" + server.uri().getAuthority() + CUSTOM);
        try (HttpClient http = HttpClient.newHttpClient()) {
            var received = new Received();
            WebSocket socket = http.newWebSocketBuilder()
                    .header("Authorization", "Bearer " + TOKEN)
                    .buildAsync(address, received)
                    .join();
            assertEquals("one two 1000", received.all.join());
            socket.abort();

            var foreign = http.newWebSocketBuilder()
                    .header("Authorization", "Bearer " + TOKEN)
                    .header("Origin", "https://other.example");
            var refused = assertThrows(
                    CompletionException.class,
                    () -> foreign.buildAsync(address, new Received()).join());
            assertEquals(
                    403,
                    assertInstanceOf(WebSocketHandshakeException.class, refused.getCause())
                            .getResponse()
                            .statusCode());
            http.shutdownNow();
        }
        assertEquals("400 BAD_REQUEST", admin.get(CUSTOM).problem());
    }

    @Test
    void viewersCannotOccupyTheWholeServer() throws Exception {
        String viewer = "Bearer " + tokens.create("busy", Role.VIEWER, Caller.CLUSTER);
        assertEquals(
                200, anonymous.with("Authorization", viewer).get("/api/things").status());
        var arrived = new Semaphore(0);
        var release = new CountDownLatch(1);
        custom = _ -> {
            arrived.release();
            release.await();
            return Reply.noContent();
        };
        var waiting = new ArrayList<Socket>();
        try (HttpServer fresh = HttpServer.start(ServerSettings.loopback(0), api)) {
            for (int i = 0; i < OperationRunner.MOST_CONCURRENT_REQUESTS; i++) {
                waiting.add(send(
                        fresh,
                        "GET " + CUSTOM + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: " + viewer + "\r\n\r\n"));
                arrived.acquire();
            }

            Answer refused = new Client(fresh.uri(), Map.of("Authorization", viewer)).get("/api/things");
            assertEquals("503 UNAVAILABLE", refused.problem());
            assertEquals(Optional.of("1"), refused.header("Retry-After"));
            assertEquals(
                    200,
                    new Client(fresh.uri(), admin.headers()).get("/api/things").status());
            release.countDown();
        } finally {
            for (Socket socket : waiting) socket.close();
        }
    }

    private static final class Received implements WebSocket.Listener {
        final CompletableFuture<String> all = new CompletableFuture<>();
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            return WebSocket.Listener.super.onText(socket, part, last);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            all.complete(text + " " + status);
            return all;
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            all.completeExceptionally(error);
        }
    }

    private static Reply failingDownload(int bytes) {
        return Reply.download("a.csv", "text/csv", out -> {
            try (out) {
                out.write(new byte[bytes]);
                throw new IllegalArgumentException("no more rows");
            }
        });
    }

    private static Answer failWith(RuntimeException failure) {
        custom = _ -> {
            throw failure;
        };
        return admin.get(CUSTOM);
    }

    private static String gunzip(Answer answer) throws IOException {
        return new String(new GZIPInputStream(new ByteArrayInputStream(answer.bytes())).readAllBytes(), UTF_8);
    }

    /** Sends text that the JDK's client would not send, and returns the status of the answer. */
    private static String status(String request) throws IOException {
        try (Socket socket = send(server, request)) {
            return new String(socket.getInputStream().readNBytes(12), UTF_8).substring("HTTP/1.1 ".length());
        }
    }

    private static Socket send(HttpServer to, String request) throws IOException {
        var socket = new Socket(to.uri().getHost(), to.uri().getPort());
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }
}

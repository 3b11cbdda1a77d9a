package io.mobula.serve;

import static io.mobula.serve.ErrorLog.assertOnlyLogged;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Emitter;
import io.mobula.serve.http.HttpLimits;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Routes that see the whole request, or choose the status and the headers of their answer. */
@ExtendWith(ErrorLog.class)
class WholeRequestsTest extends SharedServeFixture {
    private static final String TOKEN = "0123456789abcdef";

    private static final Semaphore ENDED = new Semaphore(0);
    private static final AtomicInteger EMITTED = new AtomicInteger();

    record Item(int id, String name) {}

    static final class Site {
        WebResponse echo(WebRequest request) {
            return WebResponse.of(201)
                    .header("Set-Cookie", "a=1")
                    .header("Set-Cookie", "b=2")
                    .text(String.join(
                            " ",
                            request.method(),
                            request.rawPath(),
                            request.rawQuery(),
                            new TreeMap<>(request.pathParameters()).toString(),
                            request.header("X-User").orElse("-"),
                            new String(request.body(), UTF_8)));
        }

        WebResponse chosen(WebRequest request) {
            Map<?, ?> query = request.query(Map.class);
            WebResponse response = WebResponse.of(Integer.parseInt(request.pathParameter("status")));
            if (query.get("name") instanceof String name)
                response = response.header(name, String.valueOf(query.get("value")));
            return query.get("text") instanceof String text ? response.text(text) : response;
        }

        void endless(WebRequest request, Emitter<Object> out) {
            try {
                out.emit(WebResponse.of(200).header("Content-Type", Media.UNKNOWN));
                for (EMITTED.set(0); ; EMITTED.incrementAndGet()) out.emit(new byte[64 << 10]);
            } finally {
                ENDED.release();
            }
        }

        void stream(WebRequest request, Emitter<Object> out) {
            WebResponse head = WebResponse.of(Integer.parseInt(request.pathParameter("status")))
                    .header("X-Model", "m");
            for (String step : request.pathParameter("steps").split("/", -1))
                out.emit(
                        switch (step) {
                            case "head" -> head;
                            case "csv" -> head.header("Content-Type", "text/csv");
                            case "whole" -> head.text("all");
                            case "bytes" -> "a,b\n".getBytes(UTF_8);
                            default -> step;
                        });
        }
    }

    @BeforeAll
    void deploy() {
        var _ = serve.deployment("site", Site.class)
                .route("/app/{rest...}", WebRequest.class, Site::echo)
                .route("PUT /chat/{id}", WebRequest.class, Site::echo)
                .route("DELETE /chat/{id}", WebRequest.class, Site::echo)
                .route("GET /app/{page}/about", Map.class, (_, fields) -> fields)
                .get("/app/fixed", Map.class, (_, _) -> "fixed")
                .get("/status/{status}", WebRequest.class, Site::chosen)
                .routeStream("/stream/{status}/{steps...}", WebRequest.class, Site::stream)
                .routeStream("/endless", WebRequest.class, Site::endless)
                .route("PATCH /items/{id}", Item.class, (_, item) -> item)
                .route("DELETE /items/{id}", Item.class, (_, item) -> item)
                .get(
                        "/items/{id}",
                        Item.class,
                        (_, item) -> new Item(item.id(), item.name().strip()))
                .postBatched(
                        "/batch/{id}",
                        Item.class,
                        (_, items) -> items.stream()
                                .map(item -> WebResponse.of(202).json(item))
                                .toList())
                .route("PUT /photo", Media.class, (_, photo) -> photo.toString())
                .post("/braces/{other}", Item.class, (_, item) -> item)
                .deploy(Site::new);
        var _ = serve.deployment("locked", Site.class)
                .token(TOKEN)
                .route("GET /app/locked/{id}/headers", WebRequest.class, (_, request) -> request.headers())
                .deploy(Site::new);
    }

    /** The bytes of the answer, which an HTTP client would interpret. */
    private String raw(String methodAndPath, String... headers) throws IOException {
        try (var socket = new Socket(serve.uri().getHost(), serve.uri().getPort())) {
            String lines = String.join(
                    "", List.of(headers).stream().map(line -> line + "\r\n").toList());
            socket.getOutputStream()
                    .write((methodAndPath + " HTTP/1.1\r\nConnection: close\r\n" + lines + "\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1)
                    .replace("connection: close\r\n", "")
                    .replace("\r\n", "|");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT /chat/ada?x=%20     | hi | 201 PUT /chat/ada x=%20 {id=ada} u hi
            DELETE /chat/a%2Fb      | x  | 201 DELETE /chat/a%2Fb  {id=a/b} u x
            PUT /chat/a%252Fb       | x  | 201 PUT /chat/a%252Fb  {id=a%2Fb} u x
            PUT /chat/%E6%97%A5+x   | x  | 201 PUT /chat/%E6%97%A5+x  {id=日+x} u x
            PROPFIND /app/a/b/      | x  | 201 PROPFIND /app/a/b/  {rest=a/b/} u x
            OPTIONS /app            | x  | 201 OPTIONS /app  {rest=} u x
            GET /app/fixed          | '' | 200 "fixed"
            POST /app/fixed         | x  | 201 POST /app/fixed  {rest=fixed} u x
            GET /app/p/about        | '' | 200 {"page":"p"}
            POST /chat/ada          | x  | 405 {"error":"/chat/ada takes DELETE, PUT, not POST"}
            PUT /chat/              | x  | 404 {"error":"No deployment has a route /chat/; GET /-/routes lists all routes"}
            PUT /chat/..%2Fkey      | x  | 400 {"error":"The path /chat/..%2Fkey has a segment . or .."}
            PUT /app/a/%2e%2e/b     | x  | 400 {"error":"The path /app/a/%2e%2e/b has a segment . or .."}
            PUT /chat/%2Fkey        | x  | 400 {"error":"A parameter in the path /chat/%2Fkey begins with a slash"}
            PUT /app//a/b           | x  | 400 {"error":"A parameter in the path /app//a/b begins with a slash"}
            PATCH /items/7          | {"name":"ray"}         | 200 {"id":7,"name":"ray"}
            PATCH /items/7          | {"id":7,"name":"ray"}  | 200 {"id":7,"name":"ray"}
            PATCH /items/7          | { }                    | 200 {"id":7,"name":null}
            PATCH /items/7          | ''                     | 200 {"id":7,"name":null}
            PATCH /items/7          | {"id":8}               | 400 {"error":"The path gives \\"id\\" a value, and the request gives it another one"}
            DELETE /items/7         | {"name":"ray"}         | 400 {"error":"This route reads no body. Send the parameters in the query"}
            GET /items/7?name=ray   | '' | 200 {"id":7,"name":"ray"}
            GET /items/7            | '' | 400 {"error":"Parameter \\"name\\" is missing"}
            POST /batch/3           | {"name":"b"}           | 202 {"id":3,"name":"b"}
            PUT /photo              | abc | 200 "application/octet-stream, 3 bytes"
            POST /braces/x          | {"id":1}               | 200 {"id":1,"name":null}
            POST /braces/%7Bother%7D | {"id":1}              | 200 {"id":1,"name":null}
            """)
    void theNarrowestRouteGetsTheRequest(String request, String body, String answer) throws Exception {
        assertEquals(answer, ask(request, body, "x-user", "u"));
    }

    @Test
    void aParameterThatDoesNotFitItsComponentIsRefused() throws Exception {
        assertHas("400 {\"error\":\"Parameter \\\"id\\\"", ask("GET /items/seven?name=a", ""));
        assertHas("400 {\"error\":\"Field \\\"id\\\"", ask("PATCH /items/seven", "{}"));
        assertHas("400 ", ask("PATCH /items/7", "{\"name\":"));
        assertHas("400 ", ask("PATCH /items/7", "{} {}"));
        assertHas("415 ", ask("PATCH /items/7", "{}", "Content-Type", "text/plain"));
    }

    @Test
    void anAnswerHasOnlyTheHeadersOfItsRoute() throws Exception {
        assertEquals(
                "HTTP/1.1 201 Created|content-length: 38|content-type: text/plain; charset=utf-8|set-cookie: a=1|set-cookie: b=2||PUT /chat/%C3%A4  {id=Ã¤} first, next ",
                raw("PUT /chat/ä", "X-User: first", "x-user: next"));
        assertEquals(
                "HTTP/1.1 200 OK|content-length: 7|content-type: application/json||\"fixed\"", raw("GET /app/fixed"));
        assertEquals("HTTP/1.1 200 OK|content-length: 7|content-type: application/json||", raw("HEAD /app/fixed"));
        assertEquals("HTTP/1.1 204 No Content||", raw("GET /status/204"));
        assertEquals("HTTP/1.1 304 Not Modified|etag: 1||", raw("GET /status/304?name=ETag&value=1"));
        assertEquals("HTTP/1.1 404 Not Found|content-length: 0||", raw("GET /status/404"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200?name=X-A&value=a%0D%0AX-B:b   | has the character U+000D
            200?name=X-A&value=%E6%97%A5      | has the character U+65E5
            200?name=X-A%0AX-B&value=b        | cannot be the name of a header
            200?name=content-LENGTH&value=1   | Only the listener sets the header content-LENGTH
            200?name=Connection&value=close   | Only the listener sets the header Connection
            200?name=Content-Type&value=json  | is not a media type
            204?text=a                        | An answer with status 204 cannot have a body
            101                               | it must be from 200 to 599
            """)
    void anAnswerThatHttpCannotCarryFails(String target, String message) throws Exception {
        String answer = ask("GET /status/" + target, "");
        assertHas("500 {", answer);
        assertOnlyLogged(message, answer);
    }

    @Test
    void aStreamCanBeginWithItsStatusAndHeaders() throws Exception {
        assertEquals(
                "HTTP/1.1 206 Partial Content|x-model: m|content-type: text/csv|transfer-encoding: chunked||4|a,b\n|4|a,b\n|0||",
                raw("PUT /stream/206/csv/bytes/bytes"));
        assertEquals("201 \"a\"\n\"b\"\n", ask("GET /stream/201/head/a/b", ""));
        assertEquals("201 data: \"a\"\n\n", ask("GET /stream/201/head/a", "", "Accept", "text/event-stream"));
        assertHas("200 OK|content-length: 3|", raw("GET /stream/200/whole"));
        assertEquals("404 all", ask("GET /stream/404/whole", ""));
        assertEquals("HTTP/1.1 204 No Content|x-model: m||", raw("GET /stream/204/head"));
    }

    @Test
    void aStreamEndsWhenItsClientWantsOnlyTheHeaders() throws Exception {
        try (var socket = new Socket(serve.uri().getHost(), serve.uri().getPort())) {
            socket.getOutputStream().write("HEAD /endless HTTP/1.1\r\n\r\n".getBytes(UTF_8));
            assertHas("200 OK", new String(socket.getInputStream().readAllBytes(), UTF_8));
        }
        ENDED.acquire();
    }

    @Test
    void aClientThatDoesNotReadHoldsItsRouteBackAndThenLosesItsConnection() throws Exception {
        URI impatient = Serve.on(mobula)
                .keep()
                .limits(HttpLimits.defaults().writeTimeout(Duration.ofMillis(200)))
                .http("localhost", 0)
                .uri();
        try (var socket = new Socket(impatient.getHost(), impatient.getPort())) {
            socket.getOutputStream().write("GET /endless HTTP/1.1\r\n\r\n".getBytes(UTF_8));
            ENDED.acquire();
            assertTrue(EMITTED.get() < 1_000, EMITTED + " chunks of 64 KiB");
        }
    }

    @Test
    void aStreamWhoseElementsDoNotFitItsHeadBreaksOff() throws Exception {
        assertHas("500 {", ask("GET /stream/200/whole/more", ""));
        assertOnlyLogged("must be the first element", raw("GET /stream/200/a/head"));
        assertFalse(raw("GET /stream/200/csv/bytes/text").endsWith("0||"));
    }

    @Test
    void theTokenAndTheHeadersOfTheConnectionEndAtTheListener() throws Exception {
        assertHas("401 ", raw("GET /app/locked/1/headers"));
        assertHas("401 ", raw("PUT /app/locked/1/headers"));
        assertHas(
                "||{\"x-user\":[\"u\"]}",
                raw("GET /app/locked/1/headers", "Authorization: Bearer " + TOKEN, "X-User: u", "Content-Length: 0"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET /a/{y}/c         | neither path is narrower
            /a/b/{other}         | nothing
            GET /a/b/{other}     | neither path is narrower
            GET /a/b/{x}         | already has a route GET /a/b/{x}
            PUT /a/{y}/c         | nothing
            GET /a/{rest...}     | nothing
            GET /{y}/b/c/{z...}  | neither path is narrower
            GET /a/{x}/{x}       | it has {x} twice
            GET /a/{x...}/b      | must be its end
            GET /a/x{y}          | a parameter fills a whole segment
            get /a               | a method in capitals
            HEAD /a              | a route for GET also answers HEAD
            GET /v2/{x}          | reserved
            """)
    void overlappingAndMalformedRoutesAreRefused(String second, String message) {
        Deployment<Site> first =
                serve.deployment("new", Site.class).route("GET /a/b/{x}", WebRequest.class, Site::echo);
        String refusal = "nothing";
        try {
            var _ = first.route(second, WebRequest.class, Site::echo);
        } catch (IllegalArgumentException refused) {
            refusal = String.valueOf(refused.getMessage());
        }
        assertHas(message, refusal);
    }

    @Test
    void anotherDeploymentCannotTakeTheSamePaths() {
        Deployment<Site> other =
                serve.deployment("other", Site.class).route("GET /chat/{name}", WebRequest.class, Site::echo);
        assertEquals(
                ServeException.Code.ROUTE_TAKEN,
                assertThrows(ServeException.class, () -> other.deploy(Site::new))
                        .code());
    }

    @Test
    void aFieldInThePartThatTheRouteDoesNotReadIsRefused() throws Exception {
        for (String body : List.of("", "{}", "{\"name\":\"b\"}", "{\"name\":null}"))
            assertHas("400 {\"error\":\"This route does not read the query", ask("PATCH /items/7?name=a", body));
        assertHas("400 ", ask("PATCH /items/7?id=8", "{}"));
        assertHas("200 ", ask("PATCH /items/7?id=7&name=a&other=1", "{\"name\":\"a\"}"));
        assertHas("400 {\"error\":\"This route reads no body", ask("GET /items/7?name=a", "{\"name\":\"b\"}"));
    }

    record Scaled(int x, @Nullable Integer scale) {}

    @Test
    void aPathWithoutParametersRefusesThemToo() throws Exception {
        serve.deployment("scaled", Object.class)
                .post("/scaled", Scaled.class, (_, input) -> input.x())
                .get("/scaled", Scaled.class, (_, input) -> input.x())
                .postBatched("/scaled/all", Scaled.class, (_, inputs) -> inputs)
                .<Scaled, Integer>postStream("/scaled/stream", Scaled.class, (_, input, out) -> out.emit(input.x()))
                .deploy(Object::new);
        try {
            for (String path : List.of("/scaled", "/scaled/all", "/scaled/stream")) {
                assertHas(
                        "400 {\"error\":\"This route does not read the query",
                        ask("POST " + path + "?scale=10", "{\"x\":2}"));
                assertHas("200 ", ask("POST " + path + "?other=1", "{\"x\":2}"));
            }
            assertHas("400 {\"error\":\"This route reads no body", ask("GET /scaled?x=2", "{\"scale\":10}"));
        } finally {
            serve.remove("scaled");
        }
    }

    @Test
    void theCharsetOfAnAnswerIsThatOfItsBytes() {
        String type = "content-type";
        String latin = "text/plain; charset=iso-8859-1";
        WebResponse ok = WebResponse.of(200);
        assertThrows(
                IllegalArgumentException.class, () -> ok.header(type, latin).text("é"));
        assertThrows(IllegalArgumentException.class, () -> ok.json("é").header(type, latin));
        assertEquals(
                List.of(latin),
                ok.bytes(new byte[1]).header(type, latin).headers().get(type));
        assertEquals(
                List.of("text/csv; charset=utf-8"),
                ok.text("é").header(type, "text/csv").headers().get(type));
    }
}

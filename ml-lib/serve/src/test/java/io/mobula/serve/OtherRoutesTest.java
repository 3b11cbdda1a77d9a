package io.mobula.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Emitter;
import io.mobula.api.Mobula;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** GET routes, and bodies and answers that are not JSON. */
@Timeout(60)
class OtherRoutesTest {
    record Search(String text, int top, Boolean exact, List<Integer> ids) {}

    static final class Studio {
        String search(Search query) {
            return query.text().strip() + " " + query.top() + " " + query.exact() + " " + query.ids();
        }

        List<String> parts(Form form) {
            var _ = form.text("note");
            return form.parts().stream()
                    .map(part -> part.name() + " " + part.fileName().orElse("-") + " " + part.content())
                    .toList();
        }

        void sound(Map<?, ?> query, Emitter<Object> out) {
            out.emit(new Media("audio/wav", new byte[] {1, 2}));
            out.emit(query.isEmpty() ? new Media("audio/wav", new byte[] {3}) : "text");
        }
    }

    private static Mobula mobula;
    private static Serve serve;
    private static HttpClient http;

    @BeforeAll
    static void deploy() {
        mobula = Mobula.connect(ConnectOptions.embedded());
        serve = Serve.on(mobula).http(0);
        http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        var _ = serve.deployment("studio", Studio.class)
                .get("/search", Search.class, Studio::search)
                .post("/search", Search.class, Studio::search)
                .get("/map", Map.class, (_, query) -> query)
                .post("/echo", Media.class, (_, body) -> body)
                .postBatched("/echoes", Media.class, (_, bodies) -> bodies)
                .post("/form", Form.class, Studio::parts)
                .post("/file", Form.class, (_, form) -> form.file("photo"))
                .getStream("/sound", Map.class, Studio::sound)
                .deploy(Studio::new);
    }

    @AfterAll
    static void close() {
        serve.close();
        mobula.close();
        http.close();
    }

    private static HttpResponse<byte[]> get(String target) throws Exception {
        return http.send(
                HttpRequest.newBuilder(serve.uri().resolve(target)).build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private static HttpResponse<byte[]> post(String path, String type, String body) throws Exception {
        return http.send(
                HttpRequest.newBuilder(serve.uri().resolve(path))
                        .header("Content-Type", type)
                        .POST(HttpRequest.BodyPublishers.ofString(body, ISO_8859_1))
                        .build(),
                HttpResponse.BodyHandlers.ofByteArray());
    }

    private static String text(HttpResponse<byte[]> answer) {
        return answer.statusCode() + " "
                + new String(answer.body(), UTF_8).replaceAll("^\\{\"error\":|[\"\\\\]|}$", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /search?text=a+%C3%A4&top=3                 | 200 a ä 3 null []
            /search?text=7&top=3&exact=true&ids=1       | 200 7 3 true [1]
            /search?text=a&top=3&ids=1&ids=2            | 200 a 3 null [1, 2]
            /map?a=1&b&a=2                              | 200 {a:[1,2],b:
            /search?text=a                              | 400 Parameter top is missing
            /search?top=1                               | 400 Parameter text is missing
            /search?text=a&top=1.5                      | 400 Parameter top does not fit: it is 1.5, and must be a whole number
            /search?text=a&top=1&top=2                  | 400 Parameter top is repeated
            /search?text=%FF&top=1                      | 400 Field text is not text in UTF-8
            /echo                                       | 405 /echo takes POST, not GET
            """)
    void theQueryIsTheInput(String target, String answer) throws Exception {
        assertEquals(answer, text(get(target)));
    }

    @Test
    void aPathHasARouteForEachMethod() throws Exception {
        assertEquals("200 a 1 null null", text(post("/search", "application/json", "{\"text\":\"a\",\"top\":1}")));
        assertEquals("405 /map takes GET, not POST", text(post("/map", "application/json", "{}")));
        assertEquals(
                List.of("GET /search", "POST /search", "GET /map", "POST /echo"),
                serve.status().deployments().getFirst().routes().subList(0, 4));
        Deployment<Studio> other = serve.deployment("other", Studio.class).post("/map", Media.class, (_, body) -> body);
        assertThrows(IllegalArgumentException.class, () -> other.post("/map", String.class, (_, text) -> text));
        assertThrows(IllegalArgumentException.class, () -> other.get("/text", String.class, (_, text) -> text));
        assertEquals(
                ServeException.Code.ROUTE_TAKEN,
                assertThrows(ServeException.class, () -> other.deploy(Studio::new))
                        .code());
    }

    @ParameterizedTest
    @CsvSource({"/echo, 0", "/echo, 1000000", "/echoes, 100"})
    void mediaPassUnchanged(String path, int size) throws Exception {
        byte[] image = new byte[size];
        new Random(1).nextBytes(image);
        HttpResponse<byte[]> answer = post(path, "image/png; v=1", new String(image, ISO_8859_1));
        assertArrayEquals(image, answer.body());
        if (size > 0) assertEquals(List.of("image/png; v=1"), answer.headers().allValues("Content-Type"));
        assertEquals(415, post(path, "png", "x").statusCode());
        assertThrows(IllegalArgumentException.class, () -> new Media("a/b\r\nX: y", image));
    }

    @Test
    void formsHaveFieldsAndFiles() throws Exception {
        String type = "multipart/form-data; boundary=\"b b\"";
        String body = """
                --b b
                content-disposition: form-data; name=note

                hi
                --b b
                Content-Disposition: form-data; filename="a; name=\\"b\\".png"; name="photo"
                Content-Type: image/png

                --b

                --b b--
                """.replace("\n", "\r\n");
        assertEquals(
                "200 [note - text/plain, 2 bytes,photo a; name=b.png image/png, 5 bytes]",
                text(post("/form", type, body)));
        assertEquals("200 --b\r\n", text(post("/file", type, body)));
        for (int length = 0; length < body.length() - 2; length += 7)
            assertEquals(400, post("/form", type, body.substring(0, length)).statusCode());
        String pairs = "application/x-www-form-urlencoded";
        assertEquals("200 [note - text/plain, 3 bytes]", text(post("/form", pairs, "note=a+b")));
        assertEquals("400 Field note is missing", text(post("/form", pairs, "a=1")));
        assertEquals(400, post("/form", pairs, "note=%x").statusCode());
        assertEquals("400 The request has more than 1000 fields", text(post("/form", pairs, "a&".repeat(1001))));
        assertEquals(400, post("/form", "multipart/form-data", body).statusCode());
        assertEquals(415, post("/form", "application/json", "{}").statusCode());
    }

    @Test
    void aStreamOfMediaIsOneBodyThatBreaksOffAtAFailure() throws Exception {
        HttpResponse<byte[]> answer = get("/sound");
        assertArrayEquals(new byte[] {1, 2, 3}, answer.body());
        assertEquals(List.of("audio/wav"), answer.headers().allValues("Content-Type"));
        assertThrows(IOException.class, () -> get("/sound?mixed"));
    }
}

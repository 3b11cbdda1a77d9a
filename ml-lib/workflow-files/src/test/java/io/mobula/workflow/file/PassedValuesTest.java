package io.mobula.workflow.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.mobula.api.Action;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.workflow.Content;
import io.mobula.workflow.Run;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.expression.Data;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values reach requests, records, programs and maps unchanged, or the step fails. */
class PassedValuesTest extends FileTests {
    @SuppressWarnings("ArrayRecordComponent") // it is never compared
    record Describe(byte[] bytes, Content content, OffsetDateTime time) implements Task<String> {
        @Override
        public String call() {
            return HexFormat.of().formatHex(bytes) + " " + HexFormat.of().formatHex(content.bytes()) + " " + time;
        }
    }

    record Note(String file, String text) implements Action {
        @Override
        public void run() throws IOException {
            Files.writeString(Path.of(file), text);
        }
    }

    private static HttpServer server;
    private static Mobula mobula;

    @BeforeAll
    static void start(@TempDir Path journal) throws IOException {
        server = HttpServer.create(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/", PassedValuesTest::describe);
        server.start();
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(journal));
        mobula.secrets().set("api", url() + "/base/");
        mobula.secrets().set("query", url() + "/base?key=1");
        mobula.secrets().set("token", "open-sesame");
    }

    @AfterAll
    static void stop() {
        mobula.close();
        server.stop(0);
    }

    private static String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Answers with the method, the path, the type and the body of the request. A header gives the length of its token. */
    private static void describe(HttpExchange exchange) throws IOException {
        try (exchange) {
            String token = exchange.getRequestHeaders()
                    .getOrDefault("Token", List.of(""))
                    .getFirst();
            String text = String.join(
                    " ",
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().getRawPath(),
                    exchange.getRequestHeaders()
                            .getOrDefault("Content-Type", List.of("-"))
                            .getFirst(),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.getResponseHeaders().add("Token-Length", Integer.toString(token.length()));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text.strip().getBytes(UTF_8));
        }
    }

    private Run<Object> start(String steps) {
        String head = "name: job\nzone: Europe/Berlin\ninputs: {v: any}\ndefaults: {retry: 0}\n";
        String file = head + "steps: {" + steps.replace("SERVER", url()) + "}";
        return Workflows.on(mobula)
                .start(
                        load(file.replace("TEST", PassedValuesTest.class.getName())),
                        Map.of("v", Map.of("odd", "a&b=é +", "list", List.of(1, 2), "zero", "a\0b")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            a: {http: {url: "SERVER/f", form: {q: "${{ input.v.odd }}", n: 1}}} → POST /f application/x-www-form-urlencoded n=1&q=a%26b%3D%C3%A9%20%2B
            a: {http: {url: "SERVER/j", headers: {content-type: a/b}, json: "${{ input.v.list }}"}} → POST /j a/b [1,2]
            a: {http: {url-in-secret: api}} → GET /base/ -
            a: {http: {url-in-secret: api, path: "/x/${{ input.v.list[0] }}/y"}} → GET /base/x/1/y -
            a: {http: {url: "SERVER", headers: {Token: "a\\t"}, secrets: {Token: token}}}, b: {value: "${{ steps.a.headers.token-length }}"} → 13
            a: {shell: "printf '\\\\377'"}, b: {java: TEST.Describe, with: {bytes: "${{ steps.a }}", content: "${{ steps.a }}", time: "${{ shift('2026-07-02', '-1d') }}"}} → ff ff 2026-07-01T00:00+02:00
            a: {command: [cat, j], write: {j: {n: "${{ input.v.list }}"}}} → {"n":[1,2]}
            a: {shell: "printf 'a\\\\r\\\\n\\\\n'"}, b: {value: "<${{ steps.a }}>"} → <a>
            a: {for-each: "${{ input.v.list }}", steps: {b: {value: "${{ item * 2 }}"}}} → [2,4]
            a: {for-each: [{n: 1}, {m: 2}], steps: {b: {value: "${{ item.m ?? 0 }}"}}} → [0,2]
            """)
    void aValueArrivesUnchanged(String steps, String result) {
        assertEquals(result, Data.text(start(steps).result()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '`', textBlock = """
            a: {http: {url-in-secret: query, path: /x}} → has a ? or a #, so no "path" can follow it
            a: {http: {url: "SERVER", headers: {A: "${{ input.v.odd }}"}}} → must be one line of ASCII
            a: {command: [echo, "${{ input.v.zero }}"]} → input.v.zero has a zero byte
            a: {for-each: "${{ input.v }}", steps: {b: {value: 1}}} → for-each needs a list, but input.v is an object
            a: {switch: "${{ input.v.list }}", cases: {1: {b: {value: 1}}}} → "switch" needs a single value, not a list
            a: {switch: "${{ input.v }}", cases: {1: {b: {value: 1}}}} → "switch" needs a single value, not an object
            a: {switch: "${{ input.v.list[0] }}", cases: {1: {b: {value: 1}}, 1.0: {c: {value: 2}}}} → fits the cases ["1","1.0"]
            a: {value: 1, when: false}, b: {join: all-done, value: "${{ steps.a }}"} → steps.a has no result, because it was skipped
            """)
    void aValueThatDoesNotFitFailsTheRun(String steps, String cause) {
        Run<Object> run = start(steps);
        assertContains(cause, assertThrows(WorkflowException.class, run::result).getMessage());
    }

    @Test
    void anActionRunsWithConstantsAndWithValuesOfTheRun() throws IOException {
        start("""
                a: {java: TEST.Note, with: {file: '%1$s/a', text: 1.10}},
                 b: {java: TEST.Note, with: {file: '%1$s/b', text: '${{ input.v.odd }}'}}""".formatted(folder)).result();
        assertEquals("1.10", Files.readString(folder.resolve("a")));
        assertEquals("a&b=é +", Files.readString(folder.resolve("b")));
    }
}

package io.mobula.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Emitter;
import io.mobula.api.Mobula;
import io.mobula.serve.Adder.Point;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One listener with TLS and CORS, judged by curl and openssl. Skipped on a machine without them. */
@Timeout(120)
class ListenerSecurityTest {
    private static final String PAGE = "https://app.example.org";
    private static final String TOKEN = "0123456789abcdef";
    private static final String POST = "-H 'Content-Type: application/json' -d '{\"x\":1,\"y\":2}' ";
    private static final String ALLOWED = "access-control-allow-origin: " + PAGE;

    @TempDir
    private static Path folder;

    private static Mobula mobula;
    private static Serve serve;

    @BeforeAll
    static void listen() throws Exception {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
        serve = Serve.on(mobula);
        if (!shell("curl -V && openssl version").matches("(?s).* HTTP2 .*\nOpenSSL .*"))
            abort("needs curl and openssl");
        for (String name : List.of("own", "other"))
            shell("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=test"
                    + " -addext subjectAltName=IP:127.0.0.1 -keyout " + name + ".key -out " + name + ".crt");
        mobula.secrets().set("tls", shell("cat own.crt own.key"));
        serve.tls("tls").cors(PAGE, "http://localhost:5173").http(0);
        serve.deployment("adder", Adder.class)
                .token(TOKEN)
                .post("/add", Point.class, Adder::add)
                .postStream("/both", Point.class, ListenerSecurityTest::both)
                .route(
                        "DELETE /open",
                        WebRequest.class,
                        (_, _) -> WebResponse.of(204).header("Access-Control-Allow-Origin", "*"))
                .inferenceBatched(Adder.DOUBLES, Adder::infer)
                .deploy(() -> new Adder(1));
    }

    private static void both(Adder adder, Point point, Emitter<Object> out) {
        out.emit(adder.add(point));
        out.emit(point);
    }

    @AfterAll
    static void close() {
        serve.close();
        mobula.close();
    }

    private static String shell(String line) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        return new String(process.getInputStream().readAllBytes(), ISO_8859_1);
    }

    private static String curl(String options, String path) throws IOException {
        return shell("curl -qsSi --noproxy '*' --cacert own.crt " + options + " " + serve.uri() + path);
    }

    private static void assertContains(String text, String... parts) {
        for (String part : parts) assertTrue(text.contains(part), () -> "expected: " + part + "\nin: " + text);
    }

    @Test
    void curlGetsHttp1AndAClientOfGrpcGetsHttp2() throws Exception {
        assertEquals("https", serve.uri().getScheme());
        String authorized = "-H 'Authorization: Bearer " + TOKEN + "' ";
        for (String version : List.of("--tlsv1.3", "--tls-max 1.2"))
            assertContains(curl(authorized + POST + version, "/add"), "HTTP/1.1 200", "\"version\":1");
        String client =
                "openssl s_client -CAfile own.crt -connect " + serve.uri().getAuthority();
        assertContains(shell(client + " -alpn grpc-exp,h2"), "ALPN protocol: h2", "Verify return code: 0 (ok)");
        assertContains(shell(client + " -tls1_1 -cipher DEFAULT@SECLEVEL=0"), "Cipher is (NONE)");

        // The model "adder" with the raw input in = [1.5]. Without ALPN, curl cannot fall back to HTTP/1.1.
        Files.write(
                folder.resolve("call"),
                HexFormat.of().parseHex("000000001c0a0561646465722a0d0a02696e1204465033321a01013a040000c03f"));
        String grpc = "--no-alpn --http2-prior-knowledge -H 'Content-Type: application/grpc' --data-binary @call ";
        assertContains(
                curl(grpc + authorized, "/inference.GRPCInferenceService/ModelInfer"),
                "HTTP/2 200",
                "\0\0@@",
                "grpc-status: 0");
        assertFalse(shell("curl -qsi --noproxy '*' http://" + serve.uri().getAuthority() + "/-/healthz")
                .contains("200"));
    }

    @Test
    void aPreflightNeedsNoTokenAndAllAnswersNameTheOrigin() throws Exception {
        String origin = "-H 'Origin: " + PAGE + "' ";
        String preflight =
                "-X OPTIONS -H 'Access-Control-Request-Method: POST' -H 'Access-Control-Request-Headers: authorization' ";
        assertContains(
                curl(origin + preflight, "/add"),
                "HTTP/1.1 204",
                ALLOWED,
                "Access-Control-Allow-Methods: GET, HEAD, POST",
                "Access-Control-Allow-Headers: authorization");
        String authorized = origin + POST + "-H 'Authorization: Bearer " + TOKEN + "' ";
        assertContains(
                curl(authorized + "-H 'Expect: 100-continue'", "/add"), " 100 ", " 200 ", ALLOWED, "vary: Origin");
        assertContains(curl(authorized, "/both"), "chunked", ALLOWED, "{\"x\":1,");
        assertContains(curl(origin + POST, "/add"), "HTTP/1.1 401", ALLOWED);
        assertContains(curl(authorized + "-H 'Content-Encoding: br'", "/add"), "HTTP/1.1 415", ALLOWED);

        String stranger = "-H 'Origin: " + PAGE + ".example.net' ";
        assertContains(curl(stranger + preflight, "/add"), "HTTP/1.1 403", "is not among the CORS origins");
        assertFalse(curl(stranger, "/-/healthz").contains("allow-origin"));
    }

    @Test
    void aPageMayUseEveryMethodAndARouteCannotAllowOtherOrigins() throws Exception {
        String origin = "-H 'Origin: " + PAGE + "' ";
        assertContains(
                curl(origin + "-X OPTIONS -H 'Access-Control-Request-Method: DELETE'", "/open"),
                "Access-Control-Allow-Methods: GET, HEAD, POST, DELETE");
        String delete = "-X DELETE -H 'Authorization: Bearer " + TOKEN + "' ";
        assertContains(curl(origin + delete, "/open"), "HTTP/1.1 204", ALLOWED);
        assertFalse(
                curl("-H 'Origin: https://other.example' " + delete, "/open").contains("allow-origin"));
    }

    @Test
    void wrongOptionsAreRefused() throws Exception {
        for (String origin : List.of("app.example.org", PAGE + "/", PAGE + ":443", "https://*.example.org", "null"))
            assertThrows(IllegalArgumentException.class, () -> serve.cors(origin), origin);
        assertThrows(IllegalStateException.class, () -> serve.tls("tls"));
        assertContains(refusal("cat own.crt other.key"), "does not belong to its first certificate");
        assertContains(refusal("cat own.key"), "no BEGIN CERTIFICATE");
        assertContains(refusal("cat own.crt; openssl ec -in own.key"), "openssl pkey");
        try (Serve plain = Serve.on(mobula).keep()) {
            assertContains(
                    assertThrows(ServeException.class, () -> plain.http(0)).getMessage(),
                    "cannot get no TLS and no CORS: it is already open with TLS from the secret tls and CORS for");
        }
    }

    private static String refusal(String printing) throws IOException {
        mobula.secrets().set("wrong", shell(printing));
        return assertThrows(IllegalArgumentException.class, () -> serve.tls("wrong"))
                .getMessage();
    }
}

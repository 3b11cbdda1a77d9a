package io.mobula.python.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.python.Python;
import io.mobula.python.PythonModel;
import io.mobula.python.PythonService;
import io.mobula.serve.Deployment;
import io.mobula.serve.ErrorLog;
import io.mobula.serve.Handle;
import io.mobula.serve.Serve;
import io.mobula.serve.ServeException;
import io.mobula.serve.ServeStatus;
import io.mobula.serve.monitor.ServeMonitor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Python classes as replicas, from Java and from a file. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ExtendWith(ErrorLog.class)
class PythonReplicaTest extends ServingFixture {
    private static final Path CODE = Path.of("src/test/resources/serving");
    private static final String FILE = """
            python: {interpreter: python3}
            deployments:
              filed:
                python: "shop:Shop"
                model: ./model-1
                get: {/filed: about}
                post-batched: {/filed: halves}
                files: [notes.txt]
                environment: {MARK: "!"}
                with: {word: [1, 2.5], marks: MARKS}
            """;

    private Path marks;
    private PythonService shop;
    private Handle<PythonModel> handle;

    @BeforeAll
    void deploy(@TempDir Path folder) {
        marks = folder;
        shop = Python.project(CODE, "python3").service("shop:Shop").argument("marks", marks.toString());
        handle = shop.post("/half", "half")
                .postBatched("/halves", "halves")
                .get("/search", "search")
                .post("/mirror", "mirror")
                .postBatched("/sizes", "sizes")
                .postBatched("/flat", "flat")
                .post("/upload", "upload")
                .get("/meet", "meet")
                .get("/meet-async", "meet_async")
                .postStream("/letters", "letters")
                .getStream("/endless", "endless")
                .getStream("/stuck", "stuck")
                .deploy(named("shop").maxOngoing(16));
    }

    private Deployment<PythonModel> named(String name) {
        return serve.deployment(name, PythonModel.class);
    }

    void assertOnlyLogged(String text, String answer) {
        ErrorLog.assertOnlyLogged(text, answer);
    }

    private static String plain(String answer) {
        return answer.replaceAll(" \\(error id \\w+; on a cluster, see `mobula logs actor-\\w+`\\)|[\"\\\\]", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /half    | application/json | {"n": 4}     | 200 {half:2}
            /half    | application/json | {"n": 3}     | 400 {error:3 is odd}
            /half    | application/json | {}           | 500 KeyError: 'n'
            /half    | application/json | "exit"       | 500 SystemExit: 3
            /half    | application/json | "nan"        | 500 TypeError: The answer cannot be written as JSON
            /half    | application/json | NaN          | 400 {error:Malformed JSON
            /half    | application/json | null         | 400 {error:The body is null: send an input}
            /half    | application/json | {"n":2,"n":4} | 400 {error:
            /half    | application/json | {"n":1e999}  | 400 {error:
            /letters | application/json | "x           | 400 {error:Malformed JSON
            /half    | text/plain       | 4            | 415 {error:This route takes application/json, not text/plain}
            /halves  | application/json | {"n": 4}     | 200 {half:2,of:1}
            /halves  | application/json | {"n":        | 400 {error:Malformed JSON
            /mirror  | image/png        | abc          | 200 cba
            /sizes   | audio/wav        | abc          | 200 3
            /upload  | application/x-www-form-urlencoded | note=a+b | 200 [a b,null]
            /upload  | application/x-www-form-urlencoded | a=b      | 400 {error:Field note is missing}
            /letters | application/json | "x"          | 500 KeyError: 'x'
            """)
    void theAnnotationOfAMethodChoosesItsBody(String path, String type, String body, String expected) {
        String answer = post(path, type, body).join();
        if (expected.startsWith("500 ")) assertOnlyLogged(expected.substring(4), answer);
        else assertTrue(plain(answer).startsWith(expected), answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text=7                                | 200 [7,[],3,null]
            text=a&tags=1&tags=2&top=5&exact=true | 200 [a,[1,2],5,true]
            top=1                                 | 400 {error:Parameter text is missing}
            text=a&top=1_0                        | 400 {error:Parameter top does not fit: it must be a whole number}
            text=a&text=b                         | 400 {error:Parameter text is repeated}
            txt=a                                 | 400 {error:Parameter txt is unknown: the route has [text, tags, top, exact]}
            """)
    void aQueryGivesKeywordArguments(String query, String expected) {
        assertEquals(expected, plain(get("/search?" + query)));
    }

    @Test
    void aWrongRequestFailsAloneInItsBatch() {
        var _ = shop.postBatched("/four", "halves").deploy(named("four").batch(4, Duration.ofMinutes(1)));
        List<CompletableFuture<String>> answers = Stream.of("{\"n\":2}", "{\"n\":3}", "{", "{\"n\":8}")
                .map(body -> post("/four", body))
                .toList();
        assertEquals(
                List.of("200 {half:1", "400 {error:", "400 {error:", "200 {half:4"),
                answers.stream()
                        .map(answer -> plain(answer.join()).substring(0, 11))
                        .toList());
    }

    @Test
    void aBatchNeedsOneResultForEachInput() {
        assertEquals("200 7", post("/flat", "[7]").join());
        assertOnlyLogged(
                "returned 2 results for a batch of 1", post("/flat", "[7, 8]").join());
        assertOnlyLogged(
                "returned 0 results for a batch of 1", post("/flat", "[]").join());
    }

    @Test
    void requestsRunAtTheSameTime() {
        Stream.of("/meet", "/meet", "/meet-async?first=true", "/meet-async?first=false")
                .map(target -> send(at(target)))
                .toList()
                .forEach(answer -> assertEquals("200 true", answer.join()));
    }

    @Test
    void aMethodThatHasTimedOutKeepsItsPlace() throws Exception {
        var _ = shop.get("/slow", "slow").deploy(named("slow").maxOngoing(1).timeout(Duration.ofMillis(200)));
        until(() -> get("/slow").startsWith("504") && Files.exists(marks.resolve("slow")));
        assertTrue(get("/slow").startsWith("504"));
        assertEquals("x", Files.readString(marks.resolve("slow")));
    }

    @Test
    void aHungMethodStallsItsReplicaUntilThatIsReplaced(@TempDir Path own) throws Exception {
        var _ = Python.project(CODE, "python3")
                .service("shop:Shop")
                .argument("marks", own.toString())
                .get("/hang", "slow")
                .get("/after", "about")
                .deploy(named("hung").timeout(Duration.ofSeconds(1)).grace(Duration.ofSeconds(3)));
        until(() -> get("/hang").startsWith("504") && Files.exists(own.resolve("slow")));
        until(() -> get("/-/healthz").contains("hung"));
        until(() -> get("/after").startsWith("200"));
    }

    @Test
    void aGeneratorStreamsUntilItEndsOrFails() throws Exception {
        assertEquals("200 \"ä\"\n2\n", post("/letters", "\"ab\"").join());
        var request = at("/letters").POST(HttpRequest.BodyPublishers.ofString("\"bx\""));
        var received = new ByteArrayOutputStream();
        try (var socket = new Socket(serve.uri().getHost(), serve.uri().getPort())) {
            socket.getOutputStream()
                    .write("POST /letters HTTP/1.0\r\nContent-Length: 4\r\n\r\n\"bx\""
                            .getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().transferTo(received);
        }
        String answer = plain(received.toString(StandardCharsets.UTF_8));
        assertTrue(answer.endsWith("2\n{error:The request failed}\n"), answer);
        assertThrows(IOException.class, () -> http.send(request.build(), HttpResponse.BodyHandlers.ofString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"endless", "stuck"})
    void aClientThatLeavesStopsItsGenerator(String name) throws Exception {
        try (InputStream body = http.send(at("/" + name).build(), HttpResponse.BodyHandlers.ofInputStream())
                .body()) {
            assertEquals('0', body.read());
            assertFalse(Files.exists(marks.resolve(name)));
        }
        until(() -> Files.exists(marks.resolve(name)));
    }

    record Half(int half) {}

    @Test
    void aHandleCallsAnyMethod() {
        assertEquals(
                new Half(4),
                handle.call(model -> model.call(Half.class, "half", Map.of("n", 8)))
                        .get());
    }

    @Test
    void theRequestOfADeadWorkerGoesToAnotherReplica() throws IOException {
        var _ = shop.postBatched("/crash", "crash_once").deploy(named("crash").replicas(2));
        assertEquals("200 7", post("/crash", "7").join());
        Files.delete(marks.resolve("crashed"));

        var _ = shop.post("/once", "crash_once").deploy(named("once").maxRetries(0));
        String answer = post("/once", "7").join();
        assertTrue(answer.startsWith("503"), answer);
        assertOnlyLogged("signal 6", answer);
    }

    @Test
    void aWorkerEndsWithItsReplica() throws Exception {
        var _ = shop.get("/about", "about").deploy(named("ending"));
        String sick = pid(get("/about"));
        Files.createFile(marks.resolve("sick-" + sick));
        until(() -> ProcessHandle.of(Long.parseLong(sick)).isEmpty());
        until(() -> get("/about").startsWith("200"));
        String drained = pid(get("/about"));
        serve.remove("ending");
        assertTrue(Files.exists(marks.resolve("closed-" + drained)));
        assertTrue(ProcessHandle.of(Long.parseLong(drained)).isEmpty());
    }

    @Test
    void aWorkerThatDiesWithoutARequestIsReplaced() throws Exception {
        var _ = shop.get("/idle", "about").deploy(named("idle"));
        List<String> before = replicasOf("idle");
        ProcessHandle.of(Long.parseLong(pid(get("/idle")))).orElseThrow().destroyForcibly();
        until(() -> !replicasOf("idle").equals(before));
        until(() -> get("/idle").startsWith("200"));
    }

    private List<String> replicasOf(String name) {
        return serve.status().deployments().stream()
                .filter(deployment -> deployment.name().equals(name))
                .flatMap(deployment -> deployment.replicas().stream())
                .map(ServeStatus.ReplicaStatus::id)
                .toList();
    }

    private static String pid(String facts) {
        return facts.replaceAll(".*\"pid\":(\\d+).*", "$1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hlaf    | Shop has no method hlaf. Its methods: about,
            letters | The method letters is a generator: list it under post-stream
            """)
    void aMethodThatDoesNotFitFailsTheDeploy(String method, String expected) {
        ServeException refused = assertThrows(
                ServeException.class, () -> shop.post("/unfit", method).deploy(named("unfit")));
        assertTrue(refused.getMessage().contains(expected), refused::getMessage);
    }

    private Path project(Path folder, String file) throws IOException {
        Files.copy(CODE.resolve("shop.py"), folder.resolve("shop.py"));
        Files.writeString(Files.createDirectory(folder.resolve("model-1")).resolve("weights.txt"), "w");
        Files.writeString(folder.resolve("notes.txt"), "n");
        return Files.writeString(folder.resolve("serve.yaml"), file.replace("MARKS", marks.toString()));
    }

    @Test
    void aChangedProjectIsANewVersion(@TempDir Path folder) throws Exception {
        Path file = project(folder, FILE);
        assertEquals("0 Deployed filed, version 1.\n", command("deploy", file));
        String first = get("/filed");
        assertEquals("200 {word:[1,2.5],pid:" + pid(first) + ",mark:!,weights:w,notes:n}", plain(first));
        Path code = folder.resolve("shop.py");
        Files.writeString(code, Files.readString(code).replace("// 2", "// 4"));
        assertEquals("200 {half:4,of:1}", plain(post("/filed", "{\"n\":8}").join()));
        assertEquals("0 Deployed filed, version 2.\n", command("deploy", file));
        assertEquals("200 {half:2,of:1}", plain(post("/filed", "{\"n\":8}").join()));
        assertNotEquals(first, get("/filed"));
        assertEquals("0 Deployed filed, version 3.\n", command("deploy", file), "unchanged, so version 1 stays");
        var labels = new ServeMonitor(mobula.withNamespace(Serve.NAMESPACE)).labels("filed");
        assertEquals("model-1", labels.get(3L).model().orElseThrow().name());
        Files.delete(code);
        serve.rollback("filed");
        assertEquals("200 {half:4,of:1}", plain(post("/filed", "{\"n\":8}").join()));
    }

    @Test
    void theCommandRunServesUntilItsDeploymentIsRemoved(@TempDir Path folder) throws Exception {
        Path file = project(folder, FILE.replace("filed", "running"));
        var command = CompletableFuture.supplyAsync(() -> command("run", file), Thread::startVirtualThread);
        until(() -> get("/running").startsWith("200") || command.isDone());
        assertFalse(command.isDone());
        serve.remove("running");
        assertEquals("0 Deployed running, version 1.\n", command.join());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop:Shop           | shop.Shop         | 4:13: expected a module and a name
            shop:Shop           | shop:Shoq         | 4:13: shop.py has no "Shoq"
            ./model-1           | ./model-2         | 5:12: Deployment filed cannot send
            {/filed: about}     | {filed: about}    | 6:11: Route "filed"
            files: [notes.txt]  | inference: about  | 8:5: "inference" is unknown here
            files: [notes.txt]  | class: Shop       | 8:5: "class" is unknown here
            files: [notes.txt]  | max-queued: 4     | 3:3: Deployment filed: maxQueued is 4
            interpreter: python3 | project: absent  | 1:9:
            """)
    void mistakesAreNamedWithLineAndColumn(String right, String wrong, String message, @TempDir Path folder)
            throws IOException {
        Path file = project(folder, FILE.replace(right, wrong));
        String printed = command("check", file);
        assertTrue(printed.startsWith("2 " + file + ":" + message), printed);
    }
}

package io.mobula.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Emitter;
import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.infer.InferRequest;
import io.mobula.serve.infer.InferResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code mobula serve deploy} and {@code check}. */
@Timeout(120)
class DeploymentFileTest {
    private static final String FILE = """
            class-path: .
            listen: {port: 0}
            deployments:
              greeter:
                class: io.mobula.serve.DeploymentFileTest$Greeter
                post: {/one: one}
                post-batched: {/many: many}
                post-stream: {/letters: letters}
                inference: infer
                files: [greeting.txt]
                environment: {MARK: "!"}
                autoscale: {min: 1, max: 2, target-latency: 2m}
                resources: {cpu: 0, memory: 1MiB}
                rollback-on-errors: {share: 0.1, watch: 1h}
                max-queued: 64
                get: {/mark: mark}
                route: {"PUT /names/{n}": one}
                route-stream: {PUT /letters: letters}
                respond-async: 1h
            """;

    public static final class Greeter {
        private final String greeting =
                Files.readString(ReplicaContext.current().file("greeting.txt"));
        private final String mark = ReplicaContext.current().environment().get("MARK");

        Greeter() throws IOException {}

        public String one(String name) {
            if (name.isEmpty()) throw new BadRequest("no name");
            return greeting + name + mark;
        }

        public Media mark() {
            return new Media("text/plain", mark.getBytes(StandardCharsets.UTF_8));
        }

        public List<String> many(List<String> names) {
            return names.stream().map(this::one).toList();
        }

        public void letters(String name, Emitter<Character> out) {
            name.chars().forEach(letter -> out.emit((char) letter));
        }

        public InferResponse infer(InferRequest request) {
            return InferResponse.of();
        }
    }

    @TempDir
    private Path folder;

    private final StringWriter printed = new StringWriter();

    private int run(String verb, String text, Supplier<Mobula> session) throws IOException {
        Files.writeString(folder.resolve("greeting.txt"), "Hello ");
        Path file = Files.writeString(folder.resolve("serve.yaml"), text);
        return new ServeCommand().run(List.of(verb, file.toString()), new CommandProvider.Terminal() {
            @Override
            public PrintWriter out() {
                return new PrintWriter(printed);
            }

            @Override
            public PrintWriter err() {
                return out();
            }

            @Override
            public void table(List<String> titles, List<List<String>> rows) {}

            @Override
            public Mobula mobula() {
                return session.get();
            }
        });
    }

    @Test
    void deploysAFileAndLeavesItRunning() throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded());
                HttpClient http = HttpClient.newHttpClient()) {
            assertEquals(0, run("deploy", FILE, () -> mobula), printed::toString);
            assertTrue(
                    printed.toString().startsWith("Deployed greeter, version 1.\nListener http://"), printed::toString);
            try (Serve serve = Serve.on(mobula)) {
                var answers = new ArrayList<String>();
                for (String asked : List.of(
                        "POST /one \"Al\"",
                        "POST /many \"Al\"",
                        "POST /letters \"Al\"",
                        "POST /one \"\"",
                        "PUT /names/1 \"B\"",
                        "PUT /letters \"B\"")) {
                    String[] parts = asked.split(" ", 3);
                    HttpRequest request = HttpRequest.newBuilder(serve.uri().resolve(parts[1]))
                            .method(parts[0], HttpRequest.BodyPublishers.ofString(parts[2]))
                            .build();
                    answers.add(http.send(request, HttpResponse.BodyHandlers.ofString())
                            .body());
                }
                assertEquals(
                        List.of(
                                "\"Hello Al!\"",
                                "\"Hello Al!\"",
                                "\"A\"\n\"l\"\n",
                                "{\"error\":\"no name\"}",
                                "\"Hello B!\"",
                                "\"B\"\n"),
                        answers);
                HttpRequest get =
                        HttpRequest.newBuilder(serve.uri().resolve("/mark")).build();
                assertEquals(
                        "!",
                        http.send(get, HttpResponse.BodyHandlers.ofString()).body());
                serve.remove("greeter");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            max-queued: 64 | max-queue: 64      | 15:5: "max-queue" is unknown here
            max-queued: 64 | max-retries: -1    | 15:18: maxRetries is -1
            max-queued: 64 | max-queued: lots   | 15:17: expected a whole number
            max-queued: 64 | max-queued: 4      | 4:3: Deployment greeter: maxQueued is 4
            max-queued: 64 | inference: infer   | 15:5: "inference" is given twice
            max-queued: 64 | replicas: 2        | 12:16: give either "replicas" or "autoscale"
            max-queued: 64 | canary: 100        | 15:13: canary is 100 percent
            max-queued: 64 | key: {}            | 15:10: name one place of the key
            max-queued: 64 | key: {header: a b} | 15:10: "a b" cannot be the name of a header
            max-queued: 64 | key: {path: id}    | 4:3: Deployment greeter reads its key from the path parameter "id"
            max-queued: 64 | object-per-key: 0  | 15:21: objectPerKey is 0
            max-queued: 64 | object-per-key: 9  | 4:3: Deployment greeter has an object for each key
            latency: 2m    | metric: 0          | 12:48: targetMetric is 0.0
            /one: one      | /one: two          | 6:18: io.mobula.serve.DeploymentFileTest$Greeter has no public method named two
            /one: one      | one: one           | 6:12: Route "one"
            /many: many    | /many: one         | 7:27: the method must have the form List<Output> one(List<Input>)
            $Greeter       | $Other             | 5:12: the class path has no class
            greeting.txt   | absent.txt         | 10:13: Deployment greeter cannot send
            2m             | 2                  | 12:49: expected a time
            cpu: 0         | cpu: -1            | 13:22: An amount of -1.0
            {port: 0}      | {host: here}       | 2:9: "port" is missing
            {port: 0}      | {port: 0, cors: [a.org]} | 2:26: 'a.org' is not an origin
            max-queued: 64 | inference-batched: infer | 15:24: Deployment greeter already has a route for inference
            class-path: .  | class-path: a.jar  | 1:13:
            /one: one}     | /one: one]         | 6:21: this is not YAML
            """)
    void mistakesAreNamedWithLineAndColumnBeforeAnyConnection(String right, String wrong, String message)
            throws IOException {
        assertEquals(2, run("deploy", FILE.replace(right, wrong), () -> {
            throw new AssertionError("must not connect");
        }));
        assertTrue(printed.toString().startsWith(folder.resolve("serve.yaml") + ":" + message), printed::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.pkl     | a.pkl       | 2 | needs a.pkl, which was not uploaded because Git ignores it
            old/a.pkl | old//pkl    | 2 | add the line !/old to the file .mobulaignore
            b.pkl     | a.pkl       | 2 | there is no such file
            model     | model/a.log | 0 | is valid
            """)
    void aFileThatGitHasKeptOutOfAnUploadIsNamedWithTheRemedy(String file, String ignored, int code, String message)
            throws IOException {
        Files.createDirectory(folder.resolve("model"));
        Files.writeString(
                Files.createDirectories(folder.resolve(".mobula/upload")).resolve("ignored"), ignored);
        assertEquals(code, run("check", FILE.replace("greeting.txt", file), () -> {
            throw new AssertionError("must not connect");
        }));
        assertTrue(printed.toString().contains(message), printed::toString);
    }
}

package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.host.StepTimeout;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.io.Spool;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steps that run a program or send an HTTP request. */
class CommandStepsTest {
    @TempDir
    private Path folder;

    private <O> O result(Workflow.Definition<Void, O> definition) {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            return Workflows.on(mobula)
                    .start(Workflow.define("steps", definition), null)
                    .result();
        }
    }

    @Test
    void aCommandGetsFilesVariablesAndArgumentsAsText() {
        Command command = Command.of("sh", "bin/run", "$(echo no); *")
                .file("bin/run", "printf %s \"$1\"; printf %s \"$WORD\" >out")
                .environment("WORD", "yes")
                .output("out");
        Command.Result result = result((w, _) -> w.task("shell", command));
        assertEquals("$(echo no); *", result.text());
        assertEquals("yes", new String(result.files().get("out"), UTF_8));
    }

    @Test
    void largeAndBinaryDataIsWholeInEveryAccessor() {
        Content zeros = Content.of(new byte[2 << 20]);
        Command copy = Command.of("sh", "-c", "cp in out; printf '\\377'")
                .file("in", zeros)
                .output("out");
        assertEquals(zeros.sizeBytes(), copy.files().get("in").length);
        Command.Result result = result((w, _) -> w.task("copy", copy));
        assertEquals(zeros, result.file("out"));
        assertEquals(zeros, Content.of(result.files().get("out")));
        assertEquals(Content.of(new byte[] {-1}), result.output());
        assertThrows(IllegalStateException.class, result::text);
        assertNotEquals(new Command.Result("", Map.of(), Map.of()), result);

        Object text = result((w, _) -> w.task("list", Command.of("seq", "300000")));
        assertTrue(text instanceof Command.Result(String all, var _, var _)
                && all.lines().count() == 300_000);
    }

    @Test
    void anEndlessOutputIsRefused() throws IOException {
        Path sparse = folder.resolve("output");
        try (var file = new RandomAccessFile(sparse.toFile(), "rw")) {
            file.setLength((16L << 30) + 1);
        }
        String message = assertThrows(IOException.class, () -> Spool.checkRoom(sparse, "The output"))
                .getMessage();
        assertTrue(message.startsWith("The output has more than 16 GiB") && message.contains("S3"), message);
    }

    @Test
    void aFailedCommandTellsItsExitCodeAndItsErrors() {
        assertEquals(
                "sh ended with exit code 3. no table",
                assertThrows(IOException.class, Command.of("sh", "-c", "echo no table >&2; exit 3")::call)
                        .getMessage());
        assertEquals(
                "true did not write its output file out",
                assertThrows(IOException.class, Command.of("true").output("out")::call)
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> Command.of("true").file("a/../../b", ""));
    }

    @Test
    void aFailedCommandCanKeepTheArtifactsThatItHasWritten() {
        ArtifactStore store = ArtifactStore.at(folder.resolve("store").toString());
        Command command = Command.of("sh", "-c", "printf half >report; exit 3")
                .output("model", store)
                .output("report", store)
                .keepAfterFailure();
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            Workflow<Void, Command.Result> failing = Workflow.define(
                    "kept", (w, _) -> w.task("a").retry(Retry.none()).run(command));
            Run<?> run = Workflows.on(mobula).start(failing, null);
            assertTrue(assertThrows(WorkflowException.class, run::result)
                    .getMessage()
                    .contains("exit code 3"));
            assertEquals(
                    List.of("report 4"),
                    run.artifacts().stream()
                            .map(kept -> kept.name() + " " + kept.sizeBytes())
                            .toList());
        }
        assertThrows(IllegalStateException.class, Command.of("true")::keepAfterFailure);
    }

    @Test
    void aForgottenGetOrCallIsRefused() {
        assertFails("A word of the command contains an Out", (w, in) -> w.task("a", Command.of("echo", "day=" + in)));
        assertFails(
                "A file of the command contains an Out",
                (w, in) -> w.task("a", Command.of("true").file("f", "" + in)));
        assertFails("request contains an Out", (w, in) -> w.task("a", HttpCall.postJson("http://localhost", "" + in)));
        assertFails(
                "result of the body contains an Out",
                (w, in) -> w.task("a").retry(Retry.none()).run(() -> "day=" + in));
        assertFails("Add .call()", (w, _) -> w.task("a").retry(Retry.none()).run(() -> Command.of("true")));
    }

    private <O> void assertFails(String expected, Workflow.Definition<Void, O> definition) {
        String message =
                assertThrows(RuntimeException.class, () -> result(definition)).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void aCommandThatMissesAFileOrAShellGetsAHint() {
        assertHint("\"sh\", \"-c\"", Command.of("echo hi | wc -c"));
        assertHint("runs in a new folder", Command.of("./job.sh"));
        assertHint("new folder, which has no pom.xml", Command.of("cat", "pom.xml"));
    }

    private static void assertHint(String expected, Command command) {
        String message = assertThrows(IOException.class, command::call).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void theOutputOfACommandIsRecordedWhileItRuns() throws Exception {
        Command talk = Command.of("sh", "-c", "echo begun; exec sleep 600");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            Run<?> run = Workflows.on(mobula).start(Workflow.durable("talk", (w, _) -> w.task("talk", talk)), null);
            var store = new RunStore(RecordJournal.of(RunStorage.of(mobula)));
            Trace.until(() -> {
                var events = new ArrayList<RunEvent>();
                store.events(run.id(), 0, events::add);
                return events.stream()
                        .anyMatch(event -> event instanceof RunEvent.Printed printed
                                && printed.text().equals("begun\n"));
            });
            run.cancel();
            assertThrows(WorkflowException.class, run::result);
        }
    }

    @Test
    void aCancelEndsTheProgram() throws Exception {
        Trace trace = Trace.in(folder);
        Command sleep = Command.of("sh", "-c", "echo $$ >>\"$0/trace\"; exec sleep 600", trace.folder());
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            Run<?> run = Workflows.on(mobula).start(Workflow.durable("sleep", (w, _) -> w.task("sleep", sleep)), null);
            Trace.until(() -> !trace.words().isEmpty());
            ProcessHandle program =
                    ProcessHandle.of(Long.parseLong(trace.words().getFirst())).orElseThrow();
            run.cancel();
            Trace.until(() -> !program.isAlive());
        }
    }

    @Test
    void aRepeatedRequestHasTheSameKey() throws Exception {
        var keys = new CopyOnWriteArrayList<String>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
                    byte[] body = exchange.getRequestBody().readAllBytes();
                    exchange.sendResponseHeaders(keys.size() == 1 ? 503 : 200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        try {
            HttpCall call =
                    HttpCall.postJson("http://localhost:" + server.getAddress().getPort(), "[1]");
            HttpCall.Answer answer = result((w, _) -> w.task("post", call));
            assertEquals("[1]", answer.text());
            assertEquals(List.of(keys.getFirst(), keys.getFirst()), keys);
        } finally {
            server.stop(0);
        }
    }

    /** The pause of an hour is beyond the rule's limit, so the step must give up after one request. */
    @Test
    void aRequestSendsTheLoginOfItsUrlAndIsNotRepeatedBeforeTheServerAllows() throws Exception {
        var logins = new CopyOnWriteArrayList<String>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    logins.add(exchange.getRequestHeaders().getFirst("Authorization"));
                    exchange.getResponseHeaders().set("Retry-After", "3600");
                    exchange.sendResponseHeaders(429, -1);
                    exchange.close();
                });
        server.start();
        try {
            HttpCall call =
                    HttpCall.get("http://a:b@localhost:" + server.getAddress().getPort());
            Retry rule = Retry.times(3).atMost(Duration.ofMinutes(30));
            assertFails("got status 429", (w, _) -> w.task("get").retry(rule).run(call));
            assertEquals(List.of("Basic YTpi"), logins);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aBodyKnowsTheTimeoutThatReplacesItsOwnLimit() {
        Duration hour = Duration.ofHours(1);
        assertEquals(
                Optional.of(hour), result((w, _) -> w.task("a").timeout(hour).run(() -> StepTimeout.find())));
    }
}

package io.mobula.serve;

import static io.mobula.serve.ErrorLog.assertOnlyLogged;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Emitter;
import io.mobula.serve.infer.BadRequest;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Requests with {@code Prefer: respond-async}, which are kept as runs. */
@ExtendWith(ErrorLog.class)
class SubmittedRequestsTest extends SharedServeFixture {
    private static final String TOKEN = "0123456789abcdef";
    private static final String[] SUBMIT = {"Authorization", "Bearer " + TOKEN, "Prefer", "respond-async"};
    private static final String[] WAIT = {"Authorization", "Bearer " + TOKEN, "Prefer", "wait=60"};
    private static final Semaphore BEGUN = new Semaphore(0);
    private static final Semaphore GATE = new Semaphore(0);
    private static final Semaphore INTERRUPTED = new Semaphore(0);
    private static final AtomicInteger FAILURES = new AtomicInteger();

    static final class Slow {
        static final AtomicReference<String> WAITING_ID = new AtomicReference<>("");
        final String id = UUID.randomUUID().toString();

        void streamId(WebRequest request, Emitter<String> out) {
            out.emit(id);
        }

        WebResponse work(String what) {
            if (what.equals("bad")) throw new BadRequest("bad input");
            if (what.equals("fail")) {
                FAILURES.incrementAndGet();
                throw new IllegalStateException("broken");
            }
            if (what.equals("wait")) {
                WAITING_ID.set(id);
                BEGUN.release();
                try {
                    GATE.acquire();
                } catch (InterruptedException cancelled) {
                    INTERRUPTED.release();
                }
            }
            return WebResponse.of(201).json(what);
        }

        void letters(String word, Emitter<String> out) {
            out.emit(word);
        }
    }

    private record Receipt(String location, Run<?> run) {}

    @BeforeAll
    void deploy() {
        var _ = slow("slow").timeout(Duration.ofMinutes(1)).deploy(Slow::new);
    }

    private Deployment<Slow> slow(String name) {
        return serve.deployment(name, Slow.class)
                .token(TOKEN)
                .respondAsync(Duration.ofMinutes(1))
                .post("/" + name, String.class, Slow::work)
                .postBatched("/" + name + "/batch", String.class, (_, words) -> words)
                .postStream("/" + name + "/letters", String.class, Slow::letters)
                .route(
                        "PUT /" + name + "/{id}",
                        WebRequest.class,
                        (_, request) -> request.header("Authorization").orElse(request.pathParameter("id")));
    }

    private Receipt submit(String methodAndPath, String body) throws Exception {
        String answer = ask(methodAndPath, body, SUBMIT);
        assertHas("202 {", answer);
        JsonNode json = JsonMapper.shared().readTree(answer.substring(4));
        return new Receipt(
                json.path("location").asString(),
                Workflows.on(mobula).find(json.path("run").asString()).orElseThrow());
    }

    private String fetch(Receipt receipt) throws Exception {
        return ask("GET " + receipt.location, "", WAIT);
    }

    @Test
    void requestsLeaveAReplicaThatASubmittedRequestFills() throws Exception {
        var _ = serve.deployment("keyed", Slow.class)
                .replicas(2)
                .maxOngoing(1)
                .maxRetries(0)
                .key(RequestKey.path("key"))
                .objectPerKey(2)
                .respondAsync(Duration.ofHours(1))
                .route("POST /keyed/{key}", WebRequest.class, (slow, request) -> slow.work(request.json(String.class)))
                .post("/keyed/{key}/object", WebRequest.class, (slow, _) -> slow.id)
                .postStream("/keyed/{key}/stream", WebRequest.class, Slow::streamId)
                .deploy(Slow::new);
        for (String route : List.of("POST /keyed/ada/stream", "POST /keyed/ada/object")) {
            Receipt receipt = submit("POST /keyed/ada", "\"wait\"");
            BEGUN.acquire();
            try {
                String answer = ask(route, "");
                assertHas("200 ", answer);
                assertFalse(answer.contains(Slow.WAITING_ID.get()), answer);
            } finally {
                GATE.release();
            }
            assertEquals("201 \"wait\"", fetch(receipt));
        }
    }

    @Test
    void theAnswerOutlivesTheListenerAndNeedsTheToken() throws Exception {
        Receipt receipt = submit("POST /slow", "\"wait\"");
        BEGUN.acquire();
        assertEquals("request.slow", receipt.run.status().workflow());
        assertHas("202 {", ask("GET " + receipt.location, "", SUBMIT));
        assertHas("401 ", ask("GET " + receipt.location, ""));
        assertHas("401 ", ask("DELETE " + receipt.location, ""));
        assertHas("401 ", ask("POST /slow", "\"a\"", "Prefer", "respond-async"));
        var listener = mobula.withNamespace(Serve.NAMESPACE)
                .find(Ingress.class, "ingress 127.0.0.1:0")
                .orElseThrow();
        listener.run(Ingress::close).get();
        listener.stop().get();
        GATE.release();
        receipt.run.result();
        serve.http(0);
        assertEquals("201 \"wait\"", untilServed(receipt));
        assertEquals("201 \"wait\"", fetch(receipt));
        assertEquals("204 ", ask("DELETE " + receipt.location, "", WAIT));
        assertHas("404 ", fetch(receipt));
    }

    /** A new listener refuses requests until it has the routing table. */
    private String untilServed(Receipt receipt) throws Exception {
        while (true) {
            String answer = fetch(receipt);
            if (!answer.startsWith("503")) return answer;
        }
    }

    @Test
    void aFailureOfTheRouteFailsTheRunAndARefusalDoesNot() throws Exception {
        Receipt failed = submit("POST /slow", "\"fail\"");
        assertHas("500 {\"error\":\"The request failed (error id", fetch(failed));
        String shown = assertThrows(WorkflowException.class, failed.run::result)
                .getCause()
                .getMessage();
        assertTrue(shown.matches("The request got status 500: error id \\w+"), shown);
        assertOnlyLogged("broken", shown);
        assertEquals(RunStatus.State.FAILED, failed.run.status().state());
        assertEquals(1, FAILURES.get());
        Receipt refused = submit("POST /slow", "\"bad\"");
        assertEquals("400 {\"error\":\"bad input\"}", fetch(refused));
        assertEquals(RunStatus.State.SUCCEEDED, refused.run.status().state());
    }

    @Test
    void aRequestCanBeCancelled() throws Exception {
        Receipt receipt = submit("POST /slow", "\"wait\"");
        BEGUN.acquire();
        assertEquals("204 ", ask("DELETE " + receipt.location, "", WAIT));
        INTERRUPTED.acquire();
        assertHas("410 ", fetch(receipt));
    }

    @Test
    void theRunShowsNeitherCredentialsNorTheLocation(@TempDir Path folder) throws Exception {
        var _ = serve.deployment("own", Slow.class)
                .key(RequestKey.header("Authorization"))
                .respondAsync(Duration.ofMinutes(1))
                .route(
                        "/own",
                        WebRequest.class,
                        (_, request) -> WebResponse.of(200)
                                .header("Set-Cookie", "session=" + TOKEN)
                                .text(request.header("Authorization").orElseThrow()))
                .deploy(Slow::new);
        Receipt receipt = submit("PUT /own?key=" + TOKEN, TOKEN);
        assertEquals("200 Bearer " + TOKEN, fetch(receipt));
        receipt.run.export(folder.resolve("run"));
        var records = new StringBuilder();
        try (var zip = FileSystems.newFileSystem(folder.resolve("run"));
                var paths = Files.walk(zip.getPath("/"))) {
            for (Path file : paths.filter(Files::isRegularFile).toList())
                records.append(Files.readString(file, StandardCharsets.ISO_8859_1));
        }
        assertHas("set-cookie", records.toString());
        assertFalse(records.toString().contains(TOKEN));
        assertFalse(records.toString().contains(receipt.location.replace("/-/requests/own/", "")));
    }

    @Test
    void theRouteGetsItsParametersButNotTheToken() throws Exception {
        assertEquals("200 \"seven\"", fetch(submit("PUT /slow/seven", "")));
    }

    @Test
    void batchesAndLargeBodiesCanBeSubmittedAndStreamsAreAnsweredAtOnce() throws Exception {
        String large = "\"" + "a".repeat(2 << 20) + "\"";
        assertEquals("200 " + large, fetch(submit("POST /slow/batch", large)));
        assertEquals("200 \"a\"\n", ask("POST /slow/letters", "\"a\"", SUBMIT));
        assertEquals(
                "201 \"a\"",
                ask("POST /slow", "\"a\"", SUBMIT[0], SUBMIT[1], "prefer", "x=1, Respond-Async; y, wait=60"));
        for (String id : List.of("", "x", "0".repeat(32), "a/b"))
            assertHas("404 ", ask("GET /-/requests/slow/" + id, "", WAIT));
        assertHas("\"/-/requests/slow/{id}\"", ask("GET /-/openapi/slow.json", "", WAIT));
    }

    @Test
    void submittedRequestsHaveTheirOwnTimeLimitAndABound() throws Exception {
        var _ = slow("brief").timeout(Duration.ofNanos(1)).maxQueued(1).batch(1).deploy(Slow::new);
        Receipt first = submit("POST /brief", "\"wait\"");
        BEGUN.acquire();
        assertHas("503 {\"error\":\"1 submitted requests", ask("POST /brief", "\"a\"", SUBMIT));
        GATE.release();
        first.run.result();
        assertEquals("201 \"wait\"", fetch(first));
        assertHas("404 ", ask("GET " + first.location.replace("brief", "slow"), "", WAIT));
        assertThrows(
                IllegalArgumentException.class, () -> slow("none").maxQueued(0).consistent());
    }

    @Test
    void anExpiredRequestIsNotSent() throws Exception {
        var _ = serve.deployment("late", StringBuilder.class)
                .respondAsync(Duration.ofNanos(1))
                .post("/late", String.class, (seen, word) -> seen.append(word).toString())
                .deploy(StringBuilder::new);
        assertHas("504 ", fetch(submit("POST /late", "\"a\"")));
        assertEquals("200 \"b\"", ask("POST /late", "\"b\""));
    }

    @Test
    void aSubmittedRequestKeepsItsKeyAndTheDocumentNeedsNone() throws Exception {
        var _ = serve.deployment("keyed", String.class)
                .key(RequestKey.header("X-Key"))
                .objectPerKey(2)
                .respondAsync(Duration.ofMinutes(1))
                .post("/keyed", String.class, (ofKey, _) -> ofKey)
                .deploy(() -> ReplicaContext.current().key());
        assertEquals("200 \"ada\"", ask("POST /keyed", "\"\"", "X-Key", "ada", "Prefer", "respond-async, wait=60"));
        assertHas("400 ", ask("POST /keyed", "\"\"", "Prefer", "respond-async"));
        assertHas("200 ", ask("GET /-/openapi/keyed.json", ""));
    }

    @Test
    void withoutTheOptionTheHeaderHasNoEffect() throws Exception {
        var _ = serve.deployment("plain", Slow.class)
                .post("/plain", String.class, Slow::work)
                .deploy(Slow::new);
        assertEquals("201 \"a\"", ask("POST /plain", "\"a\"", SUBMIT));
    }
}

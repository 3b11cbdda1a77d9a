package io.mobula.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.TraceContext;
import io.mobula.api.spi.Tracer;
import io.mobula.serve.Serve;
import io.mobula.session.JobRuntime;
import io.mobula.trace.TestCollector.Received;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedTracesTest {
    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String CLIENT = "b7ad6b7169203331";
    private static final String TRACEPARENT = "00-" + TRACE + "-" + CLIENT + "-01";
    private static final Signal<Integer> NUMBER = Signal.of("number", Integer.class);

    @TempDir
    private Path folder;

    private final Map<String, String> variables = new HashMap<>();
    private TestCollector collector;
    private Mobula mobula;

    @BeforeEach
    void startCollector() throws IOException {
        collector = new TestCollector();
        variables.put("OTEL_EXPORTER_OTLP_ENDPOINT", collector.url());
        variables.put("OTEL_BSP_SCHEDULE_DELAY", "10");
    }

    @AfterEach
    void close() {
        mobula.close();
        collector.close();
    }

    private void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        JobRuntime.of(mobula).sendTraces(variables);
    }

    @Test
    void tasksAttemptsAndCallsFormOneTrace() throws Exception {
        variables.put("OTEL_SERVICE_NAME", "shop");
        variables.put("OTEL_EXPORTER_OTLP_HEADERS", "Authorization=Bearer%20a+b");
        connect();
        TracedPrograms.nest(mobula);
        collector.expect(TracedPrograms.NESTED);

        assertEquals("Bearer a+b", collector.authorization());
        assertEquals("", collector.named("submit outer").parent());
        Received failed = collector.named("inner");
        assertEquals("shop", failed.attributes().get("service.name"));
        assertEquals("embedded", failed.attributes().get("mobula.node"));
        assertEquals("1", failed.attributes().get("mobula.attempt"));
        assertTrue(Double.parseDouble(failed.attributes().get("mobula.queued_ms")) >= 0);
        assertEquals("no disk", failed.span().getStatus().getMessage());
        assertTrue(failed.span().getEvents(0).toString().contains("TracedPrograms.java"));
    }

    @Test
    void theProgramsOwnSpansAreParentsAndChildrenOfTasks() throws Exception {
        connect();
        List<String> ids = TracedPrograms.useOwnSpans(mobula);
        collector.expect(TracedPrograms.OWN_SPANS);
        TracedPrograms.checkOwnSpans(ids, collector);
    }

    static final class Gate {
        private final CompletableFuture<Integer> opened = new CompletableFuture<>();

        CompletableFuture<Integer> pass() {
            return opened;
        }

        void breakDown() {
            opened.completeExceptionally(new IllegalStateException("the key is trace-test-secret"));
        }
    }

    @Test
    void anAsynchronousCallEndsWithItsStageAndShowsNoSecret() throws Exception {
        SecretMask.addToProcess("trace-test-secret");
        connect();
        ActorHandle<Gate> gate = mobula.start(Gate::new);
        ObjectRef<Integer> passing = gate.callAsync(Gate::pass);
        gate.run(Gate::breakDown).get();
        assertThrows(MobulaException.class, passing::get);
        collector.expect("""
                call Gate.breakDown
                  Gate.breakDown
                call Gate.pass ! java.lang.IllegalStateException
                  Gate.pass ! java.lang.IllegalStateException
                """);
        assertEquals(
                "the key is ***",
                collector.named("Gate.pass").span().getStatus().getMessage());
        assertFalse(collector.all().toString().contains("trace-test-secret"));
    }

    @Test
    void aTraceIsRecordedWholeOrNotAtAll() throws Exception {
        variables.put("OTEL_TRACES_SAMPLER", "parentbased_always_off");
        connect();
        TracedPrograms.nest(mobula);
        var _ = Tracer.of(mobula).within(TraceContext.parse(TRACEPARENT, "shop=7"), () -> {
            TracedPrograms.nest(mobula);
            return null;
        });
        collector.expect(TracedPrograms.NESTED);
        assertEquals(TRACE, collector.named("Counter.next").trace());
        assertEquals("shop=7", collector.named("Counter.next").span().getTraceState());
    }

    @Test
    void aRunKeepsItsTraceOverARestartAndARetry() throws Exception {
        Workflow<Void, Integer> workflow = Workflow.durable("daily", (w, _) -> {
            int loaded = w.task(
                    "load",
                    () -> Mobula.current()
                            .task()
                            .name("part")
                            .<Integer>submit(() -> 1)
                            .get());
            int number = w.signal(NUMBER);
            return w.task("check").retry(Retry.none()).run(() -> {
                if (number < 0) throw new IOException("negative");
                return loaded + number;
            });
        });
        connect();
        Workflows.on(mobula).startOnce("monday", workflow, null);
        collector.expect("""
                step load
                  daily/load
                    submit part
                      part
                """);
        mobula.close();
        connect();
        Run<Integer> run = Workflows.on(mobula).startOnce("monday", workflow, null);
        run.send(NUMBER, -1);
        assertThrows(WorkflowException.class, run::result);
        run.retry();
        assertThrows(WorkflowException.class, run::result);
        collector.expect("""
                run daily ! java.io.IOException
                  run daily ! java.io.IOException
                    step check ! java.io.IOException
                      daily/check ! java.io.IOException
                  step check ! java.io.IOException
                    daily/check ! java.io.IOException
                  step load
                    daily/load
                      submit part
                        part
                  step number
                """);
        assertEquals("", collector.named("run daily").parent());
        assertEquals("embedded", collector.named("daily/load").attributes().get("mobula.node"));
    }

    @Test
    void aRunJoinsTheTraceOfItsStarter() throws Exception {
        connect();
        Workflow<Void, Integer> workflow = Workflow.durable("short", (w, _) -> w.task("one", () -> 1));
        Optional<TraceContext> starter = TraceContext.parse(TRACEPARENT, "");
        Tracer.of(mobula)
                .within(starter, () -> Workflows.on(mobula).start(workflow, null))
                .result();
        collector.expect("run short\n  step one\n    short/one\n");
        Received run = collector.named("run short");
        assertEquals(List.of(TRACE, CLIENT), List.of(run.trace(), run.parent()));
    }

    @Test
    void theStopOfAnActorHasNoSpan() throws InterruptedException {
        connect();
        mobula.start(Echo::new).stop().get();
        mobula.task().name("later").submit(() -> 1).get();

        collector.expect("submit later\n  later\n");
    }

    public record Word(String text) {}

    public static final class Echo {
        public Word echo(Word word) {
            return word;
        }
    }

    @Test
    void aRequestToADeploymentContinuesTheClientsTraceAndTheLibrarysOwnCallsHaveNone() throws Exception {
        connect();
        try (Serve serve = Serve.on(mobula).http(0);
                HttpClient client = HttpClient.newHttpClient()) {
            serve.deployment("echo", Echo.class)
                    .post("/echo", Word.class, Echo::echo)
                    .deploy(Echo::new);
            HttpRequest request = HttpRequest.newBuilder(serve.uri().resolve("/echo"))
                    .header("traceparent", TRACEPARENT)
                    .POST(HttpRequest.BodyPublishers.ofString("{\"text\":\"a\"}"))
                    .build();
            assertEquals(
                    200,
                    client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode());
        }
        collector.expect("POST /echo\n  call replica echo#1.(lambda in send)\n    replica echo#1.(lambda in send)\n");
        Received span = collector.named("POST /echo");
        assertEquals(List.of(TRACE, CLIENT), List.of(span.trace(), span.parent()));
        assertEquals("200", span.attributes().get("http.response.status_code"));
    }
}

package io.mobula.workflow.debug;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.Secret;
import io.mobula.api.TaskContext;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.workflow.Cache;
import io.mobula.workflow.Command;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class DebuggedStepTest {
    private static final Retry ONCE = Retry.none();

    /** Stands for the files and services that differ between the run and the debugger. */
    private static final String OUTSIDE = "tests.debug.outside";

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterEach
    void close() {
        System.clearProperty(OUTSIDE);
        mobula.close();
    }

    private void fail(Workflow<Void, ?> workflow) {
        assertThrows(WorkflowException.class, Workflows.on(mobula).start(workflow, null)::result);
    }

    private DebuggedStep find(String... named) {
        RunStore store = RunClient.of(mobula).store();
        var task = StepChoice.of(
                store,
                store.find("job-1").orElseThrow().summary(),
                Stream.of(named).findFirst());
        return DebuggedStep.find(mobula, "job-1", task.path(), getClass().getClassLoader());
    }

    private static void assertEnds(int exitCode, String part, DebuggedStep step) {
        var lines = new ArrayList<String>();
        assertEquals(exitCode, step.run(lines::add), lines::toString);
        assertTrue(lines.getFirst().contains(part), lines::toString);
    }

    private void assertRefused(String part, String... named) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> find(named)).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static int outside() {
        return Integer.parseInt(System.getProperty(OUTSIDE));
    }

    @Test
    void anItemOfAMapGetsItsRecordedValues() {
        fail(Workflow.durable("job", (w, _) -> {
            int factor = w.task("factor", () -> 3);
            return w.map("all", List.of("2", "12,50"))
                    .concurrency(1)
                    .each(text -> w.task("parse").retry(ONCE).run(() -> factor * Integer.parseInt(text)));
        }));
        assertEnds(1, "\"12,50\"", find());
        assertEnds(1, "\"12,50\"", find("all/parse"));
        assertEnds(0, "returned 6", find("all[0]"));
        assertRefused("has begun no task 'al'. Name one of these: factor, 'all[0]/parse'", "al");
    }

    @Test
    void aResultReachesNeitherTheRunNorTheCacheNorAnAsset() {
        Workflow<Void, Integer> workflow = Workflow.define("job", (w, _) -> {
            var first = w.task("first", () -> 40);
            return w.task("sum")
                    .retry(ONCE)
                    .cache(Cache.forTime(Duration.ofDays(1)))
                    .produces("total")
                    .run(() -> first.get() + outside());
        });
        fail(workflow);
        var journal = RunClient.of(mobula).journal();
        long events = journal.version(Streams.EVENTS.of("job-1"));
        System.setProperty(OUTSIDE, "2");
        assertEnds(0, "returned 42", find());
        assertEquals(events, journal.version(Streams.EVENTS.of("job-1")));
        assertTrue(new AssetStore(journal).current("total").isEmpty());
        System.clearProperty(OUTSIDE);
        fail(workflow);
    }

    @Test
    void theBodyHasItsContextAndItsSecretsAreMasked() {
        fail(Workflow.durable(
                "job",
                (w, _) -> w.task("login")
                        .atMostOnce()
                        .run(() -> List.of(
                                Secret.read("key").reveal(),
                                StepContext.current().path(),
                                TaskContext.current().node()))));
        mobula.secrets().set("key", "a debugged password");
        assertEnds(0, "[***, login, debugger]", find());
        assertEquals(List.of("it is meant to run at most once"), find().task().warnings());
    }

    @Test
    void theBodyStartsNoRun() {
        fail(Workflow.durable(
                "job",
                (w, _) -> w.task("start").retry(ONCE).run(() -> {
                    int number = outside();
                    Workflow<Void, Integer> inner = Workflow.durable("inner", (_, _) -> number);
                    return Workflows.on(Mobula.current()).start(inner, null).id();
                })));
        System.setProperty(OUTSIDE, "1");
        assertEnds(1, "it would start a run", find());
        assertEquals(1, Workflows.on(mobula).list().size());
    }

    @Test
    void otherValuesThanTheRecordedOnesAreRefused() {
        fail(Workflow.durable("job", (w, _) -> {
            String text = System.getProperty(OUTSIDE, "x");
            return w.task("parse").retry(ONCE).run(() -> Integer.parseInt(text));
        }));
        System.setProperty(OUTSIDE, "y");
        assertRefused("does not give its recorded values");
    }

    @Test
    void aCommandIsRefused() {
        fail(Workflow.define("job", (w, _) -> w.task("shell").retry(ONCE).run(Command.of("false"))));
        assertRefused("have no debugger");
    }

    @Test
    void withoutAFailedTaskTheUserMustNameOne() {
        fail(Workflow.durable(
                "job",
                (w, _) -> w.map("all", List.of(1, 2))
                        .each(n -> w.task("same", () -> n))
                        .get(2)));
        assertRefused("No task has made run job-1 fail");
        assertRefused("Several tasks of run job-1 fit", "all");
    }

    @Test
    @Tag("slow")
    @Timeout(300)
    void theJvmWaitsForADebuggerAndThenRunsTheStep() throws Exception {
        fail(Workflow.durable("job", (w, _) -> w.task("parse").retry(ONCE).run(() -> Integer.parseInt("12,50"))));
        var variables = Map.of("MOBULA_ADDRESS", "embedded", "MOBULA_DIR", folder.toString());
        var step = find().task().context().attempt();
        Path output = folder.resolve("output");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var port = new DebugPort(0)) {
            var exitCode = threads.submit(
                    () -> DebugJvm.run(step, List.of(), variables, port.accept(), Redirect.to(output.toFile())));
            try (var debugger = new Socket(InetAddress.ofLiteral(DebugPort.HOST), port.number())) {
                byte[] greeting = "JDWP-Handshake".getBytes(US_ASCII);
                debugger.getOutputStream().write(greeting);
                assertArrayEquals(greeting, debugger.getInputStream().readNBytes(greeting.length));
                assertTrue(debugger.getInputStream().read() >= 0, "the JVM reports its start");
            }
            assertEquals(1, exitCode.get());
            assertTrue(Files.readString(output).contains("NumberFormatException"));
        }
    }
}

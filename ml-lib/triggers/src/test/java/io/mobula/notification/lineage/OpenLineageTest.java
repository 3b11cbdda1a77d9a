package io.mobula.notification.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.notification.Receiver;
import io.mobula.notification.lineage.cli.OpenLineageCommand;
import io.mobula.run.cli.TextTerminal;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Cache;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.TablePreview;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * OpenLineage as an embedded program and the command use it. With {@code -Dtests.lineage.schemas=FOLDER}, all events are
 * also checked against the {@link PublishedSchemas} in that folder.
 */
@Timeout(120)
class OpenLineageTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Signal<String> GO = Signal.of("go", String.class);

    private static final Workflow<Void, Integer> SHOP = Workflow.define("shop", Void.class, (w, _) -> {
        var orders = w.task("load")
                .reads("raw")
                .produces("orders")
                .cache(Cache.forTime(Duration.ofDays(1)))
                .run(() -> {
                    AssetOutput.of("orders")
                            .version("v7")
                            .metadata("rows", 3)
                            .metadata("location", "s3://shop/orders")
                            .metadata("format", "parquet")
                            .metadata("columns", "id\tBIGINT\nname\tVARCHAR");
                    return 3;
                });
        return w.task("sum").produces("total").run(() -> orders.get() * 2);
    });

    /** Fails until the file exists. */
    private static final Workflow<String, String> FLAKY = Workflow.durable(
            "flaky",
            String.class,
            (w, file) -> w.task("read").retry(Retry.none()).run(() -> Files.readString(Path.of(file))));

    private static final Workflow<Void, String> WAITS = Workflow.durable("waits", Void.class, (w, _) -> {
        w.task("first").run(() -> 1);
        String word = w.signal(GO);
        return w.task("second").run(() -> word);
    });

    @TempDir
    private Path folder;

    private Path file;
    private Mobula mobula;
    private OpenLineage lineage;

    @BeforeEach
    void start() {
        file = folder.resolve("events/all.jsonl");
        connect();
    }

    private void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        lineage = OpenLineage.on(mobula);
    }

    @AfterEach
    void close() throws IOException {
        mobula.close();
        String schemas = System.getProperty("tests.lineage.schemas");
        if (schemas == null || !Files.isRegularFile(file)) return;
        var published = new PublishedSchemas(Path.of(schemas));
        for (JsonNode event : written()) assertEquals(List.of(), published.violations(event), event::toString);
    }

    private List<JsonNode> events() throws IOException {
        assertTrue(lineage.flush(LIMIT));
        return written();
    }

    private List<JsonNode> written() throws IOException {
        return Files.readAllLines(file).stream()
                .map(JsonMapper.shared()::readTree)
                .toList();
    }

    private static List<String> titles(List<JsonNode> events) {
        return events.stream()
                .map(event -> text(event, "/eventType") + " " + text(event, "/job/name"))
                .toList();
    }

    private static String text(JsonNode event, String pointer) {
        return event.at(pointer).asString();
    }

    private void runShop() {
        assertEquals(6, Workflows.on(mobula).start(SHOP, null).result());
    }

    private String command(int exitCode, String... arguments) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        assertEquals(exitCode, new OpenLineageCommand().run(List.of(arguments), terminal), text::toString);
        return text.toString();
    }

    @Test
    void aTableHasItsSchemaUnlessItsPreviewLacksColumns() throws IOException {
        Path file = folder.resolve("tables.jsonl");
        OpenLineage.on(mobula).sendTo(LineageTarget.file(file));
        Workflow<Void, Integer> tables = Workflow.define(
                "tables",
                Void.class,
                (w, _) -> w.task("save").produces("whole").produces("wide").run(() -> {
                    var columns = List.of(new TablePreview.Column("id", "BIGINT"));
                    AssetOutput.of("whole").preview(new TablePreview(columns, 1, 0, List.of()));
                    AssetOutput.of("wide").preview(new TablePreview(columns, 2, 0, List.of()));
                    return 0;
                }));

        assertEquals(0, Workflows.on(mobula).start(tables, null).result());
        command(0, "flush");

        JsonNode saved = JsonMapper.shared().readTree(Files.readAllLines(file).get(2));
        assertEquals("BIGINT", text(saved, "/outputs/0/facets/schema/fields/0/type"));
        assertEquals("wide", text(saved, "/outputs/1/name"));
        assertTrue(saved.at("/outputs/1/facets/schema").isMissingNode());
    }

    @Test
    void reportsRunsAndStepsWithTheirAssets() throws IOException {
        Assets.on(mobula).record(Asset.named("raw"), raw -> raw.version("r1"));
        lineage.sendTo(LineageTarget.file(file).namespace("team"));
        runShop();
        List<JsonNode> events = events();
        assertEquals(
                List.of(
                        "START shop",
                        "START shop.load",
                        "COMPLETE shop.load",
                        "START shop.sum",
                        "COMPLETE shop.sum",
                        "COMPLETE shop"),
                titles(events));
        JsonNode load = events.get(2);
        assertEquals(text(events.get(1), "/run/runId"), text(load, "/run/runId"));
        assertEquals(text(events.get(0), "/run/runId"), text(load, "/run/facets/parent/run/runId"));
        assertEquals("team", text(load, "/inputs/0/namespace"));
        assertEquals("r1", text(load, "/inputs/0/facets/version/datasetVersion"));
        assertEquals("s3://shop", text(load, "/outputs/0/facets/symlinks/identifiers/0/namespace"));
        assertEquals("VARCHAR", text(load, "/outputs/0/facets/schema/fields/1/type"));
        assertEquals(
                3, load.at("/outputs/0/outputFacets/outputStatistics/rowCount").asInt());
        assertEquals("v7", text(events.get(3), "/inputs/0/facets/version/datasetVersion"));

        runShop();
        JsonNode cached = events().get(8);
        assertEquals("cached", text(cached, "/run/facets/tags/tags/3/key"));
        assertEquals("v7", text(cached, "/outputs/0/facets/version/datasetVersion"));
    }

    @Test
    void aRetryIsANewRunAlsoIfBothAreSentLater() throws IOException {
        lineage.sendTo(LineageTarget.file(file));
        mobula.close();
        connect(); // this program does not send until it flushes
        Path input = folder.resolve("input");
        Run<String> run = Workflows.on(mobula).start(FLAKY, input.toString());
        assertThrows(WorkflowException.class, run::result);
        Files.writeString(input, "here");
        run.retry();
        assertEquals("here", run.result());
        assertTrue(Files.notExists(file));

        List<JsonNode> events = events();
        assertEquals(
                List.of(
                        "START flaky",
                        "START flaky.read",
                        "FAIL flaky.read",
                        "FAIL flaky",
                        "START flaky",
                        "START flaky.read",
                        "COMPLETE flaky.read",
                        "COMPLETE flaky"),
                titles(events));
        assertEquals(
                4,
                events.stream()
                        .map(event -> text(event, "/run/runId"))
                        .distinct()
                        .count());
        assertEquals(text(events.get(7), "/run/runId"), text(events.get(5), "/run/facets/parent/run/runId"));
        assertTrue(text(events.get(2), "/run/facets/errorMessage/stackTrace").contains("NoSuchFileException"));
    }

    @Test
    void leavesOutWhatHasEndedBeforeTheTargetWasSet() throws IOException {
        Path input = folder.resolve("input");
        Run<String> run = Workflows.on(mobula).start(FLAKY, input.toString());
        assertThrows(WorkflowException.class, run::result);
        runShop();
        lineage.sendTo(LineageTarget.file(file));
        Files.writeString(input, "here");
        run.retry();
        assertEquals("here", run.result());
        assertEquals(
                List.of("START flaky", "START flaky.read", "COMPLETE flaky.read", "COMPLETE flaky"), titles(events()));
    }

    @Test
    void sendsStepsWhileTheRunIsLiveAndAbortsACancelledOne() throws Exception {
        try (var server = new Receiver()) {
            lineage.sendTo(LineageTarget.http(server.url("")));
            Run<String> run = Workflows.on(mobula).start(WAITS, null);
            var seen = new ArrayList<JsonNode>();
            for (int i = 0; i < 3; i++) seen.add(server.next().json());
            run.cancel();
            Receiver.Request last = server.next();
            seen.add(last.json());
            assertEquals(
                    List.of("START waits", "START waits.first", "COMPLETE waits.first", "ABORT waits"), titles(seen));
            assertEquals("/api/v1/lineage", last.path());
        }
    }

    @Test
    void eventsWaitForAFailingServerAlsoAcrossPrograms() throws Exception {
        try (var server = new Receiver()) {
            server.status = 503;
            mobula.secrets().set("key", "0123456789abcdef");
            lineage.sendTo(LineageTarget.http(server.url("/0123456789abcdef")).apiKey("key"));
            runShop();
            assertFalse(lineage.flush(LIMIT));
            String problem = lineage.status().orElseThrow().problem().orElseThrow();
            assertTrue(problem.contains("503") && !problem.contains("0123456789abcdef"), problem);
            Receiver.Request first = server.next();
            assertEquals("Bearer 0123456789abcdef", first.headers().getFirst("Authorization"));
            mobula.close();

            server.requests.clear();
            server.status = 201;
            connect();
            assertTrue(command(0, "flush").contains("has got 6 events"));
            assertEquals(6, server.requests.size());
            assertEquals(first.body(), server.next().body());
        }
    }

    @Test
    void aRefusedEventDoesNotHoldUpTheOthers() throws Exception {
        try (var server = new Receiver()) {
            server.status = 422;
            command(0, "set", server.url("/in").toString());
            runShop();
            assertTrue(command(0, "flush").contains("It has refused 6 events"));
            command(0, "stop");
            assertEquals("null", command(0, "--json").strip());
        }
    }

    @Test
    void theCommandSaysWhyEventsWaitAndAnotherTargetGetsThem() throws IOException {
        assertTrue(command(0, "status").startsWith("No events are sent."));
        command(0, "set", folder.toString());
        runShop();
        assertTrue(command(1, "flush").contains("Further events wait. The file cannot be written"));

        command(0, "set", file.toString(), "--namespace", "team");
        assertEquals(
                Collections.nCopies(6, "team"),
                events().stream().map(event -> text(event, "/job/namespace")).toList());
        assertEquals(
                file + " has got 6 events in namespace team.",
                command(0, "status").strip());
    }

    @Test
    void closingSendsTheLastEventsAfterACutLine() throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "{\"eventType\":");
        lineage.sendTo(LineageTarget.file(file));
        runShop();
        mobula.close();
        Files.write(file, Files.readAllLines(file).stream().skip(1).toList());
        assertEquals(6, written().size());
    }

    @Test
    void aRunWithManyStepsIsSentOnceInSeveralBatches() throws IOException {
        lineage.sendTo(LineageTarget.file(file));
        Workflow<Void, List<Integer>> wide = Workflow.durable(
                "wide",
                Void.class,
                (w, _) -> w.map("each", IntStream.range(0, 250).boxed().toList(), item -> w.task("one", () -> item)));
        assertEquals(250, Workflows.on(mobula).start(wide, null).result().size());
        List<JsonNode> events = events();
        assertEquals(502, events.size());
        assertEquals(
                251,
                events.stream()
                        .map(event -> text(event, "/run/runId"))
                        .distinct()
                        .count());
        assertEquals("COMPLETE wide", titles(events).getLast());
    }

    @Test
    void refusesOptionsThatWouldHaveNoEffect() {
        assertThrows(IllegalArgumentException.class, () -> {
            var _ = LineageTarget.file(file).apiKey("key");
        });
        assertThrows(IllegalArgumentException.class, () -> {
            var _ = LineageTarget.file(file).trust(file);
        });
        assertThrows(IllegalArgumentException.class, () -> {
            var _ = LineageTarget.http(URI.create("localhost:5000"));
        });
    }
}

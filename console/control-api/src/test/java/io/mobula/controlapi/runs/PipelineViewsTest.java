package io.mobula.controlapi.runs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Retry;
import io.mobula.controlapi.ApiFixture;
import io.mobula.credential.Role;
import io.mobula.notification.Channel;
import io.mobula.notification.Notification;
import io.mobula.notification.Notifications;
import io.mobula.run.log.CommandExit;
import io.mobula.run.log.Failure;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.Backfills;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.WorkflowFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The answers behind the dashboard's pages for pipelines. Each test has its own workflow. */
@Timeout(180)
class PipelineViewsTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    record Order(long count, DayOfWeek day, LocalDate due, Order previous) {}

    @TempDir
    private static Path folder;

    private static ApiFixture api;
    private static Workflows workflows;

    @BeforeAll
    static void start() {
        api = ApiFixture.embedded(folder);
        workflows = Workflows.on(api.session());
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    private static JsonNode get(String path) {
        return api.get("/api/v1/" + path).ok();
    }

    private static JsonNode await(String path, Predicate<JsonNode> isReady) throws InterruptedException {
        while (true) {
            JsonNode answer = get(path);
            if (isReady.test(answer)) return answer;
            Thread.sleep(20);
        }
    }

    private static JsonNode grid(String workflow, String query) throws InterruptedException {
        return await(
                "workflows/" + workflow + "/grid" + query,
                page -> page.get("items").valueStream().allMatch(column -> column.has("steps")));
    }

    private static List<String> texts(JsonNode items, String pointer) {
        return items.valueStream().map(item -> item.at(pointer).asString()).toList();
    }

    private static void register(String yaml) throws IOException {
        workflows.register(WorkflowFile.load(Files.writeString(folder.resolve("flow.yaml"), yaml)));
    }

    private static void backfill(String first, String last) throws InterruptedException {
        Backfills backfills = Backfills.on(api.session());
        Backfill dates = Backfill.ofDates("daily", LocalDate.parse(first), LocalDate.parse(last));
        var _ = backfills.await(
                backfills.start(dates.zone(ZoneId.of("Asia/Tokyo")).concurrency(8)), _ -> {});
    }

    @Test
    void aPageOfTheGridIsAMonthInTheOrderAndZoneOfItsDates() throws Exception {
        register("{name: daily, labels: {team: data}, steps: {one: {value: 1, when: '${{ run.id != null }}'}}}");
        backfill("2025-03-01", "2025-03-31");
        backfill("2025-02-27", "2025-02-28");

        JsonNode march = grid("daily", "");
        assertEquals(31, march.get("items").size());
        assertEquals("2025-03-31T00:00:00+09:00", march.at("/items/0/run/date").asString());
        assertEquals("backfill", march.at("/items/0/run/startedBy/kind").asString());
        assertEquals(List.of("one"), texts(march.at("/items/30/steps/cells"), "/name"));
        JsonNode rest = grid("daily", "?cursor=" + march.get("nextCursor").asString());
        assertEquals(
                List.of("2025-02-28T00:00:00+09:00", "2025-02-27T00:00:00+09:00"),
                texts(rest.get("items"), "/run/date"));
        assertEquals(0, grid("other", "").get("total").asInt());
        assertEquals(2, get("backfills?workflow=daily").get("total").asInt());
        assertEquals(0, get("backfills?workflow=other").get("total").asInt());

        // In UTC, each of these dates lies on the day before.
        assertEquals(
                List.of("2025-02-28T00:00:00+09:00", "2025-03-01T00:00:00+09:00"),
                texts(get("runs?label=team&from=2025-02-28&to=2025-03-01").get("items"), "/date").stream()
                        .sorted()
                        .toList());
        assertEquals(1, get("runs?workflow=daily&to=2025-02-27").get("total").asInt());
        assertEquals(11, get("runs?workflow=daily&from=2025-03-21").get("total").asInt());

        JsonNode overview = get("workflow-overview?label=team&state=succeeded");
        assertEquals(List.of("daily"), texts(overview.get("items"), "/workflow/name"));
        assertEquals(14, overview.at("/items/0/runs").size());
        assertEquals(List.of("team=data"), texts(overview.get("labels"), ""));
        assertEquals(
                0, get("workflow-overview?label=team&state=failed").get("total").asInt());
    }

    @Test
    void aLongErrorShowsItsLastLineUntilARetrySucceeds() throws Exception {
        String file =
                "{name: loud, steps: {load: {retry: {times: 0}, shell: 'seq 200 >&2; echo no such table >&2; exit %d'}}}";
        register(file.formatted(1));
        JsonNode started = api.post("/api/v1/workflows/loud/runs", Map.of("key", "x@2025-13-45T00:00:00Z"))
                .ok();
        assertFalse(started.has("date"));
        Run<?> run = workflows.find("loud-1").orElseThrow();
        assertThrows(WorkflowException.class, () -> run.result(LIMIT));

        JsonNode column = grid("loud", "").at("/items/0");
        assertEquals("step load: no such table", column.at("/run/error").asString());
        assertEquals("no such table", column.at("/steps/cells/0/error").asString());
        assertEquals("no such table", get("runs/loud-1").at("/failure/lastLine").asString());
        assertEquals("flow.yaml", get("runs/loud-1").get("definedIn").asString());
        assertEquals(1, get("runs?text=such+table").get("total").asInt());
        Instant printed =
                Instant.parse(get("runs/loud-1/logs").at("/entries/0/time").asString());
        assertFalse(printed.isBefore(Instant.parse(started.get("startedAt").asString())));

        register(file.formatted(0));
        var _ = api.post("/api/v1/runs/loud-1/retry?latest=true").ok();
        run.result(LIMIT);
        assertEquals(
                1,
                grid("loud", "").at("/items/0/steps/cells/0/states/succeeded").asInt());
        JsonNode retried = get("runs/loud-1/cells");
        assertEquals(2, retried.at("/cells/0/attempts").asInt());
        JsonNode attempts = get("runs/loud-1/step?path=load").get("attempts");
        Duration untilRetry = Duration.between(
                Instant.parse(attempts.at("/0/endedAt").asString()),
                Instant.parse(attempts.at("/1/queuedAt").asString()));
        assertEquals(untilRetry.toMillis(), retried.get("idleMillis").asLong());
    }

    @Test
    void aRunWithoutADateIsFoundByItsStartInTheGivenZone() throws IOException {
        register("{name: manual, steps: {one: {value: 1}}}");
        JsonNode run = api.post("/api/v1/workflows/manual/runs", Map.of()).ok();
        LocalDate day = LocalDate.ofInstant(Instant.parse(run.get("startedAt").asString()), ZoneId.of("Etc/GMT-14"));
        String query = "runs?workflow=manual&from=" + day + "&to=" + day + "&zone=";

        assertEquals(1, get(query + "Etc/GMT-14").get("total").asInt());
        assertEquals(0, get(query + "-11:00").get("total").asInt()); // 25 hours behind
        assertEquals(400, api.get("/api/v1/" + query + "Mars").status());
        assertEquals(400, api.get("/api/v1/runs?from=2025-02-30").status());
    }

    @Test
    void aReplayIsNoRetry() throws Exception {
        register("{name: again, steps: {one: {command: ['true']}}}");
        var _ = api.post("/api/v1/workflows/again/runs", Map.of()).ok();
        workflows.find("again-1").orElseThrow().result(LIMIT);
        var _ = api.post("/api/v1/runs/again-1/replay", Map.of("from", "one")).ok();
        workflows.find("again-2").orElseThrow().result(LIMIT);

        JsonNode replay = get("runs/again-2");
        assertEquals(0, replay.get("retries").asInt());
        assertEquals(1, replay.at("/replayOf/copiedExecutions").asInt());
        JsonNode cells = get("runs/again-2/cells");
        assertEquals(0, cells.get("idleMillis").asInt());
        assertEquals(1, cells.at("/cells/0/attempts").asInt());
    }

    @Test
    void aRunNamesTheRunWhoseStepHasStartedIt() throws Exception {
        register("{name: inner, steps: {one: {value: 1}}}");
        register("{name: outer, steps: {one: {start: inner}}}");
        assertFalse(api.post("/api/v1/workflows/outer/runs", Map.of()).ok().has("startedBy"));

        JsonNode starter =
                await("runs?workflow=inner", page -> page.get("items").has(0)).at("/items/0/startedBy");
        assertEquals("{\"kind\":\"run\",\"name\":\"outer-1\"}", starter.toString());
    }

    @Test
    void onlyTheExceptionsOfUsersShowTheirClasses() throws Exception {
        register("{name: silent, steps: {one: {command: ['false'], retry: 0}}}");
        register("{name: absent, steps: {one: {command: [no-such-program], retry: 0}}}");
        register("{name: unsure, steps: {one: {assert: '${{ run.id == null }}'}}}");
        register("{name: nowhere, steps: {one: {start: unregistered}}}");
        for (String name : List.of("silent", "absent", "unsure", "nowhere")) {
            var _ = api.post("/api/v1/workflows/" + name + "/runs", Map.of()).ok();
            String run = "runs/" + name + "-1";
            JsonNode failure = await(run, details -> details.has("failure")).get("failure");
            String plain = failure.get("plainMessage").asString();
            assertTrue(failure.get("stack").asString().contains("Exception: " + plain));
            for (JsonNode shown : List.of(
                    failure.get("lastLine"),
                    get("runs?workflow=" + name).at("/items/0/error"),
                    get(run + "/steps").required("items"),
                    get(run + "/logs").required("entries")))
                assertFalse(shown.toString().contains("Exception"), shown::toString);
        }
        assertEquals(
                "step one: false ended with exit code 1.",
                get("runs/silent-1").at("/run/error").asString());

        var _ = workflows.start(
                Workflow.durable(
                        "coded",
                        String.class,
                        (w, _) -> w.task("one").retry(Retry.none()).run(() -> {
                            throw new IllegalStateException("no rows");
                        })),
                "");
        JsonNode coded = await("runs/coded-1", details -> details.has("failure"));
        assertFalse(coded.get("failure").has("plainMessage"));
        assertEquals(
                "step one: java.lang.IllegalStateException: no rows",
                coded.at("/run/error").asString());
    }

    @Test
    void theLastLineIsNeitherAFrameNorTheRestOfACutMessage() {
        assertEquals("Caused by: full", ErrorLines.last("failed\nCaused by: full\n\tat Disk.write\n\n"));
        assertEquals("KeyError", ErrorLines.abridge("KeyError\nTraceback\n" + "  File x\n".repeat(50) + "  Fi…"));
    }

    @Test
    void aListShowsTheErrorOutputOfACommandWithoutTheException() {
        String silent = "java.io.IOException: sh ended with exit code 1.";
        var failure = new Failure(
                "load", Failure.Reason.THREW, silent + " locked", Failure.Thrown.NONE.with(new CommandExit("sh", 1)));
        assertEquals("step load: locked", ErrorLines.ofRun(failure));
        assertEquals(silent, ErrorLines.last(silent, failure));
    }

    @Test
    void formsFollowTheTypesOfRecordsAndFiles() throws IOException {
        workflows.register(Workflow.durable("orders", Order.class, (_, order) -> order.count()));
        JsonNode fields = get("workflows/orders/form").get("fields");
        assertEquals(List.of("integer", "text", "date", "object"), texts(fields, "/type"));
        assertEquals("\"MONDAY\"", fields.at("/1/choices/0").asString());

        register(
                "{name: exact, inputs: {rate: {type: number, default: 0.12345678901234567891}}, steps: {a: {value: 1}}}");
        assertEquals(
                "0.12345678901234567891",
                get("workflows/exact/form").at("/fields/0/fallback").asString());
        assertEquals(404, api.get("/api/v1/workflows/unknown/form").status());
    }

    @Test
    void aFormHasTheInputsInTheOrderOfTheFile() throws IOException {
        register("{name: range, inputs: {start: date, end: date, region: text}, steps: {a: {value: 1}}}");
        assertEquals(
                List.of("start", "end", "region"),
                texts(get("workflows/range/form").get("fields"), "/name"));
    }

    @Test
    void aLateAnswerDoesNotApproveTheNextQuestionAndBothAnswersAreShown() throws InterruptedException {
        var approve = Signal.of("approve", Boolean.class);
        var run = workflows.start(
                Workflow.durable("twice", String.class, (w, _) -> List.of(w.signal(approve), w.signal(approve))), "");
        JsonNode wait =
                await("runs/twice-1/progress", now -> now.get("waits").has(0)).at("/waits/0");
        assertEquals("boolean", wait.at("/form/type").asString());
        var answer = Map.of(
                "name", "approve", "payload", true, "step", wait.get("step").asString());
        var _ = api.post("/api/v1/runs/twice-1/signal", answer).ok();
        var _ = await("runs/twice-1/progress", now -> now.get("steps").asInt() == 2);

        assertEquals(
                "409 RUN_IN_OTHER_STATE",
                api.post("/api/v1/runs/twice-1/signal", answer).problem());
        run.send(approve, false);
        assertEquals(List.of(true, false), run.result(LIMIT));

        assertEquals(
                List.of("approved", "rejected"), texts(get("runs/twice-1/steps").get("items"), "/answer"));
        String counts = "{\"approved\":1,\"rejected\":1}";
        assertEquals(counts, get("runs/twice-1/progress").at("/names/0/answers").toString());
        assertEquals(counts, get("runs/twice-1/cells").at("/cells/0/answers").toString());
    }

    @Test
    void onlyAdminsSeeTheAddressOfANotification() {
        Notifications notifications = Notifications.on(api.session());
        notifications.set(Notification.of("pager", Channel.command("true", "--key=1")));
        var _ = notifications.test("pager");

        JsonNode pager = get("notifications/pager");
        assertEquals("command true --key=1", pager.get("channel").asString());
        assertEquals("DELIVERED", pager.at("/deliveries/0/outcome").asString());
        assertEquals(
                List.of("command"),
                texts(api.as(Role.VIEWER).get("/api/v1/notifications").ok().get("items"), "/channel"));
        notifications.remove("pager");
        assertEquals(
                "404 NOTIFICATION_UNKNOWN",
                api.get("/api/v1/notifications/pager").problem());
    }
}

package io.mobula.controlapi.triggers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.controlapi.ApiFixture;
import io.mobula.controlapi.ApiFixture.Answer;
import io.mobula.credential.Role;
import io.mobula.run.log.Digests;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.Backfills;
import io.mobula.trigger.Overlap;
import io.mobula.trigger.Trigger;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Timeout(120)
class TriggerOperationsTest {
    private static final String HOOK = "/api/v1/webhooks/orders";
    private static final String TRIGGER = "/api/v1/triggers/orders";
    private static final String SECRET = "It's a Secret to Everybody";

    record Order(int cents) {}

    private static final Workflow<Order, Integer> BILL =
            Workflow.durable("bill", Order.class, (_, order) -> order.cents());
    private static final Workflow<Void, String> ECHO = Workflow.durable(
            "echo", Void.class, (w, _) -> w.cause().event() + " " + w.cause().body());

    private static final Workflow<Void, Integer> LENGTH =
            Workflow.durable("length", Void.class, (w, _) -> w.cause().body().length());

    private ApiFixture api;

    @BeforeEach
    void start(@TempDir Path folder) {
        api = ApiFixture.embedded(folder);
        api.session().secrets().set("key", SECRET);
        Triggers.on(api.session()).set(Trigger.webhook("orders", "key"), BILL);
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private Answer signed(byte[] body) {
        String signature = "sha256=" + Digests.hex(Digests.hmac(SECRET.getBytes(UTF_8), body));
        return api.anonymous().with("X-Hub-Signature-256", signature).post(HOOK, body);
    }

    private Answer standard(String id, long seconds) {
        api.session().secrets().set("key", "whsec_" + Base64.getEncoder().encodeToString(SECRET.getBytes(UTF_8)));
        String body = "{\"cents\": 7}";
        byte[] mac = Digests.hmac(SECRET.getBytes(UTF_8), (id + "." + seconds + "." + body).getBytes(UTF_8));
        return api.anonymous()
                .with("webhook-id", id)
                .with("webhook-timestamp", Long.toString(seconds))
                .with("webhook-signature", "v1,b2xk v1," + Base64.getEncoder().encodeToString(mac))
                .post(HOOK, body);
    }

    private static String outcome(Answer answer) {
        return answer.ok().get("outcome").asString() + " "
                + answer.ok().get("run").asString();
    }

    @Test
    void aSignedRequestStartsOneRunHoweverOftenItComes() {
        byte[] body = "{\"cents\": 5}".getBytes(UTF_8);
        assertEquals("STARTED bill-1", outcome(signed(body)));
        assertEquals("REPEATED bill-1", outcome(signed(body)));
        assertEquals(
                5,
                Workflows.on(api.session()).find(BILL, "bill-1").orElseThrow().result());
        long now = Instant.now().getEpochSecond();
        assertEquals("STARTED bill-2", outcome(standard("a", now)));
        assertEquals("REPEATED bill-2", outcome(standard("a", now + 1)));
        assertEquals("STARTED bill-3", outcome(standard("b", now)));
        byte[] signedText = ("b." + now + ".{\"cents\": 7}").getBytes(UTF_8);
        assertEquals("403 WEBHOOK_SIGNATURE_INVALID", signed(signedText).problem(), "a secret has one scheme");
    }

    @Test
    void aSenderNeverGetsTheRunOfAnotherRequest() {
        Workflow<Void, String> waits =
                Workflow.durable("waits", Void.class, (w, _) -> w.signal(Signal.of("go", String.class)));
        Triggers triggers = Triggers.on(api.session());
        triggers.set(Trigger.webhook("orders", "key").overlap(Overlap.SKIP), waits);
        assertEquals("STARTED waits-1", outcome(signed("1".getBytes(UTF_8))));
        assertEquals("SKIPPED ", outcome(signed("2".getBytes(UTF_8))));
        assertEquals("REPEATED ", outcome(signed("2".getBytes(UTF_8))));
        triggers.set(Trigger.webhook("orders", "key").overlap(Overlap.QUEUE), waits);
        assertEquals("QUEUED ", outcome(signed("3".getBytes(UTF_8))));
        assertEquals("REPEATED ", outcome(signed("3".getBytes(UTF_8))));
        assertEquals("waits-1", api.get(TRIGGER).ok().at("/history/0/run").asString());
    }

    @Test
    void aTriggerWithWaitingWorkIsRemovedOnlyIfTheRequestSaysSo() {
        Workflow<Void, String> waits =
                Workflow.durable("waits", Void.class, (w, _) -> w.signal(Signal.of("go", String.class)));
        Triggers.on(api.session()).set(Trigger.webhook("orders", "key").overlap(Overlap.QUEUE), waits);
        signed("1".getBytes(UTF_8)).ok();
        assertEquals("QUEUED ", outcome(signed("2".getBytes(UTF_8))));
        assertEquals("409 TRIGGER_HAS_WAITING_WORK", api.delete(TRIGGER).problem());
        assertEquals(204, api.delete(TRIGGER + "?dropWaiting=true").status());
    }

    @Test
    void schedulesAreGivenInFields() {
        Triggers triggers = Triggers.on(api.session());
        triggers.set(Trigger.every("often", Duration.ofMinutes(5)).startPaused(), ECHO);
        triggers.set(
                Trigger.cron("nights", "30 2 * * *", ZoneId.of("Asia/Tokyo"))
                        .unlessFired("often", Duration.ofHours(1))
                        .startPaused(),
                ECHO);

        JsonNode nights = api.get("/api/v1/triggers/nights").ok();
        assertEquals("30 2 * * *", nights.get("cron").asString());
        assertEquals("often has fired within 60 min", nights.get("unless").asString());
        assertEquals(
                300_000,
                api.get("/api/v1/triggers/often").ok().get("periodMillis").asInt());
        JsonNode webhook = api.get(TRIGGER).ok();
        assertTrue(!webhook.has("cron") && !webhook.has("periodMillis"), webhook::toString);

        api.post("/api/v1/backfills", """
                {"name": "nights", "from": "2026-03-01", "to": "2026-03-02", "newestFirst": true}""").ok();
        assertEquals(
                "{\"cron\":\"30 2 * * *\",\"zone\":\"Asia/Tokyo\",\"range\":\"from 2026-03-01 to 2026-03-02\",\"newestFirst\":true}",
                api.get("/api/v1/backfills").ok().at("/items/0/times").toString());
    }

    @Test
    void aBodyThatDoesNotFitIsRefusedWithItsFieldAndMakesNoRun() {
        Answer refused = signed("{\"cents\": 99.9}".getBytes(UTF_8));
        assertEquals(400, refused.status());
        assertTrue(refused.text().contains("cents") && refused.text().contains("a whole number"), refused.text());
        assertEquals(List.of(), Workflows.on(api.session()).list());
    }

    /** Source: the test values in GitHub's "Validating webhook deliveries". */
    @Test
    void theExampleOfGitHubIsAccepted() {
        Triggers.on(api.session()).set(Trigger.webhook("orders", "key"), ECHO);
        Answer answer = api.anonymous()
                .with("X-Hub-Signature-256", "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17")
                .with("X-GitHub-Event", "push")
                .post(HOOK, "Hello, World!");
        assertEquals("STARTED echo-1", outcome(answer));
        assertEquals(
                "push Hello, World!",
                Workflows.on(api.session()).find(ECHO, "echo-1").orElseThrow().result());
    }

    private Answer fromGitHub(String event, String body) {
        byte[] bytes = body.getBytes(UTF_8);
        return api.anonymous()
                .with("X-Hub-Signature-256", "sha256=" + Digests.hex(Digests.hmac(SECRET.getBytes(UTF_8), bytes)))
                .with("X-GitHub-Event", event)
                .with("X-GitHub-Delivery", "72d3162e")
                .post(HOOK, bytes);
    }

    @Test
    void aPingStartsNoRunAndAFormCountsAsItsPayload() {
        String form = "payload=" + URLEncoder.encode("{\"cents\": 5}", UTF_8);
        assertEquals("NOT_NEEDED ", outcome(fromGitHub("ping", "{\"zen\": \"Half measures\"}")));
        assertEquals("NOT_NEEDED ", outcome(fromGitHub("ping", form)));
        assertEquals("STARTED bill-1", outcome(fromGitHub("push", form)));
        assertEquals(
                5,
                Workflows.on(api.session()).find(BILL, "bill-1").orElseThrow().result());
    }

    @Test
    void aRefusedRequestOfGitHubIsInTheHistory() {
        assertEquals(400, fromGitHub("push", "{\"cents\": 99.9}").status());
        assertEquals(
                "webhook push was refused; redeliver 72d3162e in GitHub",
                api.get(TRIGGER).ok().at("/history/0/cause").asString());
    }

    @Test
    void anEventOfGitHubWaitsForTheEndOfAPause() {
        api.post(TRIGGER + "/pause").ok();
        assertEquals("QUEUED ", outcome(fromGitHub("push", "{\"cents\": 5}")));
        Workflows workflows = Workflows.on(api.session());
        assertEquals(List.of(), workflows.list());
        api.post(TRIGGER + "/resume").ok();
        RecordJournal journal = RecordJournal.of(RunStorage.of(api.session()));
        while (workflows.find("bill-1").isEmpty())
            journal.changed(Streams.RUN.of("bill-1"), Journal.ABSENT).join();
        assertEquals(5, workflows.find(BILL, "bill-1").orElseThrow().result());
    }

    @Test
    void aBodyOf25MegabytesArrivesWhole() {
        Triggers.on(api.session()).set(Trigger.webhook("orders", "key"), LENGTH);
        assertEquals("STARTED length-1", outcome(fromGitHub("push", "x".repeat(25 << 20))));
        assertEquals(
                25 << 20,
                Workflows.on(api.session())
                        .find(LENGTH, "length-1")
                        .orElseThrow()
                        .result());
    }

    @Test
    void badRequestsStartNothing() {
        String refused = "403 WEBHOOK_SIGNATURE_INVALID";
        assertEquals(refused, api.post(HOOK, "{}").problem());
        assertEquals(
                refused,
                api.anonymous()
                        .with("X-Hub-Signature-256", "sha256=00")
                        .post(HOOK, "{}")
                        .problem());
        assertEquals(
                refused,
                api.anonymous()
                        .with("webhook-signature", "v1,AA==")
                        .post(HOOK, "{}")
                        .problem());
        assertEquals(
                refused, standard("old", Instant.now().getEpochSecond() - 600).problem());
        api.session().secrets().set("key", SECRET);
        assertEquals("400 BAD_REQUEST", signed("no JSON".getBytes(UTF_8)).problem());
        assertEquals("400 BAD_REQUEST", signed(new byte[] {-1}).problem());
        assertEquals(
                "404 TRIGGER_UNKNOWN",
                api.anonymous().post("/api/v1/webhooks/other", "{}").problem());
        assertTrue(api.post(TRIGGER + "/pause").ok().get("paused").asBoolean());
        assertEquals("409 TRIGGER_PAUSED", signed("{}".getBytes(UTF_8)).problem());
        api.session().secrets().remove("key");
        assertEquals("409 CONFLICT", signed("{}".getBytes(UTF_8)).problem());
        assertEquals(List.of(), Workflows.on(api.session()).list());
    }

    @Test
    void aBackfillIsPreviewedAndStarted() {
        var body = Map.of(
                "name",
                "bill",
                "from",
                "2025-03-01T06:00",
                "to",
                "2025-03-03",
                "newestFirst",
                true,
                "input",
                Map.of("cents", 1));
        assertEquals(
                "[\"Mon 2025-03-03 00:00 UTC\",\"Sun 2025-03-02 00:00 UTC\"]",
                api.post("/api/v1/backfill-previews", body).ok().get("items").toString());
        assertEquals(
                400,
                api.post("/api/v1/backfills", Map.of("name", "bill", "from", "2025-03-01"))
                        .status());
        assertEquals(0, api.get("/api/v1/backfills").ok().get("total").asInt());
        assertEquals(2, api.post("/api/v1/backfills", body).ok().get("total").asInt());
    }

    @Test
    void runnersSteerTriggersAndViewersSeeThem() {
        assertEquals(403, api.as(Role.VIEWER).post(TRIGGER + "/fire").status());
        assertEquals(
                "STARTED bill-1",
                outcome(api.as(Role.RUNNER).post(TRIGGER + "/fire", Map.of("input", Map.of("cents", 1)))));
        assertFalse(api.post(TRIGGER + "/resume").ok().get("paused").asBoolean());
        assertEquals(
                api.get(TRIGGER).ok(),
                api.as(Role.VIEWER).get("/api/v1/triggers").ok().get("items").get(0));
        assertEquals(204, api.delete(TRIGGER).status());
        assertEquals("404 TRIGGER_UNKNOWN", api.delete(TRIGGER).problem());

        String id = Backfills.on(api.session())
                .start(Backfill.ofPartitions("bill", List.of("a")).inputJson("{\"cents\": 1}"));
        assertEquals(
                id,
                api.post("/api/v1/backfills/" + id + "/cancel").ok().get("id").asString());
        assertEquals(1, api.get("/api/v1/backfills").ok().get("total").asInt());
    }
}

package io.mobula.trigger;

import static io.mobula.trigger.Refusals.assertRefused;
import static io.mobula.trigger.TriggerRig.ECHO;
import static io.mobula.trigger.TriggerRig.WAITS;
import static io.mobula.workflow.RunStatus.State.FAILED;
import static io.mobula.workflow.RunStatus.State.SUCCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ValueException;
import io.mobula.trigger.cli.TriggersCommand;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Refreshes;
import io.mobula.workflow.Workflow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Timeout(120)
class TriggersCommandTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Trigger NIGHTS = Trigger.cron("nights", "0 3 * * *", ZoneId.of("Asia/Tokyo"));

    private TriggerRig rig;

    @BeforeEach
    void open(@TempDir Path folder) {
        rig = new TriggerRig(folder);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private List<String> run(String line) {
        return Commands.output(new TriggersCommand(), rig.program, line);
    }

    /** The rows of the tables without their first cell, which has a distance from the real time. */
    private static List<String> laterCells(List<String> lines) {
        return lines.stream()
                .filter(line -> line.contains("|"))
                .map(line -> line.substring(line.indexOf('|') + 1))
                .toList();
    }

    private static List<String> firstCells(List<String> lines) {
        return lines.stream()
                .filter(line -> line.contains("|"))
                .map(line -> line.substring(0, line.indexOf('|')))
                .toList();
    }

    @Test
    void eachFiringSaysWhatBecameOfItAndWhichRunWasInTheWay() {
        assertTrue(run("list").getFirst().startsWith("There are no triggers."));
        Trigger hook = Trigger.webhook("t", "key");
        rig.set(hook.overlap(Overlap.SKIP), WAITS);
        assertTrue(run("fire t").getFirst().startsWith("Run waits-1 has started."));
        assertEquals(List.of("t|waits|webhook signed with the secret key||waits-1|active"), run("list"));
        assertEquals(List.of("No run has started, because run waits-1 has not ended."), run("fire t"));
        rig.set(hook.overlap(Overlap.QUEUE), WAITS);
        assertEquals(List.of("The run is queued, and starts after run waits-1."), run("fire t"));

        assertEquals(List.of("t|waits|webhook signed with the secret key||queued|active, 1 queued"), run("list"));
        assertEquals(
                List.of(
                        "fired by hand|queued|(behind waits-1)",
                        "fired by hand|skipped|(behind waits-1)",
                        "fired by hand|started|waits-1"),
                laterCells(run("show t")));
        JsonNode json = JsonMapper.shared().readTree(String.join("\n", run("list --json")));
        assertEquals(1, json.at("/0/waiting").asInt());
        assertEquals("SKIPPED", json.at("/0/history/1/outcome").asString());
    }

    @Test
    void missedTimesAreCountedInTheHistory() {
        rig.set(Trigger.every("t", HOUR).missed(Missed.NONE), ECHO);
        rig.advance("t", Duration.ofMinutes(90));
        rig.advance("t", Duration.ofHours(2));
        rig.advance("t", Duration.ofMinutes(150));
        rig.advance("t", Duration.ofDays(60).plusMinutes(2));
        assertEquals(List.of("t@2026-03-01T06:00:00Z"), rig.keys(ECHO));
        assertEquals(
                List.of(
                        "Thu 2026-04-30 06:00 UTC, after over 1000 missed times|skipped|",
                        "Sun 2026-03-01 06:00 UTC, after 2 missed times|started|echo-1",
                        "Sun 2026-03-01 03:00 UTC, after 1 missed time|skipped|",
                        "Sun 2026-03-01 01:00 UTC|skipped|"),
                laterCells(run("show t")).subList(10, 14));
    }

    @Test
    void resumingAnActiveTriggerLosesNoTime() {
        rig.set(Trigger.every("t", HOUR), ECHO);
        rig.clock.addAndGet(HOUR.toMillis());
        assertEquals(List.of("Trigger t is active."), run("resume t"));
        rig.advance("t", Duration.ZERO);
        assertEquals(List.of("t@2026-03-01T01:00:00Z"), rig.keys(ECHO));
    }

    @Test
    void aNameThatMayBeASlipIsAProblemUntilItExists() {
        Map<Trigger, String> problems = Map.of(
                Trigger.after("a", "lode"),
                "It watches the workflow lode, which is not registered and has never run",
                Trigger.every("b", HOUR).unlessSucceeded("lode", HOUR),
                "It watches the workflow lode, which is not registered and has never run",
                Trigger.every("c", HOUR).unlessFired("data", HOUR),
                "It watches the trigger data, which does not exist. Its whole name may be shop.data",
                Trigger.changed("d", "orders"),
                "It watches the asset orders, which has no version yet");
        rig.set(Trigger.webhook("shop.data", "key"), ECHO);
        problems.forEach((trigger, problem) -> {
            rig.set(trigger, ECHO);
            assertEquals(
                    List.of("Trigger " + trigger.name() + ": problem", "  " + problem + "."),
                    run("show " + trigger.name()).subList(0, 2));
        });
        assertEquals(
                "`mobula triggers show NAME` explains a problem.", run("list").getLast());
        assertTrue(run("test a").getLast().startsWith("Problem: It watches the workflow lode"));

        rig.workflows.register(Workflow.durable("lode", Void.class, (_, _) -> 1));
        rig.set(Trigger.webhook("data", "key"), ECHO);
        Assets.on(rig.program).record(Asset.named("orders"), out -> out.version("1"));
        for (TriggerStatus status : rig.triggers.list()) assertEquals("", status.problem());
    }

    @Test
    void aTestListsTheTimesOfAScheduleAndOfItsDeadline() {
        rig.set(NIGHTS, ECHO);
        rig.set(Trigger.deadline("late", "nights", Duration.ofMinutes(90)), ECHO);
        rig.set(Trigger.once("launch", Instant.parse("2027-01-01T08:00:30Z")), ECHO);
        assertEquals(
                List.of("Wed 2026-04-01 03:00 +09:00", "Thu 2026-04-02 03:00 +09:00"),
                firstCells(run("test nights --from 2026-04-01")).subList(0, 2));
        assertEquals(
                10,
                firstCells(run("test late")).stream()
                        .filter(time -> time.endsWith(" 04:30 +09:00"))
                        .count());
        assertEquals(List.of("Fri 2027-01-01 08:00:30 UTC"), firstCells(run("test launch")));
        assertRefused("--from is only for schedules", () -> run("test launch --from 2026-04-01"));
        assertRefused("A trigger has its own zone", () -> run("test nights --zone UTC"));
        assertEquals(List.of(), rig.runs(ECHO));
    }

    @Test
    void aTestListsOnlyTheFilesThatMatch(@TempDir Path parent) throws IOException {
        Path inbox = parent.resolve("inbox");
        rig.set(Trigger.files("t", inbox.toString()).matching("*.csv"), ECHO);
        assertTrue(run("test t").getFirst().startsWith(inbox + " is no folder on this machine."));
        Files.createFile(inbox);
        String failure =
                assertThrows(UncheckedIOException.class, () -> run("test t")).getMessage();
        assertTrue(failure.startsWith("Could not list " + inbox), failure);

        Files.delete(inbox);
        Files.createDirectory(inbox);
        Files.createFile(inbox.resolve("notes.txt"));
        assertEquals(
                List.of("Matching files, as this machine sees them: 0. Only new and changed ones start a run."),
                run("test t"));

        Path plain = Files.createFile(inbox.resolve("a.csv"));
        Path link = Files.createSymbolicLink(inbox.resolve("b.csv"), Files.createFile(parent.resolve("outside")));
        Files.createSymbolicLink(inbox.resolve("broken.csv"), parent.resolve("gone"));
        Files.createSymbolicLink(inbox.resolve("folder.csv"), parent);
        assertEquals(
                List.of(plain.toString(), link.toString()),
                firstCells(run("test t")).stream().sorted().toList());
    }

    @Test
    void aTestCountsTheRunsThatWouldHaveFiredTheTrigger() {
        rig.end(rig.workflows.start(WAITS, null).id(), SUCCEEDED);
        rig.end(rig.workflows.start(WAITS, null).id(), FAILED);
        rig.set(Trigger.after("t", "waits", FAILED), ECHO);
        assertEquals(
                List.of("Runs of workflow waits: 2. Those that have ended in a way that fires this trigger: 1."),
                run("test t"));
    }

    record Order(int count) {}

    @Test
    void theBodyInTheTestOfAWebhookIsAcceptedAsTheInput() {
        Workflow<Order, Order> orders = Workflow.durable("orders", Order.class, (_, order) -> order);
        rig.workflows.register(orders);
        for (Workflow<?, ?> workflow : List.of(orders, ECHO)) {
            rig.set(Trigger.webhook(workflow.name(), "key"), workflow);
            String body = run("test " + workflow.name()).stream()
                    .filter(line -> line.startsWith("  body='"))
                    .map(line -> line.substring("  body='".length(), line.length() - 1))
                    .findFirst()
                    .orElseThrow();
            assertEquals(
                    workflow.name() + "-1",
                    TriggerRig.post(rig.client, workflow.name(), body).run());
        }
        String run = TriggerRig.post(rig.client, "orders", "{\"count\": 7}").run();
        assertEquals(new Order(7), rig.workflows.find(orders, run).orElseThrow().result());
    }

    @Test
    void aTestSaysWhichAssetsHaveChanged() {
        Assets assets = Assets.on(rig.program);
        for (String asset : List.of("a", "b")) assets.record(Asset.named(asset), out -> out.version("1"));
        rig.set(Trigger.changed("t", "a", "b"), ECHO);
        assets.record(Asset.named("b"), out -> out.version("2"));
        assertEquals(List.of("a|no", "b|yes"), run("test t"));
    }

    @Test
    void firingAStaleTriggerStartsARefreshOnlyIfSomethingIsMissing() throws InterruptedException {
        Workflow<Void, Integer> load = Workflow.define(
                "load", Void.class, (w, _) -> w.task("all").produces("orders").run(() -> 1));
        rig.workflows.register(load);
        rig.set(Trigger.stale("t", "orders"), load);
        Refreshes refreshes = Refreshes.on(rig.program);
        assertTrue(String.join("\n", run("test t")).contains("orders"));
        assertEquals(List.of(), refreshes.list());

        assertTrue(run("fire t").getFirst().startsWith("refresh-1 of orders has started."));
        assertEquals(List.of("t|load|stale orders||refresh-1 of orders|active"), run("list"));
        assertEquals(1, refreshes.await("refresh-1", _ -> {}).jobs().made());
        assertEquals(List.of("Nothing has started: asset orders has nothing to make."), run("fire t"));
        assertEquals(List.of("t|load|stale orders||not needed|active"), run("list"));
    }

    @Test
    void aTriggerOnS3NeedsBothOfItsSecrets() {
        Trigger bucket = Trigger.files("t", "s3://sales/in/");
        rig.triggers.check(bucket, Optional.empty());
        rig.triggers.check(bucket.credentials("key", "key"), Optional.empty());
        for (Trigger trigger : List.of(bucket.credentials("absent", "key"), bucket.credentials("key", "absent"))) {
            var missing = assertThrows(ValueException.class, () -> rig.triggers.check(trigger, Optional.empty()));
            assertTrue(missing.getMessage().contains("absent"), missing::getMessage);
        }
    }
}

package io.mobula.trigger;

import static io.mobula.trigger.Refusals.assertRefused;
import static io.mobula.trigger.TriggerRig.ECHO;
import static io.mobula.workflow.RunStatus.State.FAILED;
import static io.mobula.workflow.RunStatus.State.SUCCEEDED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.duty.Wake;
import io.mobula.run.duty.Worker;
import io.mobula.trigger.cli.BackfillCommand;
import io.mobula.trigger.exec.BackfillSource;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Cause;
import io.mobula.workflow.Partitions;
import io.mobula.workflow.Workflow;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The rig's clock stands at the start of 1 March 2026. */
@Timeout(120)
class BackfillCommandTest {
    private static final LocalDate FIRST = LocalDate.of(2026, 2, 26);
    private static final Workflow<Void, Integer> LOAD = Workflow.define(
            "load",
            Void.class,
            (w, _) -> w.task("day")
                    .produces(Asset.named("daily").partitions(Partitions.days(FIRST, ZoneOffset.UTC)))
                    .run(() -> 1));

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
        return Commands.output(new BackfillCommand(), rig.program, line);
    }

    private JsonNode json(String line) {
        return JsonMapper.shared().readTree(String.join("\n", run(line + " --json")));
    }

    /** Stores a backfill without starting the program's own worker. */
    private String add(String... partitions) {
        var items = new BackfillItems.Partitions(List.of(partitions));
        return new BackfillStore(rig.client.journal())
                .add(
                        new BackfillPlan("waits", "null", items, partitions.length, Backfill.Only.ALL, 1),
                        rig.clock.get());
    }

    private void work(String id) {
        Worker worker = BackfillSource.DUTY.workers().apply(rig.client, id);
        while (worker.work().equals(Wake.AT_ONCE)) {}
    }

    @Test
    void partitionsRunOnceEachInTheGivenOrder() {
        assertEquals(List.of("There are no backfills."), run("list"));
        assertEquals(
                List.of("Workflow echo, partitions us to eu: 2 of 2 need a run.", "  us", "  eu"),
                run("start echo --partitions us,eu,us --dry-run"));
        assertEquals(List.of(), rig.runs(ECHO));

        assertEquals(
                "  2 of 2 done: 2 succeeded, 0 failed, 0 needed no run",
                run("start echo --partitions us,eu,us --concurrency 1 --wait").getLast());
        assertEquals(
                List.of("us", "eu"), rig.causes().stream().map(Cause::partition).toList());
        String id = json("list").at("/0/id").asString();
        assertEquals(List.of(id + "|echo|partitions us to eu|succeeded|2 of 2|0"), run("list"));
        assertEquals(run("show " + id), run("show " + id + " --wait"));
    }

    @Test
    void aCancelledBackfillLeavesItsRunAloneAndStartsNoMore() {
        String id = add("a", "b", "c");
        work(id);
        rig.end("waits-1", FAILED);
        work(id);
        assertEquals(
                List.of(
                        id + ": running",
                        "  Workflow waits, partitions a to c",
                        "  1 of 3 done: 0 succeeded, 1 failed, 0 needed no run",
                        "  Under way: waits-2"),
                run("show " + id));
        assertEquals("waits-2", json("show " + id).at("/running/0").asString());

        assertEquals(id + ": cancelled", run("cancel " + id).getFirst());
        rig.end("waits-2", SUCCEEDED);
        work(id);
        assertEquals(2, rig.runs(TriggerRig.WAITS).size());
        assertEquals("exit 1", run("show " + id + " --wait").getLast());
        assertEquals("CANCELLED", json("list").at("/0/state").asString());
    }

    @Test
    void anEndedBackfillIsForgottenAfter30DaysAndARunningOneIsNot() {
        String running = add("a");
        String ended = add("b");
        run("cancel " + ended);
        rig.clock.addAndGet(Duration.ofDays(30).toMillis());
        String second = add("c");
        assertEquals(3, run("list").size());
        rig.clock.incrementAndGet();
        String third = add("d");
        assertEquals(List.of(third, second, running), json("list").findValuesAsString("id"));
    }

    @Test
    void aLongDryRunListsTheFirstThousandDatesInTheirOrder() {
        LocalDate last = LocalDate.of(2026, 2, 28);
        List<String> lines = run("start echo --from " + last.minusDays(1_001) + " --to " + last
                + " --newest-first --zone Asia/Tokyo --dry-run");
        assertTrue(lines.getFirst().endsWith("1,002 of 1,002 need a run."), lines::getFirst);
        assertEquals(List.of("  Sat 2026-02-28 00:00 +09:00", "  Fri 2026-02-27 00:00 +09:00"), lines.subList(1, 3));
        assertTrue(lines.get(1_000).contains(last.minusDays(999).toString()));
        assertEquals(List.of("  and 2 more"), lines.subList(1_001, lines.size()));
    }

    @Test
    void theDatesOfAnIntervalAreThoseOfTheGivenZone() {
        rig.set(Trigger.every("halves", Duration.ofHours(12)), ECHO);
        List<String> lines = run("start halves --from 2026-02-02 --to 2026-02-02T21:00 --zone Asia/Tokyo --dry-run");
        assertEquals(
                List.of("  Mon 2026-02-02 09:00 +09:00", "  Mon 2026-02-02 21:00 +09:00"),
                lines.subList(1, lines.size()));
    }

    @Test
    void aDryRunListsTheMissingPartitionsOfAnAsset() {
        rig.workflows.register(LOAD);
        Assets.on(rig.program).record(Asset.named("daily"), "2026-02-27", _ -> {});
        List<String> lines = run("start load --from 2026-02-26 --to 2026-02-28 --missing --dry-run");
        assertEquals(List.of("  daily[2026-02-26]", "  daily[2026-02-28]"), lines.subList(1, lines.size()));
    }

    @Test
    void aRequestThatCannotBeHonouredStartsNothing() {
        rig.workflows.register(LOAD);
        rig.set(Trigger.every("seconds", Duration.ofSeconds(1)), ECHO);
        rig.set(Trigger.every("hours", Duration.ofHours(1)), ECHO);
        String days = " --from 2026-02-26 --to 2026-02-28";
        String eitherOr = "Give either --from and --to, or --partitions";
        Map.ofEntries(
                        Map.entry("hours", eitherOr),
                        Map.entry("hours --from 2026-02-26", eitherOr),
                        Map.entry("hours --partitions a --to 2026-02-26", eitherOr),
                        Map.entry("hours --partitions a" + days, eitherOr),
                        Map.entry("hours --from 2026-02-26 --to 2026-02-25", "is before the first"),
                        Map.entry("hours --from 0000-12-31 --to 0001-01-01", "in the years 1 to 9999"),
                        Map.entry("hours --concurrency many" + days, "'many' is not an int"),
                        Map.entry("hours --concurrency 0" + days, "from 1 to 256"),
                        Map.entry("hours --concurrency 257" + days, "from 1 to 256"),
                        Map.entry("waits --partitions a,,b", "'' cannot be the name of a partition"),
                        Map.entry("waits --partitions a~2", "'a~2' cannot be the name of a partition"),
                        Map.entry("waits --partitions " + "a".repeat(81), "use 1 to 80 characters"),
                        Map.entry("waits --partitions a --zone UTC", "has no time zone"),
                        Map.entry("waits --partitions a --newest-first", "Name the newest first"),
                        Map.entry("nobody" + days, "neither a trigger with a schedule nor a registered workflow"),
                        Map.entry("echo" + days, "has 2 schedules. Name the trigger instead, such as hours"),
                        Map.entry("seconds --from 2026-02-01 --to 2026-02-28", "more than a million runs"),
                        Map.entry("load --missing --zone Asia/Tokyo" + days, "Leave out the zone"),
                        Map.entry("load --missing --newest-first" + days, "Leave out the order"),
                        Map.entry("load --missing --from 2026-02-26T06:00 --to 2026-02-28", "Give dates"),
                        Map.entry("load --missing --from 2026-02-26 --to 2026-02-28T06:00", "Give dates"),
                        Map.entry("load --missing --from 2026-03-01 --to 2026-03-05", "has ended. Choose other dates"))
                .forEach((line, reason) -> assertRefused(reason, () -> run("start " + line)));
        assertRefused("either --wait or --json", () -> run("show backfill-1 --wait --json"));
        assertRefused("has 0 partitions", () -> Backfill.ofPartitions("echo", List.of()));
        assertRefused("has 10001 partitions", () -> Backfill.ofPartitions("echo", Collections.nCopies(10_001, "a")));
        assertRefused("years 1 to 9999", () -> Backfill.ofDates("echo", FIRST, LocalDate.of(10_000, 1, 1)));
        assertEquals(List.of("There are no backfills."), run("list"));
    }
}

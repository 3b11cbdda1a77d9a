package io.mobula.trigger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.RegisteredWorkflows;
import io.mobula.workflow.RunInterval;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rig's clock stands at the start of Sunday, 1 March 2026. */
@Timeout(120)
class IntervalsTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Trigger NIGHTS = Trigger.cron("nights", "0 3 * * *", BERLIN);
    private static final String LAST_COMPLETE = "02-27T03:00+01:00 02-28T03:00+01:00";
    private static final String NEXT = "02-28T03:00+01:00 03-01T03:00+01:00";
    private static final Workflow<Void, RunInterval> CODE =
            Workflow.durable("code", Void.class, (w, _) -> w.interval());
    private static final Workflow<Void, RunInterval> GRAPH =
            Workflow.define("graph", Void.class, (w, _) -> w.interval());

    @TempDir
    private Path folder;

    private static String text(RunInterval interval) {
        return (interval.start().toOffsetDateTime() + " " + interval.end().toOffsetDateTime()).replace("2026-", "");
    }

    private TriggerRig scheduled() {
        var rig = new TriggerRig(folder);
        rig.workflows.register(CODE);
        rig.workflows.register(GRAPH);
        rig.set(NIGHTS, CODE);
        return rig;
    }

    private static List<String> intervals(TriggerRig rig, Workflow<Void, RunInterval> workflow) {
        return rig.runs(workflow).stream()
                .map(run -> text(
                        rig.workflows.find(workflow, run.id()).orElseThrow().result()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "@daily, 03-02T00:00+01:00, 03-01T00:00+01:00 03-02T00:00+01:00",
        "@daily, 03-02T23:59:59.999+01:00, 03-01T00:00+01:00 03-02T00:00+01:00",
        "0 6 * * MON-FRI, 03-02T06:00+01:00, 02-27T06:00+01:00 03-02T06:00+01:00",
        "@daily, 03-30T00:00+02:00, 03-29T00:00+01:00 03-30T00:00+02:00",
        "30 2 * * *, 03-29T12:00+02:00, 03-28T02:30+01:00 03-29T03:00+02:00",
        "30 2 * * *, 10-25T02:45+01:00, 10-24T02:30+02:00 10-25T02:30+02:00",
        "@hourly, 10-25T02:00+01:00, 10-25T02:00+02:00 10-25T02:00+01:00",
        "0 0 29 2 *, 03-01T00:00Z, 2020-02-29T00:00+01:00 2024-02-29T00:00+01:00"
    })
    void aTimeHasTheLastCompleteInterval(String cron, String time, String expected) {
        Instant at = OffsetDateTime.parse("2026-" + time).toInstant();
        assertEquals(
                expected, text(Trigger.cron("t", cron, BERLIN).intervalAt(at).orElseThrow()));
    }

    @ParameterizedTest
    @CsvSource({"'15,45 2 * * *', Europe/Berlin", "@daily, America/Santiago", "0 */2 * * *, Australia/Lord_Howe"})
    void intervalsHaveNoGapsAndNoOverlaps(String cron, ZoneId zone) {
        Trigger trigger = Trigger.cron("t", cron, zone);
        List<Instant> times = trigger.timesAfter(Instant.parse("2026-01-01T00:00:00Z"), 4_000);
        for (int i = 1; i < times.size(); i++)
            assertEquals(
                    Optional.of(new RunInterval(
                            times.get(i - 1).atZone(zone), times.get(i).atZone(zone))),
                    trigger.intervalAt(times.get(i)));
    }

    @Test
    void aScheduledRunPassesItsIntervalToTheRunAfterIt() {
        try (var rig = scheduled()) {
            rig.set(Trigger.after("next", "code"), GRAPH);
            rig.advance("nights", Duration.ofHours(5));
            assertEquals(List.of(NEXT), intervals(rig, CODE));
            rig.advance("next", Duration.ofDays(3));
            assertEquals(List.of(NEXT), intervals(rig, GRAPH));
        }
    }

    @Test
    void aDeadlineHasTheIntervalOfTheLateRun() {
        try (var rig = scheduled()) {
            rig.set(Trigger.deadline("late", "nights", Duration.ofHours(1)), GRAPH);
            rig.advance("late", Duration.ofHours(5));
            assertEquals(List.of(NEXT), intervals(rig, GRAPH));
        }
    }

    @Test
    void backfillsAndAllStartsByHandAgree() throws InterruptedException {
        try (var rig = scheduled()) {
            var _ = rig.triggers.fire("nights");
            rig.workflows.start(CODE, null);
            var _ = new RegisteredWorkflows(rig.client).start("code", "null", Optional.empty());
            LocalDate day = LocalDate.of(2026, 2, 28);
            Backfills backfills = Backfills.on(rig.program);
            var _ = backfills.await(backfills.start(Backfill.ofDates("nights", day, day)), _ -> {});
            assertEquals(List.of(LAST_COMPLETE, LAST_COMPLETE, LAST_COMPLETE, LAST_COMPLETE), intervals(rig, CODE));
        }
    }

    @Test
    void withoutOneScheduleARunFailsUnlessItIsGivenAnInterval() {
        try (var rig = scheduled()) {
            rig.set(Trigger.every("hours", Duration.ofHours(1)), CODE);
            RunInterval given = NIGHTS.intervalAt(Instant.EPOCH).orElseThrow();
            for (var workflow : List.of(CODE, GRAPH)) {
                String message = assertThrows(WorkflowException.class, rig.workflows.start(workflow, null)::result)
                        .getMessage();
                assertTrue(message.contains("This run has no interval"), message);
                assertEquals(
                        given,
                        rig.workflows.interval(given).start(workflow, null).result());
            }
            assertThrows(
                    IllegalArgumentException.class,
                    () -> new RunInterval(/* start= */ given.end(), /* end= */ given.start()));
        }
    }
}

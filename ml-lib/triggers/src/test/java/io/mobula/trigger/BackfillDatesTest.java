package io.mobula.trigger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.Transaction;
import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.log.ExpiredRuns;
import io.mobula.run.log.Retention;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Workflow;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dates belong to the workflow. The rig's clock stands at the start of 1 March 2026. */
@Timeout(120)
class BackfillDatesTest {
    private static final LocalDate FIRST = LocalDate.of(2026, 2, 1);
    private static final Workflow<String, String> REPORT =
            Workflow.durable("report", String.class, (_, region) -> region);

    private TriggerRig rig;

    @BeforeEach
    void open(@TempDir Path folder) {
        rig = new TriggerRig(folder);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void set(String name, String cron, String zone, String region) {
        rig.triggers.set(Trigger.cron(name, cron, ZoneId.of(zone)), REPORT, region);
    }

    private void fill(String name) throws InterruptedException {
        Backfills backfills = Backfills.on(rig.program);
        assertEquals(
                2,
                backfills
                        .await(backfills.start(Backfill.ofDates(name, FIRST, FIRST.plusDays(1))), _ -> {})
                        .succeeded());
    }

    record Load(Optional<String> target, Optional<Boolean> full) {}

    @Test
    void aGivenInputKeepsTheOtherFieldsOfTheTrigger() throws InterruptedException {
        Workflow<Load, String> load = Workflow.durable(
                "load", Load.class, (_, input) -> input.target.orElse("test") + " " + input.full.orElse(false));
        rig.triggers.set(
                Trigger.cron("nightly", "0 2 * * *", ZoneId.of("UTC")),
                load,
                new Load(Optional.of("prod"), Optional.empty()));
        Backfills backfills = Backfills.on(rig.program);

        var _ = backfills.await(
                backfills.start(Backfill.ofDates("load", FIRST, FIRST).inputJson("{\"full\": true}")), _ -> {});
        var _ = rig.triggers.fire("nightly", "{\"full\": true}");

        var registered = new RegisteredWorkflows(rig.client);
        assertEquals(
                List.of(true, true),
                rig.runs(load).stream()
                        .map(run -> registered.hasInput(run.id(), "{\"target\": \"prod\", \"full\": true}"))
                        .toList());
    }

    private static Backfill missing(String name) {
        return Backfill.ofDates(name, FIRST, FIRST.plusDays(2)).only(Backfill.Only.MISSING);
    }

    private void expireAll() {
        rig.clock.addAndGet(1_000);
        new Retention(Duration.ZERO, 0)
                .apply(rig.client.store(), rig.client.store().list(), rig.clock.get());
        assertEquals(List.of(), rig.runs(REPORT));
    }

    @ParameterizedTest
    @CsvSource({
        "daily, 0 1 * * *, Asia/Tokyo, false",
        "t, 30 1 * * *, Asia/Tokyo, false",
        "daily, 0 22 * * *, America/New_York, false",
        "t, 0 1 * * *, Asia/Tokyo, true",
        "daily, 0 22 * * *, UTC, true"
    })
    void finishedDatesStayFinished(String name, String cron, String zone, boolean haveExpired)
            throws InterruptedException {
        set("t", "0 1 * * *", "Asia/Tokyo", "north");
        fill("t");
        if (haveExpired) expireAll();
        rig.triggers.remove("t");
        set(name, cron, zone, "north");

        Backfills backfills = Backfills.on(rig.program);
        List<String> items = backfills.previewItems(missing(name), 10);
        assertEquals(
                List.of("Tue 2026-02-03"),
                items.stream().map(item -> item.substring(0, 14)).toList());
        assertEquals(1, backfills.await(backfills.start(missing(name)), _ -> {}).succeeded());
    }

    @ParameterizedTest
    @CsvSource({"0 6 * * *, south, false", "0 6 * * *, south, true", "0 18 * * *, north, false"})
    void theRunsOfAnotherScheduleDoNotCount(String cron, String region, boolean haveExpired)
            throws InterruptedException {
        set("t", "0 6 * * *", "UTC", "north");
        set("other", cron, "UTC", region);
        fill("t");
        if (haveExpired) expireAll();
        Backfills backfills = Backfills.on(rig.program);
        assertEquals(3, backfills.preview(missing("other")).runs());
        rig.triggers.rename("t", "u");
        assertEquals(3, backfills.preview(missing("other")).runs());
        assertEquals(1, backfills.preview(missing("u")).runs());
    }

    @Test
    void timesThatWereTooManyToRememberAreNotJudged() throws InterruptedException {
        var bulk = new ExpiredRuns.Entry(
                "t@2026-02-01T06:00:00Z", RunSummary.State.SUCCEEDED, 0, "x".repeat(1 << 20), Value.NOTHING);
        for (int i = 0; i < 9; i++)
            rig.client.journal().commit(RecordJournal.append(new Transaction(), Streams.EXPIRED.of("report"), bulk));
        set("t", "0 6 * * *", "UTC", "north");
        fill("t");
        expireAll();
        Backfills backfills = Backfills.on(rig.program);
        Refusals.assertRefused("too many to remember", () -> backfills.preview(missing("t")));
        Backfill later =
                Backfill.ofDates("t", FIRST.plusDays(1), FIRST.plusDays(2)).only(Backfill.Only.MISSING);
        assertEquals(1, backfills.preview(later).runs());
    }

    @Test
    void anHourStaysFinishedWhenItsMinuteMovesButNotWhenItsRunIsDeletedByHand() throws InterruptedException {
        set("t", "0 6,7 * * *", "UTC", "north");
        Backfills backfills = Backfills.on(rig.program);
        backfills.await(backfills.start(Backfill.ofDates("t", FIRST, FIRST)), _ -> {});
        set("t", "30 6,7,8 * * *", "UTC", "north");
        assertEquals(7, backfills.preview(missing("t")).runs());
        rig.workflows.find("report-1").orElseThrow().delete();
        assertEquals(8, backfills.preview(missing("t")).runs());
    }
}

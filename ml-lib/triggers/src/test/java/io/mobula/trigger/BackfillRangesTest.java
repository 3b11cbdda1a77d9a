package io.mobula.trigger;

import static io.mobula.trigger.TriggerRig.ECHO;
import static io.mobula.trigger.TriggerRig.WAITS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.duty.Wake;
import io.mobula.run.duty.Worker;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.exec.BackfillSource;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillPlan;
import io.mobula.trigger.log.BackfillStore;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Workflow;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(120)
class BackfillRangesTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final Workflow<String, String> WAITS_IN =
            Workflow.durable("waits", String.class, (w, region) -> w.signal(TriggerRig.GO) ? region : "");

    private TriggerRig rig;

    @BeforeEach
    void start(@TempDir Path folder) {
        rig = new TriggerRig(folder);
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void timesRunNewestFirstAsThePreviewSays() throws InterruptedException {
        rig.set(Trigger.cron("hours", "0 * * * *", BERLIN), ECHO);
        Backfills backfills = Backfills.on(rig.program);
        Backfill morning = Backfill.between("hours", "2026-02-02 06:00", "2026-02-02T07:00Z")
                .newestFirst()
                .concurrency(1);
        assertEquals(
                List.of("Mon 2026-02-02 08:00 +01:00", "Mon 2026-02-02 07:00 +01:00"),
                backfills.previewItems(morning, 2));
        BackfillStatus end = backfills.await(backfills.start(morning), _ -> {});
        assertTrue(end.items().endsWith("from 2026-02-02T06:00 to 2026-02-02T08:00, newest first"), end.items());
        assertEquals(
                List.of("hours@2026-02-02T07:00:00Z", "hours@2026-02-02T06:00:00Z", "hours@2026-02-02T05:00:00Z"),
                rig.keys(ECHO));
        assertEquals(List.of(), backfills.previewItems(morning.only(Backfill.Only.MISSING), 10));
    }

    @Test
    void bothOrdersHaveTheSameTimesWhenTheClocksChange() {
        Backfills backfills = Backfills.on(rig.program);
        for (String cron : List.of("30 2 * * *", "*/20 * 26,30 3,10 *", "0 0 L * *")) {
            rig.set(Trigger.cron("times", cron, BERLIN), ECHO);
            Backfill year = Backfill.between("times", "2025-01-01", "2025-12-31");
            assertEquals(
                    backfills.previewItems(year, 1_000).reversed(), backfills.previewItems(year.newestFirst(), 1_000));
        }
    }

    @Test
    void doubtfulTimesAreRefused() {
        Map.of(
                        "2025-03-30T02:30",
                        "does not exist",
                        "2025-10-26T02:30",
                        "exists twice",
                        "2026-01-02T00:00",
                        "before the first",
                        "2025-02-30",
                        "date that exists",
                        "2025-01-01T25:00",
                        "date that exists")
                .forEach((first, why) -> {
                    var refusal = assertThrows(
                            IllegalArgumentException.class,
                            () -> Backfills.on(rig.program)
                                    .preview(Backfill.between("echo", first, "2026-01-01")
                                            .zone(BERLIN)));
                    assertTrue(refusal.toString().contains(why), refusal::toString);
                });
    }

    /** Stores a backfill of one partition, which does nothing until {@link #work} is called. */
    private String add(String input, Backfill.Only only) {
        var plan = new BackfillPlan("waits", input, new BackfillItems.Partitions(List.of("a")), 1, only, 1);
        String id = new BackfillStore(RecordJournal.of(rig.client.storage())).add(plan, rig.clock.get());
        rig.clock.incrementAndGet();
        return id;
    }

    private BackfillStatus work(String id) {
        Worker worker = BackfillSource.DUTY.workers().apply(rig.client, id);
        while (worker.work().equals(Wake.AT_ONCE)) {}
        return Backfills.on(rig.program).status(id);
    }

    @Test
    void aRunWithTheSameInputCountsAsTheBackfillsOwn() {
        work(add("null", Backfill.Only.ALL));
        assertEquals(
                1,
                Backfills.on(rig.program)
                        .preview(Backfill.ofPartitions("waits", List.of("a")))
                        .runs());
        String early = add("{}", Backfill.Only.ALL);
        String late = add("null", Backfill.Only.MISSING);
        assertEquals(List.of("waits-1"), work(early).running());
        rig.end("waits-1", RunStatus.State.FAILED);
        assertEquals(BackfillStatus.State.FAILED, work(early).state());
        assertEquals(BackfillStatus.State.FAILED, work(late).state());

        rig.workflows.find("waits-1").orElseThrow().retryFrom("go");
        assertEquals(List.of("waits-1"), work(add("null", Backfill.Only.FAILED)).running());
        assertEquals(1, rig.runs(WAITS).size());
    }

    @ParameterizedTest
    @EnumSource
    void anotherInputRunsAfterTheRunThatIsUnderWay(Backfill.Only only) {
        rig.workflows.register(WAITS_IN);
        work(add("\"eu\"", Backfill.Only.ALL));
        String id = add("\"us\"", only);
        assertTrue(work(id).note().contains("waits for the end of run waits-1"));
        assertEquals("eu", finish("waits-1"));
        assertEquals(List.of("waits-2"), work(id).running());
        assertEquals("us", finish("waits-2"));
        assertEquals(1, work(id).succeeded());
    }

    @Test
    void newCodeRunsAfterTheRunThatIsUnderWay() {
        work(add("null", Backfill.Only.ALL));
        rig.workflows.register(Workflow.durable("waits", Void.class, (w, _) -> !w.signal(TriggerRig.GO)));
        assertEquals(
                List.of("waits-1"), work(add("null", Backfill.Only.MISSING)).running());
        String id = add("null", Backfill.Only.ALL);
        assertEquals(List.of(), work(id).running());
        finish("waits-1");
        assertEquals(List.of("waits-2"), work(id).running());
    }

    private Object finish(String id) {
        Run<?> run = rig.workflows.find(id).orElseThrow();
        run.send(TriggerRig.GO, true);
        return run.result();
    }
}

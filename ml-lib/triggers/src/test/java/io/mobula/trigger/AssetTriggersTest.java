package io.mobula.trigger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Retry;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.VersionReport;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetCheck;
import io.mobula.workflow.AssetLocation;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Catalog;
import io.mobula.workflow.CheckLevel;
import io.mobula.workflow.Partition;
import io.mobula.workflow.Partitions;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.Refreshes;
import io.mobula.workflow.Workflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Triggers and backfills that look at assets. The rig's clock begins on 1 March 2026, so three days have ended. */
@Timeout(120)
class AssetTriggersTest {
    private static final Queue<String> RAN = new ConcurrentLinkedQueue<>();
    private static final Set<String> FAILING = ConcurrentHashMap.newKeySet();
    private static final LocalDate FIRST = LocalDate.of(2026, 2, 26);
    private static final Workflow<Void, Integer> COPY = Workflow.define(
            "copy",
            Void.class,
            (w, _) -> w.task("copy").reads("raw").produces("copy").run(() -> 1));
    private static final Duration LOOK = Duration.ofSeconds(10);

    private static final Workflow<Void, String> LOAD = Workflow.define(
            "load",
            Void.class,
            (w, _) -> w.task("day")
                    .retry(Retry.none())
                    .produces(Asset.named("daily").partitions(Partitions.days(FIRST, ZoneOffset.UTC)))
                    .run(() -> {
                        String day = Partition.current().key();
                        RAN.add(day.substring(5));
                        if (FAILING.contains(day)) throw new IllegalStateException("no data");
                        return day;
                    }));

    private TriggerRig rig;
    private Assets assets;
    private Refreshes refreshes;

    @BeforeEach
    void start(@TempDir Path folder) {
        RAN.clear();
        FAILING.clear();
        rig = new TriggerRig(folder);
        rig.workflows.register(LOAD);
        assets = Assets.on(rig.program);
        refreshes = Refreshes.on(rig.program);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static List<String> taken() {
        List<String> days = RAN.stream().sorted().toList();
        RAN.clear();
        return days;
    }

    /** The days that the trigger has tried to make after this time. */
    private List<String> triedAfter(Duration time) throws InterruptedException {
        rig.advance("fresh", time);
        refreshes.await(refreshes.list().getFirst().id(), _ -> {});
        return taken();
    }

    @Test
    void aChangedSourceFileStartsARefresh(@TempDir Path data) throws IOException, InterruptedException {
        Path source = Files.writeString(data.resolve("in.txt"), "first");
        Workflow<Void, Boolean> copy = Workflow.define(
                        "copy",
                        Void.class,
                        (w, _) -> w.task("copy")
                                .reads("in")
                                .produces("out")
                                .run(() -> RAN.add(
                                        Files.readString(Catalog.input("in").file()))))
                .catalog(Catalog.at(data.toString()).with("in", AssetLocation.of("in.txt")));
        rig.workflows.register(copy);
        rig.triggers.setJson(Trigger.stale("fresh", "out"), "copy", Optional.empty());
        assertEquals(List.of("first"), triedAfter(LOOK));
        Files.writeString(source, "the second");
        assertEquals(List.of("the second"), triedAfter(LOOK));
    }

    @Test
    void aStepThatRewritesItsInputIsNotRepeatedAtOnce(@TempDir Path data) throws IOException, InterruptedException {
        String file = Files.writeString(data.resolve("count.txt"), "|").toString();
        rig.workflows.register(Workflow.define(
                "count",
                Void.class,
                (w, _) -> w.task("count").produces("count").run(() -> {
                    String count = Files.readString(Path.of(file));
                    Files.writeString(Path.of(file), count + "|");
                    return RAN.add(count);
                })));
        rig.triggers.setJson(Trigger.stale("fresh", "count"), "count", Optional.empty());
        assertEquals(List.of("|"), triedAfter(LOOK));
        assertEquals(List.of(), triedAfter(LOOK));
        String problem = rig.triggers.status("fresh").problem();
        assertTrue(problem.contains("count.txt has changed while the step ran"), problem);
        assertEquals(List.of("||"), triedAfter(Duration.ofMinutes(15)));
    }

    @Test
    void aStaleAssetIsRefreshedAndAFailedDayPauses() throws InterruptedException {
        FAILING.add("2026-02-27");
        rig.clock.addAndGet(Duration.ofDays(1).minusMinutes(5).toMillis());
        rig.set(Trigger.stale("fresh", "daily"), LOAD);
        assertEquals(List.of("02-26", "02-27", "02-28"), triedAfter(LOOK));

        assertEquals(List.of(), triedAfter(LOOK));
        String problem = rig.triggers.status("fresh").problem();
        assertTrue(problem.startsWith("It cannot make daily[2026-02-27]: it has failed"), problem);
        assertEquals(List.of("03-01"), triedAfter(Duration.ofMinutes(5)));
        assertEquals(List.of(), triedAfter(LOOK));
        assertEquals(List.of("02-27"), triedAfter(Duration.ofMinutes(10)));

        FAILING.clear();
        assertEquals(Firing.Outcome.STARTED, rig.triggers.fire("fresh").outcome());
        assertEquals(List.of("02-27"), triedAfter(LOOK));
        assertEquals(List.of(), triedAfter(Duration.ofHours(1)));
        assertEquals("", rig.triggers.status("fresh").problem());
        assertEquals(4, refreshes.list().size());
        assertEquals(Firing.Outcome.NOT_NEEDED, rig.triggers.fire("fresh").outcome());
    }

    @Test
    void aTriggerNamesASourceThatItCannotReadAndFollowsTheRecords() throws InterruptedException {
        RunClient client = RunClient.of(rig.program);
        VersionReport files = new Located("s3://bucket/raw.csv", "csv", "", "1").addTo(VersionReport.EMPTY);
        new AssetStore(client.journal()).addSource("raw", Optional.empty(), files, client.now());
        rig.workflows.register(COPY);
        rig.set(Trigger.stale("fresh", "copy"), COPY);
        rig.advance("fresh", LOOK);
        assertEquals(
                RefreshStatus.State.SUCCEEDED,
                refreshes.await("refresh-1", _ -> {}).state());
        rig.advance("fresh", Duration.ofMinutes(6));

        String problem = rig.triggers.status("fresh").problem();
        assertTrue(problem.startsWith("The files of asset raw were not checked"), problem);
        assertEquals(1, refreshes.list().size());
        String fired = rig.triggers.fire("fresh").cause();
        assertTrue(fired.contains("nothing to make (The files of asset raw were not checked"), fired);
    }

    private int runsAfter(String asset, String version) {
        assets.record(Asset.named(asset), out -> out.version(version));
        rig.advance("both", LOOK);
        return rig.causes().size();
    }

    @Test
    void aRunStartsWhenBothAssetsHaveChanged() {
        assets.record(Asset.named("a"), out -> out.version("0"));
        rig.set(Trigger.changed("both", "a", "b"), TriggerRig.ECHO);
        assertEquals(0, runsAfter("b", "1"));
        assertEquals(0, runsAfter("a", "0"));
        assertEquals(1, runsAfter("a", "1"));
        assertEquals(1, runsAfter("a", "2"));
        assertEquals(1, runsAfter("a", "3"));

        assets.check("a", new AssetCheck("complete", CheckLevel.BLOCK, false, ""));
        assertEquals(1, runsAfter("b", "2"));
        assertTrue(rig.triggers.status("both").problem().contains("asset a has failed"));
        assertEquals(2, runsAfter("a", "4"));
    }

    @Test
    void triggersThatCannotWorkAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> rig.triggers.set(Trigger.stale("t", "other"), LOAD));
        assertThrows(IllegalArgumentException.class, () -> rig.triggers.set(Trigger.changed("t", "daily"), LOAD));
        assertThrows(
                IllegalArgumentException.class,
                () -> Trigger.stale("t", "daily").overlap(Overlap.SKIP));
    }

    @Test
    void partitionsDecideWhatABackfillLacks() throws InterruptedException {
        assets.record(Asset.named("daily"), "2026-02-27", _ -> {}); // no run has made it
        Backfills backfills = Backfills.on(rig.program);
        Backfill all = Backfill.ofDates("load", FIRST, FIRST.plusDays(2));
        Backfill missing = all.only(Backfill.Only.MISSING);
        assertEquals(2, backfills.preview(missing).runs());

        BackfillStatus status = backfills.await(backfills.start(missing), _ -> {});
        assertEquals(BackfillStatus.State.SUCCEEDED, status.state());
        assertEquals(List.of(3, 2, 1), List.of(status.total(), status.succeeded(), status.leftOut()));
        assertEquals(List.of("02-26", "02-28"), taken());
        assertEquals(0, backfills.preview(missing).runs());

        backfills.await(backfills.start(all), _ -> {});
        assertEquals(List.of("02-26", "02-27", "02-28"), taken());
    }

    @Test
    void aBackfillOfAPartitionHasItsDateAndTheInputOfTheSchedule() throws InterruptedException {
        ZoneId tokyo = ZoneId.of("Asia/Tokyo");
        Workflow<String, String> copy = Workflow.define("copy", String.class, (w, database) -> {
            var time = w.scheduledFor();
            var cause = w.cause();
            return w.task("day")
                    .produces(Asset.named("copies").partitions(Partitions.days(FIRST, tokyo)))
                    .run(() ->
                            time.get().atZone(cause.get().zone().orElseThrow()).toLocalDateTime() + " "
                                    + database.get());
        });
        rig.triggers.set(Trigger.cron("nights", "0 3 * * *", tokyo), copy, "prod");
        Backfills backfills = Backfills.on(rig.program);
        backfills.await(backfills.start(Backfill.ofPartitions("copy", List.of("2026-02-27"))), _ -> {});
        assertEquals(
                "2026-02-27T00:00 prod",
                rig.workflows.find("copy-1").orElseThrow().result());

        rig.triggers.set(Trigger.cron("noons", "0 12 * * *", tokyo), copy, "test");
        assertThrows(
                IllegalArgumentException.class,
                () -> backfills.start(Backfill.ofPartitions("copy", List.of("2026-02-28"))));
        Backfill missing = Backfill.ofPartitions("noons", List.of("2026-02-28")).only(Backfill.Only.MISSING);
        backfills.await(backfills.start(missing), _ -> {});
        assertEquals(
                "2026-02-28T00:00 test",
                rig.workflows.find("copy-2").orElseThrow().result());
    }

    @Test
    void refreshesAtOnceMakeEachPartitionOnce() throws InterruptedException {
        rig.clock.addAndGet(Duration.ofDays(17).toMillis());
        Refresh refresh = Refresh.of("daily").concurrency(3);
        int made = 0;
        for (String id : List.of(refreshes.start(refresh), refreshes.start(refresh), refreshes.start(refresh)))
            made += refreshes.await(id, _ -> {}).jobs().made();
        List<String> days = taken();
        assertEquals(
                List.of(20, 20, 20), List.of(made, days.size(), Set.copyOf(days).size()));
    }
}

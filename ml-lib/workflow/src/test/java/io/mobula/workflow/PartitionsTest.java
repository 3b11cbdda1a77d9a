package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PartitionsTest {
    private static final Queue<String> RAN = new ConcurrentLinkedQueue<>();
    private static final AtomicBoolean SOUTH_FAILS = new AtomicBoolean(true);

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final LocalDate FIRST = LocalDate.of(2025, 3, 24);
    private static final LocalDate SECOND = FIRST.plusDays(1);
    private static final LocalDate LAST = FIRST.plusDays(13);
    private static final Partitions DAYS = Partitions.days(FIRST, BERLIN).until(LAST);
    private static final Asset RAW = Asset.named("raw").partitions(DAYS);
    private static final Asset DAILY = Asset.named("daily").partitions(DAYS);
    private static final Asset WEEKLY =
            Asset.named("weekly").partitions(Partitions.weeks(FIRST, BERLIN).until(LAST));

    private static final Workflow<Void, String> SALES = Workflow.define("sales", Void.class, (w, _) -> {
        w.task("load").reads("raw").produces(DAILY).run(() -> {
            Partition day = Partition.current();
            RAN.add(day + ": " + Duration.between(day.start(), day.end()).toHours() + " hours");
            return Partition.inputs("raw").toString();
        });
        return w.task("sum").reads("daily").produces(WEEKLY).run(() -> {
            var days = Partition.inputs("daily");
            RAN.add("week " + Partition.current() + ": " + days.size() + " days to "
                    + days.lastEntry().getKey());
            return days.toString();
        });
    });

    private static final Workflow<Void, String> REGIONS = Workflow.define("regions", Void.class, (w, _) -> {
        var regional = Asset.named("regional").partitions(Partitions.added("regions"));
        w.task("count").retry(Retry.none()).produces(regional).run(() -> {
            String region = Partition.current().key();
            if (region.equals("south") && SOUTH_FAILS.getAndSet(false)) throw new IllegalStateException("once");
            return region;
        });
        return w.task("total").reads("regional").produces("total").run(() -> "all");
    });

    private Mobula mobula;
    private Assets assets;

    @BeforeAll
    void connect(@TempDir Path folder) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        assets = Assets.on(mobula);
        Workflows.on(mobula).register(SALES);
        Workflows.on(mobula).register(REGIONS);
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    @Test
    void aChangedDayMakesOnlyItsWeekAgain() throws InterruptedException {
        FIRST.datesUntil(LAST.plusDays(1)).forEach(day -> assets.record(RAW, day.toString(), out -> out.version("1")));
        assertEquals(List.of("2025-03-24", "2025-03-31"), keys("weekly", PartitionStatus.State.MISSING));

        assertEquals(
                new RefreshStatus.Jobs(16, 16, 0, 0, 0),
                assets.refresh("weekly").jobs());
        List<String> ran = taken();
        assertEquals(16, ran.size());
        assertEquals("2025-03-30: 23 hours", ran.get(6));
        assertEquals(
                List.of("week 2025-03-24: 7 days to 2025-03-30", "week 2025-03-31: 7 days to 2025-04-06"),
                ran.subList(14, 16));

        assertEquals(0, assets.refresh("weekly").jobs().total());
        assertEquals(List.of(), taken());

        assets.record(RAW, "2025-04-02", out -> out.version("2"));
        assertEquals(List.of("2025-04-02"), keys("daily", PartitionStatus.State.STALE));
        assertEquals(List.of("2025-03-31"), keys("weekly", PartitionStatus.State.STALE));
        assertEquals(RefreshStatus.State.SUCCEEDED, assets.refresh("weekly").state());
        assertEquals(List.of("2025-04-02: 24 hours", "week 2025-03-31: 7 days to 2025-04-06"), taken());
        assertEquals(List.of("2025-03-24", "2025-03-31"), keys("weekly", PartitionStatus.State.FRESH));
    }

    @Test
    void aReplayKeepsThePartitionThatAnEarlierStepHasRead() {
        Asset prices = Asset.named("prices").partitions(DAYS);
        Workflow<Void, Integer> offers = Workflow.define("offers", Void.class, (w, _) -> {
            var fetched = w.task("fetch").reads("prices").run(() -> 1);
            return w.task("write")
                    .reads("prices")
                    .produces(Asset.named("offers").partitions(DAYS))
                    .run(() -> fetched.get());
        });
        assets.record(prices, FIRST.toString(), out -> out.version("1"));
        Run<Integer> run = Workflows.on(mobula)
                .scheduledFor(FIRST.atStartOfDay(BERLIN).toInstant())
                .start(offers, null);
        run.result();
        assertEquals(List.of(FIRST.toString()), keys("offers", PartitionStatus.State.FRESH));
        assets.record(prices, FIRST.toString(), out -> out.version("2"));
        run.replayFrom("write").result();
        assertEquals(List.of(FIRST.toString()), keys("offers", PartitionStatus.State.STALE));
    }

    @Test
    void aWindowIsStaleIfItsRunPassesOnAnOldVersionOfItsDay() {
        Asset visits = Asset.named("visits").partitions(DAYS);
        Workflow<Integer, Integer> trend = Workflow.define("trend", Integer.class, (w, count) -> {
            var today = w.task("count").produces(visits).run(() -> count.get());
            return w.task("compare")
                    .reads("visits", PartitionMapping.last(2))
                    .produces(Asset.named("trend").partitions(DAYS))
                    .run(() -> today.get());
        });
        assets.record(visits, FIRST.toString(), out -> out.version("1"));
        Run<Integer> old = onSecondDay().start(trend, 1);
        old.result();

        assets.record(visits, FIRST.toString(), out -> out.version("2"));
        old.replayFrom("compare").result();
        assertEquals(List.of(SECOND.toString()), keys("trend", PartitionStatus.State.FRESH));

        onSecondDay().start(trend, 2).result();
        assertEquals(List.of(SECOND.toString()), keys("trend", PartitionStatus.State.FRESH));
        old.replayFrom("compare").result();
        assertEquals(List.of(SECOND.toString()), keys("trend", PartitionStatus.State.STALE));
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "2, 1", "1, 2"})
    void aReplayIsStaleIfTheWindowOfAnEarlierStepHasChanged(int daysFetched, int daysRead) {
        String name = "rates" + daysFetched + daysRead;
        Asset rates = Asset.named(name).partitions(DAYS);
        Asset mean = Asset.named(name + ".mean").partitions(DAYS);
        Workflow<Void, String> means = Workflow.define(name, Void.class, (w, _) -> {
            var fetched = w.task("fetch")
                    .reads(name, PartitionMapping.last(daysFetched))
                    .run(() -> "");
            return w.task("write")
                    .reads(name, PartitionMapping.last(daysRead))
                    .produces(mean)
                    .run(() ->
                            fetched.get() + Partition.inputs(name).lastEntry().getValue());
        });
        for (LocalDate day : List.of(FIRST, SECOND)) assets.record(rates, day.toString(), out -> out.version("1"));
        Run<String> old = onSecondDay().start(means, null);
        old.result();
        assertEquals(List.of(SECOND.toString()), keys(mean.name(), PartitionStatus.State.FRESH));

        assets.record(rates, SECOND.toString(), out -> out.version("2"));
        assertEquals("2", old.replayFrom("write").result());
        assertEquals(List.of(SECOND.toString()), keys(mean.name(), PartitionStatus.State.STALE));

        onSecondDay().start(means, null).result();
        assertEquals(List.of(SECOND.toString()), keys(mean.name(), PartitionStatus.State.FRESH));
    }

    private Workflows onSecondDay() {
        return Workflows.on(mobula).scheduledFor(SECOND.atStartOfDay(BERLIN).toInstant());
    }

    @Test
    void aFailedPartitionHoldsBackItsReadersUntilTheNextRefresh() throws InterruptedException {
        assets.addPartitions("regions", List.of("north", "south"));

        RefreshStatus failed = assets.refresh("total");
        assertEquals(RefreshStatus.State.FAILED, failed.state());
        assertEquals(new RefreshStatus.Jobs(3, 1, 0, 1, 1), failed.jobs());
        assertEquals(List.of("south"), keys("regional", PartitionStatus.State.MISSING));

        assertEquals(
                new RefreshStatus.Jobs(2, 2, 0, 0, 0), assets.refresh("total").jobs());
    }

    private List<String> keys(String asset, PartitionStatus.State state) {
        return assets.partitions(asset).orElseThrow().partitions().stream()
                .filter(partition -> partition.state() == state)
                .map(PartitionStatus::key)
                .toList();
    }

    private static List<String> taken() {
        List<String> steps = RAN.stream().sorted().toList();
        RAN.clear();
        return steps;
    }
}

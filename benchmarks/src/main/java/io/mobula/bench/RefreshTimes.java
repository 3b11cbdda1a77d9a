package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Partition;
import io.mobula.workflow.Partitions;
import io.mobula.workflow.RefreshStatus;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** Measures a refresh of many partitions whose step does nothing. The cluster is new, and has one node. */
final class RefreshTimes {
    private static final Benchmark MISSING =
            Benchmark.seconds("refresh of 1,000 partitions", "all are missing; each gets a run with one empty step");
    private static final Benchmark FRESH =
            Benchmark.millis("refresh of 1,000 partitions, all fresh", "the same once more");
    static final Part PART = new Part(List.of(MISSING, FRESH), (_, results) -> measure(results));

    /** A class of its own, so that nodes need not initialise the list of benchmarks. */
    private static final class Work {
        static final int DAYS = 1_000;
        static final LocalDate FIRST = LocalDate.of(2020, 1, 1);
        static final Asset DAILY = Asset.named("daily")
                .partitions(Partitions.days(FIRST, ZoneOffset.UTC).until(FIRST.plusDays(DAYS - 1)));
        static final Workflow<Void, String> LOAD = Workflow.define(
                "load",
                Void.class,
                (w, _) -> w.task("day")
                        .produces(DAILY)
                        .run(() -> Partition.current().key()));
    }

    private RefreshTimes() {}

    private static void measure(Results results) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.startControlNodes(1, 2);
                Mobula mobula = Mobula.connect(cluster.options())) {
            Workflows.on(mobula).register(Work.LOAD);
            results.add(MISSING, refreshMillis(mobula, Work.DAYS) / 1e3);
            results.add(FRESH, refreshMillis(mobula, 0));
        }
    }

    private static double refreshMillis(Mobula mobula, int due) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        RefreshStatus status = Assets.on(mobula).refresh(Work.DAILY.name());
        double millis = (System.nanoTime() - startNanos) / 1e6;
        if (!status.jobs().equals(new RefreshStatus.Jobs(due, due, 0, 0, 0)))
            throw new IOException("The refresh should have made " + due + " partitions: " + status);
        return millis;
    }
}

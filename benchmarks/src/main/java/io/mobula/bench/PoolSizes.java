package io.mobula.bench;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Pool;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Measures a pool with many waiting steps, and many assets, in an embedded program. */
public final class PoolSizes {
    private static final int SLOTS = 64;
    private static final Pool POOL = Pool.slots("shared", SLOTS);
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    /** Gets a permit whenever an item is about to ask for a slot. */
    private static final Semaphore ARRIVALS = new Semaphore(0);

    /** Holds all slots until it has got a signal for each. */
    private static final Workflow<Void, List<Integer>> GATE = Workflow.durable(
            "gate",
            (w, _) -> w.map(
                    "each",
                    Collections.nCopies(SLOTS, 0),
                    _ -> w.block("hold").pool(POOL).run(() -> {
                        ARRIVALS.release();
                        return w.signal(GO);
                    })));

    private record Tenant(String name, int steps) {}

    private static final Workflow<Tenant, Integer> TENANT = Workflow.durable(
            "tenant",
            (w, tenant) -> w.map("each", Collections.nCopies(tenant.steps, 0))
                    .concurrency(tenant.steps)
                    .poolKey(tenant.name)
                    .each(_ -> {
                        ARRIVALS.release();
                        return w.task("use").pool(POOL).run(() -> 1);
                    })
                    .size());

    /** Each asset is made from the one with half its number. */
    private static final Workflow<Integer, Integer> TREE = Workflow.durable(
            "tree",
            (w, count) -> w.map(
                            "each",
                            IntStream.rangeClosed(1, count).boxed().toList(),
                            i -> w.task("make")
                                    .reads("asset" + i / 2)
                                    .produces("asset" + i)
                                    .run(() -> i))
                    .size());

    private PoolSizes() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length != 2 || !Arrays.stream(arguments).allMatch(size -> size.matches("[1-9]\\d{0,6}"))) {
            System.err.println("Usage: PoolSizes WAITING_STEPS ASSETS, such as 100000 10000.");
            System.exit(2);
        }
        try (DiskFolder folder = DiskFolder.create();
                Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.path()))) {
            waitingSteps(Workflows.on(mobula), Integer.parseInt(arguments[0]));
            assets(mobula, Integer.parseInt(arguments[1]));
        }
    }

    private static void waitingSteps(Workflows workflows, int steps) throws InterruptedException {
        Run<?> gate = workflows.start(GATE, null);
        awaitArrivals(SLOTS);
        long start = System.nanoTime();
        Run<?> large = workflows.start(TENANT, new Tenant("large", steps));
        awaitArrivals(steps);
        print(steps + " steps of one key begin to wait", start);

        start = System.nanoTime();
        int shown = workflows.pools().getFirst().waiting().size();
        print(shown + " waiting steps are listed", start);

        long opened = System.nanoTime();
        for (int i = 0; i < SLOTS; i++) gate.send(GO, i);
        gate.result();
        start = System.nanoTime();
        workflows.start(TENANT, new Tenant("small", 3)).result();
        print("a run with 3 steps of another key starts and ends meanwhile", start);
        large.result();
        print("all steps pass " + SLOTS + " slots", opened);
    }

    private static void assets(Mobula mobula, int count) {
        long start = System.nanoTime();
        Workflows.on(mobula).start(TREE, count).result();
        print(count + " steps each read and produce an asset", start);
        Assets assets = Assets.on(mobula);
        assets.record(Asset.named("asset0"));
        start = System.nanoTime();
        long stale = assets.list().stream()
                .filter(asset -> asset.state() == AssetStatus.State.STALE)
                .count();
        print(stale + " assets are found stale", start);
    }

    private static void awaitArrivals(int count) throws InterruptedException {
        if (!ARRIVALS.tryAcquire(count, 10, TimeUnit.MINUTES))
            throw new IllegalStateException("Not all steps have reached the pool within 10 minutes");
    }

    private static void print(String what, long startNanos) {
        System.out.printf(Locale.ROOT, "%s: %.2f s%n", what, Timing.secondsSince(startNanos));
    }
}

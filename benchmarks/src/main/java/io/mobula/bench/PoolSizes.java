package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Pool;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

/** Measures a pool with many waiting steps, and many assets, in an embedded program. */
final class PoolSizes {
    private static final Benchmark WAIT =
            Benchmark.seconds("large pool, steps begin to wait", "100,000 steps of one key");
    private static final Benchmark LIST = Benchmark.seconds("large pool, list", "of the waiting steps");
    private static final Benchmark OTHER =
            Benchmark.seconds("large pool, other key", "a run with 3 steps, while those pass");
    private static final Benchmark PASS = Benchmark.seconds("large pool, all steps pass", "64 slots");
    private static final Benchmark MAKE =
            Benchmark.seconds("large tree of assets", "10,000 steps each read and produce one");
    private static final Benchmark STALE =
            Benchmark.seconds("large tree of assets, stale", "a list after a change of the root");
    static final List<Benchmark> ROWS = List.of(WAIT, LIST, OTHER, PASS, MAKE, STALE);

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

    /** @param arguments a {@link Selection} and a {@link Timing} */
    public static void main(String[] arguments) throws InterruptedException {
        Selection selection = Selection.parse(arguments[0]);
        Timing timing = Timing.parse(arguments);
        try (Mobula mobula = Mobula.connect()) {
            if (selection.hasAny(WAIT, LIST, OTHER, PASS))
                waitingSteps(Workflows.on(mobula), timing.size(100_000, 500));
            if (selection.hasAny(MAKE, STALE)) assets(mobula, timing.size(10_000, 500));
        }
    }

    private static void waitingSteps(Workflows workflows, int steps) throws InterruptedException {
        Run<?> gate = workflows.start(GATE, null);
        RunSizes.await(ARRIVALS, SLOTS);
        long start = System.nanoTime();
        Run<?> large = workflows.start(TENANT, new Tenant("large", steps));
        RunSizes.await(ARRIVALS, steps);
        WAIT.report(Timing.secondsSince(start));
        LIST.report(Timing.secondsOf(workflows::pools));

        long opened = System.nanoTime();
        for (int i = 0; i < SLOTS; i++) gate.send(GO, i);
        gate.result();
        OTHER.report(Timing.secondsOf(
                () -> workflows.start(TENANT, new Tenant("small", 3)).result()));
        large.result();
        PASS.report(Timing.secondsSince(opened));
    }

    private static void assets(Mobula mobula, int count) {
        MAKE.report(
                Timing.secondsOf(() -> Workflows.on(mobula).start(TREE, count).result()));
        Assets assets = Assets.on(mobula);
        assets.record(Asset.named("asset0"));
        STALE.report(Timing.secondsOf(assets::list));
    }
}

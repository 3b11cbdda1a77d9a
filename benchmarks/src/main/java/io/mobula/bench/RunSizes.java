package io.mobula.bench;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Measures many live runs, a run with many steps, and a large result of a step, in an embedded program. */
final class RunSizes {
    private static final Benchmark START =
            Benchmark.seconds("large runs: start", "64 threads start 100,000 runs that wait for a signal");
    private static final Benchmark HEAP =
            Benchmark.mebibytes("large runs: heap", "after a garbage collection, while they wait");
    private static final Benchmark RESUME = Benchmark.seconds("large runs: new session", "until all wait again");
    private static final Benchmark END = Benchmark.seconds("large runs: end", "all are signalled and end");
    private static final Benchmark MAP = Benchmark.seconds("large runs: map", "of 1,000,000 steps");
    private static final Benchmark RESULT =
            Benchmark.seconds("large runs: result", "a step returns 500 MB, and the run reads them");
    static final List<Benchmark> ROWS = List.of(START, HEAP, RESUME, END, MAP, RESULT);

    private static final int THREADS = 64;
    private static final int QUICK_DIVISOR = 500;
    private static final int WAIT_LIMIT_MINUTES = 10;
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    /** Gets a permit whenever the code of a run reaches its wait, also in a new session. */
    private static final Semaphore ARRIVALS = new Semaphore(0);

    private static final Workflow<Integer, Integer> WAITING =
            Workflow.durable("waiting", Integer.class, (w, number) -> {
                ARRIVALS.release();
                return number + w.signal(GO);
            });

    private static final Workflow<Integer, Integer> LARGE = Workflow.durable("large", Integer.class, (w, megabytes) -> {
        byte[] bytes = w.task("make", () -> randomBytes(megabytes));
        return Arrays.hashCode(bytes);
    });

    private RunSizes() {}

    /** @param arguments a {@link Selection} and a {@link Timing} */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Selection selection = Selection.parse(arguments[0]);
        Timing timing = Timing.parse(arguments);
        if (selection.hasAny(START, HEAP, RESUME, END)) liveRuns(timing.size(100_000, QUICK_DIVISOR));
        if (selection.hasAny(MAP)) manySteps(timing.size(1_000_000, QUICK_DIVISOR));
        if (selection.hasAny(RESULT)) largeResult(timing.size(500, QUICK_DIVISOR));
    }

    private static void liveRuns(int count) throws IOException, InterruptedException {
        String[] ids = new String[count];
        try (DiskFolder folder = DiskFolder.create()) {
            try (Mobula mobula = connect(folder)) {
                Workflows workflows = Workflows.on(mobula);
                long start = System.nanoTime();
                inThreads(count, i -> ids[i] = workflows.start(WAITING, i).id());
                await(ARRIVALS, count);
                START.report(Timing.secondsSince(start));
                System.gc();
                HEAP.report(
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / (double) (1 << 20));
            }
            ARRIVALS.drainPermits();
            continueRuns(folder, ids);
        }
    }

    private static void continueRuns(DiskFolder folder, String[] ids) throws InterruptedException {
        long start = System.nanoTime();
        try (Mobula mobula = connect(folder)) {
            Workflows workflows = Workflows.on(mobula);
            Run<?>[] runs = new Run<?>[ids.length];
            inThreads(ids.length, i -> runs[i] = workflows.find(WAITING, ids[i]).orElseThrow());
            await(ARRIVALS, ids.length);
            RESUME.report(Timing.secondsSince(start));
            long signalled = System.nanoTime();
            inThreads(ids.length, i -> runs[i].send(GO, 1));
            inThreads(ids.length, i -> {
                if (!runs[i].result().equals(i + 1)) throw new IllegalStateException(ids[i] + " has a wrong result");
            });
            END.report(Timing.secondsSince(signalled));
        }
    }

    private static void manySteps(int steps) throws IOException {
        try (DiskFolder folder = DiskFolder.create();
                Mobula mobula = connect(folder)) {
            MAP.report(steps / DurableSteps.fanOutRate(Workflows.on(mobula), steps));
        }
    }

    private static void largeResult(int megabytes) throws IOException {
        int expected = Arrays.hashCode(randomBytes(megabytes));
        try (DiskFolder folder = DiskFolder.create();
                Mobula mobula = connect(folder)) {
            Workflows workflows = Workflows.on(mobula);
            long start = System.nanoTime();
            int hash = workflows.start(LARGE, megabytes).result();
            if (hash != expected) throw new IllegalStateException("The large result has changed on its way");
            RESULT.report(Timing.secondsSince(start));
        }
    }

    private static Mobula connect(DiskFolder folder) {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder.path()));
    }

    static void inThreads(int count, IntConsumer action) {
        try (var threads = Executors.newFixedThreadPool(THREADS)) {
            List<CompletableFuture<Void>> calls = IntStream.range(0, count)
                    .mapToObj(i -> CompletableFuture.runAsync(() -> action.accept(i), threads))
                    .toList();
            calls.forEach(CompletableFuture::join);
        }
    }

    static void await(Semaphore arrivals, int count) throws InterruptedException {
        if (!arrivals.tryAcquire(count, WAIT_LIMIT_MINUTES, TimeUnit.MINUTES))
            throw new IllegalStateException(
                    "Only " + arrivals.availablePermits() + " of " + count + " have reached their wait");
    }

    private static byte[] randomBytes(int megabytes) {
        byte[] bytes = new byte[megabytes * 1_000_000];
        new SplittableRandom(1).nextBytes(bytes);
        return bytes;
    }
}

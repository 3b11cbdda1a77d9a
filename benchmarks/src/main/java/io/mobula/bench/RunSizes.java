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
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Measures many live runs, a run with many steps, and a large result of a step, in an embedded program. */
public final class RunSizes {
    private static final int THREADS = 64;
    private static final int MOST_MEGABYTES = 2_000;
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

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length != 3
                || !Arrays.stream(arguments).allMatch(size -> size.matches("\\d{1,9}"))
                || Integer.parseInt(arguments[2]) > MOST_MEGABYTES) {
            System.err.println("Usage: RunSizes RUNS STEPS MEGABYTES, such as 100000 1000000 500."
                    + " A size of 0 skips its part. MEGABYTES is at most " + MOST_MEGABYTES + ".");
            System.exit(2);
        }
        int runs = Integer.parseInt(arguments[0]);
        int steps = Integer.parseInt(arguments[1]);
        int megabytes = Integer.parseInt(arguments[2]);
        if (runs > 0) liveRuns(runs);
        if (steps > 0) manySteps(steps);
        if (megabytes > 0) largeResult(megabytes);
    }

    private static void liveRuns(int count) throws IOException, InterruptedException {
        String[] ids = new String[count];
        try (DiskFolder folder = DiskFolder.create()) {
            try (Mobula mobula = connect(folder)) {
                Workflows workflows = Workflows.on(mobula);
                double before = heapMegabytes();
                long start = System.nanoTime();
                inThreads(count, i -> ids[i] = workflows.start(WAITING, i).id());
                awaitArrivals(count);
                System.out.printf(
                        Locale.ROOT,
                        "%,d live runs: started in %.2f s; heap after GC %,.0f MB, before them %,.0f MB%n",
                        count,
                        Timing.secondsSince(start),
                        heapMegabytes(),
                        before);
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
            awaitArrivals(ids.length);
            System.out.printf(
                    Locale.ROOT, "  all wait again in a new session after %.2f s%n", Timing.secondsSince(start));
            long signalled = System.nanoTime();
            inThreads(ids.length, i -> runs[i].send(GO, 1));
            inThreads(ids.length, i -> {
                if (!runs[i].result().equals(i + 1)) throw new IllegalStateException(ids[i] + " has a wrong result");
            });
            System.out.printf(Locale.ROOT, "  all signalled and ended in %.2f s%n", Timing.secondsSince(signalled));
        }
    }

    private static void manySteps(int steps) throws IOException {
        try (DiskFolder folder = DiskFolder.create();
                Mobula mobula = connect(folder)) {
            double rate = DurableSteps.fanOutRate(Workflows.on(mobula), steps);
            System.out.printf(
                    Locale.ROOT, "one run with %,d steps: %.2f s, %,.0f steps/s%n", steps, steps / rate, rate);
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
            System.out.printf(
                    Locale.ROOT,
                    "a step result of %,d MB: made, stored and read in %.2f s%n",
                    megabytes,
                    Timing.secondsSince(start));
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

    private static void awaitArrivals(int count) throws InterruptedException {
        if (!ARRIVALS.tryAcquire(count, WAIT_LIMIT_MINUTES, TimeUnit.MINUTES))
            throw new IllegalStateException(
                    "Only " + ARRIVALS.availablePermits() + " of " + count + " runs reached their wait");
    }

    private static byte[] randomBytes(int megabytes) {
        byte[] bytes = new byte[megabytes * 1_000_000];
        new SplittableRandom(1).nextBytes(bytes);
        return bytes;
    }

    private static double heapMegabytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6;
    }
}

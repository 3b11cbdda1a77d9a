package io.mobula.warmup;

import com.sun.management.OperatingSystemMXBean;
import io.mobula.code.CodeStore;
import io.mobula.code.JobLoader;
import io.mobula.code.JobLoaders;
import io.mobula.code.Manifest;
import io.mobula.code.ShippedCode;
import io.mobula.core.id.ProcessId;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * Runs tasks and calls in a spare executor, so that the JVM has loaded and compiled their code when a job comes (ADR 70).
 * It works only while the machine has CPUs to spare.
 */
public final class WarmUp implements AutoCloseable {
    /** The budget. With the compilers' work, it takes about five seconds of CPU time. */
    static final int ROUNDS = 60;

    /** The number of rounds that also open a class loader. */
    private static final int LOADERS = 4;

    private static final Duration PAUSE = Duration.ofMillis(250);

    /** The number of CPUs that the warm-up and its compilers use. */
    private static final double CPUS = 1.5;

    private static final Logger LOG = LazyLogger.of(WarmUp.class);

    private final CountDownLatch stopped = new CountDownLatch(1);
    private final BooleanSupplier machineIsBusy;
    private final AtomicInteger rounds;

    WarmUp(BooleanSupplier machineIsBusy, AtomicInteger rounds) {
        this.rounds = rounds;
        this.machineIsBusy = machineIsBusy;
    }

    /**
     * Starts the warm-up on a thread of its own, which opens and closes the parts. A failure ends only that thread.
     *
     * @param rounds counts the rounds of this JVM, so that a warm-up goes on where a job has stopped the last one
     */
    public static WarmUp start(Callable<ExecutorParts> open, AtomicInteger rounds) {
        var warmUp = new WarmUp(WarmUp::othersUseTheCpus, rounds);
        if (rounds.get() >= ROUNDS) return warmUp;
        Threads.daemon("mobula-warm-up").start(() -> {
            try {
                var _ = warmUp.run(open);
            } catch (Exception | LinkageError e) {
                LOG.warn("A process that waits for a job could not warm up; its first tasks take longer", e);
            }
        });
        return warmUp;
    }

    /** Returns the number of rounds that this JVM has run. */
    int run(Callable<ExecutorParts> open) throws Exception {
        // The first judgement of the load only starts its measurement.
        var _ = machineIsBusy.getAsBoolean();
        if (!pause() || !awaitIdleMachine()) return rounds.get();
        try (ExecutorParts parts = open.call()) {
            return practise(parts);
        }
    }

    private int practise(ExecutorParts parts) throws IOException, URISyntaxException, InterruptedException {
        Manifest libraries = ShippedCode.of(parts.jars()).manifest();
        try (JobLoader tasks = JobLoader.ofPaths("warm-up", List.of(ownCode()));
                var cluster = new PracticeCluster(tasks, parts)) {
            var work = new PracticeWork(cluster.mobula());
            do {
                if (rounds.get() < LOADERS) openLoader(parts.code(), libraries);
                work.runRound();
            } while (rounds.incrementAndGet() < ROUNDS && awaitIdleMachine());
        }
        return rounds.get();
    }

    /** Returns false if the warm-up was stopped. */
    private boolean awaitIdleMachine() throws InterruptedException {
        while (machineIsBusy.getAsBoolean()) if (!pause()) return false;
        return stopped.getCount() > 0;
    }

    /** Returns false if the warm-up was stopped. */
    private boolean pause() throws InterruptedException {
        return !stopped.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Does what a job's first task does, whose class path has mostly the jars of this JVM. */
    private static void openLoader(CodeStore code, Manifest libraries) throws IOException {
        try (var loaders = new JobLoaders(code, _ -> false)) {
            loaders.use(ProcessId.driver(1), libraries, (jar, _) -> {
                        throw new NoSuchFileException(jar.name());
                    })
                    .close();
        }
    }

    /** Whether other processes have kept the CPUs busy since the last call. */
    private static boolean othersUseTheCpus() {
        if (!(ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system)) return false;
        int cpus = Runtime.getRuntime().availableProcessors();
        double free = cpus * (1 - system.getCpuLoad() + system.getProcessCpuLoad());
        return free < Math.min(CPUS, 0.75 * cpus);
    }

    /** Lets the warm-up end after its present round. Does not wait for that. */
    @Override
    public void close() {
        stopped.countDown();
    }

    /** The jar or folder of this class. A class from an AOT cache has no code source once its jar has moved, as in a wheel. */
    private static Path ownCode() throws IOException, URISyntaxException {
        URL file = Objects.requireNonNull(WarmUp.class.getResource("WarmUp.class"));
        URL location = file.openConnection() instanceof JarURLConnection jar
                ? jar.getJarFileURL()
                : WarmUp.class.getProtectionDomain().getCodeSource().getLocation();
        return Path.of(location.toURI());
    }
}

package io.mobula.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.ThisProgram;
import io.mobula.code.LibraryLoaders;
import io.mobula.config.MobulaConfig;
import io.mobula.reuse.JvmState;
import io.mobula.reuse.WatchedProperties;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/** Returns this executor's JVM and folder to their state before its first job, where that is possible (ADR 136). */
record ExecutorReset(
        JvmState jvm, LibraryLoaders libraries, SecretMask mask, ExecutorFolder folder, PrintStream toNode) {
    /** The time in which the threads of an ended job may still finish. */
    static final Duration PATIENCE = Duration.ofMillis(300);

    /** A program that follows sooner finds the heap as large as the last one has left it. */
    private static final Duration SHRINK_AFTER = Duration.ofSeconds(3);

    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final Logger LOG = LazyLogger.of(ExecutorReset.class);

    /** Records the present state. Empty on a system where it cannot be checked. */
    static Optional<ExecutorReset> prepare(MobulaConfig config) {
        try {
            var folder = new ExecutorFolder(config.node().dataDir());
            JvmState jvm = JvmState.record();
            WatchedProperties.install();
            return Optional.of(
                    new ExecutorReset(jvm, new LibraryLoaders(), SecretMask.ofProcess(), folder, System.out));
        } catch (IOException unknown) {
            LOG.debug("This process cannot be checked, so it runs only one job: {}", unknown.toString());
            return Optional.empty();
        }
    }

    /** Prepares the libraries for the next job, and returns the action that resets them after it. */
    Runnable beginJob() {
        libraries.offerToNextJob();
        return ThisProgram.begin(ClassLoader.getSystemClassLoader(), Optional.empty());
    }

    /** Call it when the job's {@link NodeDaemon} is closed and unreachable. Tells the node the result, and returns false if the process must end. */
    boolean run(Runnable resetLibraries) {
        Optional<String> unfinished = runBriefly(resetLibraries);
        NodeCredentials.withdrawFromSteps();
        Optional<String> left = unfinished.or(() -> jvm.leftBehind(PATIENCE)).or(this::clearFolder);
        // Not earlier, because a thread of the job could still have printed a secret.
        if (left.isEmpty()) SecretMask.restoreProcess(mask);
        toNode.println(left.map(why -> "This process is not kept for another job: "
                        + SecretMask.ofProcess().apply(why))
                .orElse(ExecutorMain.READY));
        return left.isEmpty();
    }

    /** A Python worker may take seconds to end, and the job's shutdown hooks need the time that the node allows. */
    private static Optional<String> runBriefly(Runnable resetLibraries) {
        return CompletableFuture.runAsync(resetLibraries, Threads.daemon("mobula-reset")::start)
                .handle((_, failure) ->
                        Optional.ofNullable(failure).map(why -> "its libraries cannot be reset: " + why))
                .completeOnTimeout(
                        Optional.of("its libraries are still ending their work"),
                        PATIENCE.toMillis(),
                        TimeUnit.MILLISECONDS)
                .join();
    }

    private Optional<String> clearFolder() {
        try {
            folder.deleteFilesOfJob();
            return Optional.empty();
        } catch (IOException left) {
            return Optional.of("its folder cannot be cleared: " + left);
        }
    }

    /** Gives the free part of the heap back to the system soon, unless the caller cancels that. */
    static Future<?> shrinkHeapLater() {
        return ForkJoinPool.commonPool()
                .schedule(ExecutorReset::shrinkHeap, SHRINK_AFTER.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static synchronized void shrinkHeap() {
        var flags = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String usual = flags.getVMOption(MAX_FREE).getValue();
        flags.setVMOption(MAX_FREE, flags.getVMOption("MinHeapFreeRatio").getValue());
        System.gc();
        flags.setVMOption(MAX_FREE, usual);
    }
}

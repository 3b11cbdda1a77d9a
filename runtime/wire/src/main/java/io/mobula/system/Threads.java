package io.mobula.system;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Makes the threads of the runtime. They inherit nothing from the thread that starts them, because that thread may be
 * running a task: its class loader would keep the classes of an ended job in memory.
 */
public final class Threads {
    private Threads() {}

    public static Thread.Builder.OfPlatform platform(String name) {
        return Thread.ofPlatform().inheritInheritableThreadLocals(false).name(name);
    }

    public static Thread.Builder.OfPlatform daemon(String name) {
        return platform(name).daemon();
    }

    public static Thread.Builder.OfVirtual virtual(String name) {
        return Thread.ofVirtual().inheritInheritableThreadLocals(false).name(name);
    }

    /** An executor with one daemon thread. */
    public static ExecutorService executor(String name) {
        return Executors.newSingleThreadExecutor(daemon(name).factory());
    }

    /** A scheduler with one daemon thread. */
    public static ScheduledExecutorService scheduler(String name) {
        return Executors.newSingleThreadScheduledExecutor(daemon(name).factory());
    }

    /** Waits for the end of a thread. An interrupt ends the wait early, and stays set. */
    public static void awaitEnd(Thread thread, Duration limit) {
        try {
            var _ = thread.join(limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

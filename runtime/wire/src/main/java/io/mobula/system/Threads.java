package io.mobula.system;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;

/**
 * Makes the threads of the runtime. They inherit nothing from the thread that starts them, because that thread may be
 * running a task: its class loader would keep the classes of an ended job in memory.
 */
public final class Threads {
    /** Enough for a program on a small cluster. */
    private static final Semaphore PLATFORM_THREADS_FOR_SOCKETS = new Semaphore(32);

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

    /**
     * Starts a thread that waits for a socket: a platform thread while the process has few of these, else a virtual one.
     * A virtual thread wakes later. Its wait also starts the JDK's poller, which never ends and delays the exit of the JVM by
     * 0.3 s.
     */
    public static Thread startForSocket(String name, Runnable work) {
        if (!PLATFORM_THREADS_FOR_SOCKETS.tryAcquire()) return virtual(name).start(work);
        try {
            return daemon(name).start(() -> {
                try {
                    work.run();
                } finally {
                    PLATFORM_THREADS_FOR_SOCKETS.release();
                }
            });
        } catch (OutOfMemoryError noThread) {
            PLATFORM_THREADS_FOR_SOCKETS.release();
            return virtual(name).start(work);
        }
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

package io.mobula.python.remote;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the garbage collector after Python has dropped something. Objects and actors end when their refs and handles are
 * collected, and a JVM that only serves Python has too little garbage for that to happen by itself.
 */
final class Collector {
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Bounds the share of the time that these collections take. */
    private static final int PAUSE_PER_DURATION = 30;

    private static final AtomicBoolean IS_DUE = new AtomicBoolean();
    private static volatile long pauseNanos = MIN_PAUSE_NANOS;

    private Collector() {}

    static void soon() {
        if (!IS_DUE.get() && IS_DUE.compareAndSet(false, true))
            CompletableFuture.delayedExecutor(pauseNanos, TimeUnit.NANOSECONDS).execute(Collector::collect);
    }

    private static void collect() {
        IS_DUE.set(false);
        long beginNanos = System.nanoTime();
        System.gc();
        pauseNanos = Math.max(MIN_PAUSE_NANOS, PAUSE_PER_DURATION * (System.nanoTime() - beginNanos));
    }
}

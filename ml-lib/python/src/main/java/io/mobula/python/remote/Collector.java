package io.mobula.python.remote;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs the garbage collector after Python has dropped something. Objects and actors end when their refs and handles are
 * collected, and a JVM that only serves Python has too little garbage for that to happen by itself.
 */
final class Collector {
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Bounds the share of the time that these collections take. */
    private static final int PAUSE_PER_DURATION = 30;

    /** A collection pays for this many reserved bytes in each nanosecond that it takes. */
    private static final int BYTES_PER_NANO = 48;

    /** Touching this many times the live heap in new pages takes longer than a collection. */
    private static final int MIN_BYTES_PER_HEAP_BYTE = 4;

    /** Dropped places may take this part of all bytes that were ever reserved. */
    private static final int DROPPED_SHARE_DIVISOR = 8;

    /** The garbage for one value takes about a millisecond at most, however large the heap is. */
    private static final long MAX_GARBAGE_BYTES = 8 << 20;

    private static final AtomicLong EVER_RESERVED_BYTES = new AtomicLong();
    private static final AtomicLong RESERVED_BYTES = new AtomicLong();
    private static final long MAX_REPEAT_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final AtomicBoolean IS_DUE = new AtomicBoolean();
    private static volatile long pauseNanos = MIN_PAUSE_NANOS;
    private static volatile long lastDropNanos;
    private static volatile long heapBytes = usedHeapBytes();

    private Collector() {}

    static void soon() {
        lastDropNanos = System.nanoTime();
        if (!IS_DUE.get() && IS_DUE.compareAndSet(false, true))
            after(pauseNanos, () -> {
                IS_DUE.set(false);
                collect();
            });
    }

    /**
     * A loop of large values should reuse the places that it has dropped, because new pages are much slower. A page is new
     * only once, so a short loop collects often, and a long one ever more rarely. A collection of the young objects
     * counts too, and is tried first.
     */
    static void beforeReserving(long sizeBytes) {
        if (IS_DUE.get() && YoungGarbage.add(Math.min(sizeBytes / 2, MAX_GARBAGE_BYTES))) RESERVED_BYTES.set(0);
        long durationNanos = pauseNanos / PAUSE_PER_DURATION;
        long shareBytes = EVER_RESERVED_BYTES.addAndGet(sizeBytes) / DROPPED_SHARE_DIVISOR;
        long limitBytes =
                Math.min(Math.max(shareBytes, MIN_BYTES_PER_HEAP_BYTE * heapBytes), durationNanos * BYTES_PER_NANO);
        if (RESERVED_BYTES.addAndGet(sizeBytes) > limitBytes && IS_DUE.get()) collect();
    }

    private static long usedHeapBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** Collects again after growing pauses, because a result that is on its way holds its refs a little longer. */
    private static void collect() {
        long dropNanos = lastDropNanos;
        long beginNanos = System.nanoTime();
        RESERVED_BYTES.set(0);
        System.gc();
        heapBytes = usedHeapBytes();
        pauseNanos = Math.max(MIN_PAUSE_NANOS, PAUSE_PER_DURATION * (System.nanoTime() - beginNanos));
        if (beginNanos - dropNanos < MAX_REPEAT_NANOS)
            after(pauseNanos + 2 * (beginNanos - dropNanos), () -> {
                if (lastDropNanos == dropNanos) collect();
            });
    }

    private static void after(long nanos, Runnable work) {
        CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS).execute(work);
    }
}

package io.mobula.cluster;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps a hundred small tasks in progress, and counts their results and failures. */
final class Load implements AutoCloseable {
    private static final int UNDER_WAY = 100;
    /** The tasks mostly sleep, which leaves the CPU to restarting nodes. */
    private static final long TASK_MILLIS = 20;

    private static final Duration LIMIT = LocalCluster.LIMIT;

    private final AtomicLong done = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicLong longestWaitNanos = new AtomicLong();
    private volatile String firstFailure = "";
    private volatile boolean stopped;
    private final Thread thread;

    private Load(Mobula mobula) {
        thread = Thread.ofPlatform().name("load").start(() -> run(mobula));
    }

    static Load on(Mobula mobula) {
        return new Load(mobula);
    }

    private void run(Mobula mobula) {
        var open = new ArrayDeque<ObjectRef<Long>>();
        long next = 0;
        while (!stopped || !open.isEmpty()) {
            while (!stopped && open.size() < UNDER_WAY) {
                long number = next++;
                open.add(mobula.submit(() -> {
                    Thread.sleep(TASK_MILLIS);
                    return number;
                }));
            }
            ObjectRef<Long> oldest = open.remove();
            try {
                long before = System.nanoTime();
                oldest.get(LIMIT);
                longestWaitNanos.accumulateAndGet(System.nanoTime() - before, Math::max);
                done.incrementAndGet();
            } catch (RuntimeException broken) {
                if (failed.incrementAndGet() == 1) firstFailure = broken.toString();
            }
        }
    }

    long done() {
        return done.get();
    }

    long failed() {
        return failed.get();
    }

    /** The longest time for which the next result was awaited. */
    Duration longestWait() {
        return Duration.ofNanos(longestWaitNanos.get());
    }

    String firstFailure() {
        return firstFailure;
    }

    /** Stops submitting, and waits for the open tasks. */
    void finish() {
        stopped = true;
        try {
            thread.join();
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        finish();
    }
}

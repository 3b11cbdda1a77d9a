package io.mobula.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Repeats the work of a {@link Soak} in the background, and counts the successes of each kind and the failures. */
final class RepeatedWork implements AutoCloseable {
    private final ScheduledExecutorService threads;
    private final Map<String, Integer> done = new ConcurrentSkipListMap<>();
    private final AtomicInteger failures = new AtomicInteger();

    RepeatedWork(int threads) {
        this.threads = Executors.newScheduledThreadPool(threads);
    }

    void repeat(String kind, Duration pause, Soak.Work work) {
        var _ = threads.scheduleWithFixedDelay(() -> attempt(kind, work), 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Runs the work once, in this thread. */
    void attempt(String kind, Soak.Work work) {
        try {
            work.run();
            count(kind);
        } catch (IOException | RuntimeException failure) {
            fail("One of the " + kind + " failed: " + failure);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    void count(String kind) {
        done.merge(kind, 1, Integer::sum);
    }

    void fail(String message) {
        failures.incrementAndGet();
        System.err.println(message);
    }

    /** Stops the repetitions, and waits for the running work. */
    void finish() {
        threads.close();
    }

    /** Whether nothing has failed, and work of this kind was done. */
    boolean hasSucceededWith(String kind) {
        return failures.get() == 0 && done.containsKey(kind);
    }

    String summary() {
        return "Done: %s. Failed: %d.".formatted(done, failures.get());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}

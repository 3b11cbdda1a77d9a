package io.mobula.run.exec;

import io.mobula.run.host.Threads;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Timers at wall-clock times. The clock is read several times a second, so timers follow it when it jumps.
 *
 * <p>Thread safety: any thread.
 */
public final class Timers {
    /** The owner calls {@link #fireDue} at this interval. */
    public static final long TICK_MILLIS = 250;

    private record Key(long atMillis, long number) {}

    private final InstantSource clock;
    private final RunHooks hooks;
    private final AtomicLong numbers = new AtomicLong();
    private final NavigableMap<Key, CompletableFuture<Boolean>> timers =
            new ConcurrentSkipListMap<>(Comparator.comparingLong(Key::atMillis).thenComparingLong(Key::number));

    public Timers(InstantSource clock, RunHooks hooks) {
        this.hooks = hooks;
        this.clock = clock;
    }

    public long now() {
        return clock.millis();
    }

    /** Completes at this time. Completing the future earlier removes the timer. */
    CompletableFuture<Boolean> at(long atMillis) {
        long leftMillis = atMillis - now();
        if (leftMillis <= 0) return CompletableFuture.completedFuture(true);
        var key = new Key(atMillis, numbers.incrementAndGet());
        var timer = new CompletableFuture<Boolean>();
        timers.put(key, timer);
        var _ = timer.whenComplete((_, _) -> timers.remove(key));
        if (leftMillis < 20 * TICK_MILLIS) // a tick would make a short timer noticeably late
        CompletableFuture.delayedExecutor(leftMillis, TimeUnit.MILLISECONDS, Threads::start)
                    .execute(this::fireDue);
        return timer;
    }

    /** The time of the earliest timer. */
    public Optional<Instant> next() {
        return Optional.ofNullable(timers.firstEntry())
                .map(first -> Instant.ofEpochMilli(first.getKey().atMillis()));
    }

    public void fireDue() {
        hooks.tracked(this::completeDue).run();
    }

    private void completeDue() {
        timers.headMap(new Key(now(), Long.MAX_VALUE)).values().forEach(timer -> timer.complete(true));
    }
}

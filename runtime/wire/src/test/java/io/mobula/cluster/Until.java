package io.mobula.cluster;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/** Polls a condition until it holds or a time limit has passed. */
public final class Until {
    private static final long LOOK_EVERY_NANOS = 20_000_000;

    /** The pause after a check is this many times as long as the check, to leave the CPU to other processes. */
    private static final int PAUSE_FACTOR = 6;

    private Until() {}

    public static void holds(String claim, Duration atMost, Callable<Boolean> condition) throws Exception {
        value(claim, atMost, condition, Boolean::booleanValue);
    }

    /** Returns the first value that matches. After the time limit, fails with the last value. */
    public static <T> T value(String claim, Duration atMost, Callable<T> look, Predicate<? super T> wanted)
            throws Exception {
        long end = System.nanoTime() + atMost.toNanos();
        for (; ; ) {
            long began = System.nanoTime();
            T seen = look.call();
            if (wanted.test(seen)) return seen;
            long looked = System.nanoTime();
            if (looked > end)
                throw new AssertionError("not within " + atMost.toSeconds() + " s: " + claim + "; last seen: " + seen);
            Thread.sleep(Duration.ofNanos(Math.max(LOOK_EVERY_NANOS, PAUSE_FACTOR * (looked - began))));
        }
    }
}

package io.mobula.core.keys;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A key that is awake, has calls, or has lost its object by a recent failure. */
final class KeySlot<T, O> {
    /** The time in which a call loses about two thirds of its weight in the rate. */
    private static final double RATE_SECONDS = 60;

    private static final double NANOS_PER_SECOND = 1e9;

    final String key;

    /** Null while the key sleeps, and while a turn has the object. */
    @Nullable
    O object;

    @Nullable
    T running;

    /** Whether the object is being closed. Calls wait for that. */
    boolean isClosing;

    /** Whether the last call was undone. The slot then stays without an object, so that a failing key shows its rate. */
    boolean hasFailed;

    long usedNanos;

    /** Null while empty, because a million keys may be awake. */
    private @Nullable ArrayDeque<T> waiting;

    private float rateAtLastUse;

    KeySlot(String key, long nowNanos) {
        this.key = key;
        this.usedNanos = nowNanos;
    }

    boolean isIdle() {
        return running == null && !isClosing;
    }

    boolean isAwake() {
        return object != null || !isIdle();
    }

    ArrayDeque<T> queue() {
        if (waiting == null) waiting = new ArrayDeque<>(2);
        return waiting;
    }

    Collection<T> waiting() {
        return waiting == null ? List.of() : waiting;
    }

    @Nullable
    T takeNext() {
        T next = waiting == null ? null : waiting.poll();
        if (next == null) waiting = null;
        return next;
    }

    void countCall(long nowNanos) {
        rateAtLastUse = (float) (callsPerSecond(nowNanos) + 1 / RATE_SECONDS);
        usedNanos = nowNanos;
    }

    double callsPerSecond(long nowNanos) {
        return rateAtLastUse * Math.exp((usedNanos - nowNanos) / NANOS_PER_SECOND / RATE_SECONDS);
    }
}

package io.mobula.executor;

import java.util.function.LongConsumer;

/**
 * The start of a body, and the times in which it did not compute.
 *
 * <p>Thread safety: only the body's thread writes. The fields are not volatile, because other threads need only an
 * estimate.
 */
public final class BodyTimes {
    /** Zero until the body starts. */
    long startNanos;

    private long waitNanos;
    private long moveNanos;
    private long waitsSinceNanos;

    /** Waits can nest: the start of a Python worker may wait for a value. */
    private int openWaits;

    private boolean isCounted;

    /** The body waits until each call of this method has had its {@link #endWait}. */
    public void beginWait() {
        if (openWaits == 0) waitsSinceNanos = System.nanoTime();
        openWaits++;
    }

    public void endWait() {
        if (openWaits > 0 && --openWaits == 0) waitNanos += System.nanoTime() - waitsSinceNanos;
    }

    /** Adds a wait that has already ended. */
    public void addWait(long nanos) {
        addCopy(nanos, 0);
    }

    /** Adds the reading or writing of a large value, and the wait for its bytes. */
    public void addCopy(long waitedNanos, long copyNanos) {
        if (openWaits > 0) return;
        waitNanos += waitedNanos;
        moveNanos += copyNanos;
    }

    /** See {@link io.mobula.api.spi.MobulaProvider#countPassedCall}. The user's time includes its own waits. */
    public LongConsumer passCallOn() {
        if (openWaits > 0) return _ -> {};
        long waitedBefore = waitNanos;
        return ownNanos -> moveNanos = Math.max(0, System.nanoTime() - startNanos - waitedBefore - ownNanos);
    }

    public long waitNanos(long nowNanos) {
        return openWaits > 0 ? waitNanos + Math.max(0, nowNanos - waitsSinceNanos) : waitNanos;
    }

    public long moveNanos() {
        return moveNanos;
    }

    /** Marks an ended body as counted. The core lists it as running for a moment longer. */
    public void setCounted() {
        isCounted = true;
    }

    public boolean isCounted() {
        return isCounted;
    }
}

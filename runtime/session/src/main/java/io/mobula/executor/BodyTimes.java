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
    private boolean isWaiting;
    private boolean isCounted;

    /** Does nothing if the body waits already. */
    public void beginWait() {
        if (isWaiting) return;
        waitsSinceNanos = System.nanoTime();
        isWaiting = true;
    }

    public void endWait() {
        if (!isWaiting) return;
        isWaiting = false;
        waitNanos += System.nanoTime() - waitsSinceNanos;
    }

    /** Adds the reading or writing of a large value, and the wait for its bytes. */
    public void addCopy(long waitedNanos, long copyNanos) {
        if (isWaiting) return;
        waitNanos += waitedNanos;
        moveNanos += copyNanos;
    }

    /** See {@link io.mobula.api.spi.MobulaProvider#countPassedCall}. The user's time includes its own waits. */
    public LongConsumer passCallOn() {
        long waitedBefore = waitNanos;
        return ownNanos -> moveNanos = Math.max(0, System.nanoTime() - startNanos - waitedBefore - ownNanos);
    }

    public long waitNanos(long nowNanos) {
        return isWaiting ? waitNanos + Math.max(0, nowNanos - waitsSinceNanos) : waitNanos;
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

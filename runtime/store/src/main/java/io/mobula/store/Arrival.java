package io.mobula.store;

import io.mobula.code.Blob;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A large object or blob that this process is fetching. Peers may read the bytes that have arrived, and wait for the next ones
 * (BULK-8).
 *
 * <p>Thread safety: any thread. Callbacks run without the lock.
 */
final class Arrival {

    private record Waiter(long endBytes, Runnable answer) {}

    private final Blob place;
    private final Duration maxStall;

    // Guarded by this.
    private final List<Waiter> waiters = new ArrayList<>();
    private long arrivedBytes;
    private boolean hasEnded;
    private Future<?> stallTimer = CompletableFuture.completedFuture(null);

    /**
     * @param place where the bytes arrive
     * @param maxStall peers stop waiting if no byte has arrived for this long
     */
    Arrival(Blob place, Duration maxStall) {
        this.place = place;
        this.maxStall = maxStall;
    }

    /** The length of the beginning that has no gap. */
    synchronized long arrivedBytes() {
        return arrivedBytes;
    }

    void advanceTo(long bytes) {
        List<Waiter> ready;
        synchronized (this) {
            if (bytes <= arrivedBytes) return;
            arrivedBytes = bytes;
            ready = removeWaitersUpTo(bytes);
        }
        ready.forEach(waiter -> waiter.answer.run());
    }

    /** Runs the answer when the bytes before this offset have arrived, or when it is no use waiting for them. */
    void await(long endBytes, Runnable answer) {
        synchronized (this) {
            if (!hasEnded && arrivedBytes < endBytes && endBytes <= place.sizeBytes()) {
                waiters.add(new Waiter(endBytes, answer));
                if (waiters.size() == 1) restartTimer();
                return;
            }
        }
        answer.run();
    }

    /** Fills the buffer if these bytes have arrived. They are copied, because a failed fetch gives its memory back at once. */
    synchronized boolean read(long offset, ByteBuffer into) {
        if (hasEnded || offset > arrivedBytes - into.remaining()) return false;
        try {
            place.read(offset, into);
            return true;
        } catch (IOException readerReturnsToSource) {
            return false;
        }
    }

    /** Call it before the place is given up. */
    void end() {
        synchronized (this) {
            hasEnded = true;
        }
        releaseAll();
    }

    private void releaseAll() {
        removeWaitersUpTo(Long.MAX_VALUE).forEach(waiter -> waiter.answer.run());
    }

    private synchronized List<Waiter> removeWaitersUpTo(long bytes) {
        List<Waiter> ready =
                waiters.stream().filter(waiter -> waiter.endBytes <= bytes).toList();
        waiters.removeIf(waiter -> waiter.endBytes <= bytes);
        restartTimer();
        return ready;
    }

    private synchronized void restartTimer() {
        stallTimer.cancel(false);
        if (!waiters.isEmpty())
            stallTimer = ForkJoinPool.commonPool().schedule(this::releaseAll, maxStall.toNanos(), TimeUnit.NANOSECONDS);
    }
}

package io.mobula.access;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * A recent copy of data in the journal, such as tokens. It saves a read for each request, and stays usable for a while
 * when the journal has no leader. At most one read runs at a time. Thread safety: any thread.
 */
public final class RecentCopy<T> {
    /** The time until a change by another process takes effect here. */
    public static final Duration FRESH = Duration.ofSeconds(2);

    /** The age up to which a copy is used while the journal does not answer. */
    public static final Duration USABLE = Duration.ofMinutes(5);

    private static final Logger LOG = LazyLogger.of(RecentCopy.class);

    /** @param readAt a time before the read began */
    private record Copy<T>(Instant readAt, T value) {}

    private record Read(long startNanos, CompletableFuture<Void> done) {}

    private final Supplier<T> source;
    private final InstantSource clock;
    private final Duration maxWait;

    private volatile Optional<Copy<T>> copy = Optional.empty();

    /** Guarded by this. */
    private Read read = new Read(0, CompletableFuture.completedFuture(null));

    /**
     * @param maxWait the longest wait for a read. It counts from the start of the read, so that a usable copy is not held
     *     back for each caller. Without such a copy, each caller waits this long
     */
    public RecentCopy(Supplier<T> source, InstantSource clock, Duration maxWait) {
        this.source = source;
        this.clock = clock;
        this.maxWait = maxWait;
    }

    /** A fresh copy, or a usable one if the journal does not answer. */
    public Optional<T> get() throws InterruptedException {
        if (youngerThan(FRESH).isEmpty()) await(startRead());
        return youngerThan(USABLE);
    }

    /** Like {@link #get}, but sees all changes that were made before this call. */
    public Optional<T> reload() throws InterruptedException {
        await(runningRead()); // it may have begun before the change
        await(startRead());
        return youngerThan(USABLE);
    }

    /** The last copy, of any age. */
    public Optional<T> last() {
        return copy.map(Copy::value);
    }

    /** Renews an old copy in the background. */
    void refresh() {
        if (youngerThan(FRESH).isEmpty()) {
            var _ = startRead();
        }
    }

    private Optional<T> youngerThan(Duration age) {
        return copy.filter(known ->
                        Duration.between(known.readAt, clock.instant()).abs().compareTo(age) < 0)
                .map(Copy::value);
    }

    private synchronized Read runningRead() {
        return read;
    }

    private synchronized Read startRead() {
        if (read.done.isDone()) {
            Instant now = clock.instant();
            read = new Read(
                    System.nanoTime(),
                    CompletableFuture.runAsync(
                            () -> copy = Optional.of(new Copy<>(now, source.get())),
                            Threads.virtual("mobula-recent-copy")::start));
        }
        return read;
    }

    private void await(Read awaited) throws InterruptedException {
        try {
            // A program takes a quick refusal as final, and repeats its attempt after a slow one.
            long spentNanos = youngerThan(USABLE).isPresent() ? System.nanoTime() - awaited.startNanos : 0;
            awaited.done.get(maxWait.toNanos() - spentNanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException failed) {
            LOG.debug("Could not read the journal", failed);
        }
    }
}

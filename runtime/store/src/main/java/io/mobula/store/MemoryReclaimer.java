package io.mobula.store;

import io.mobula.core.store.CollectionPacer;
import io.mobula.store.spill.SpillFiles;
import io.mobula.store.spill.SpillRecord;
import io.mobula.store.spill.SpillRefusedException;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Frees memory of the object store when it is short. First it asks for a garbage collection, because unreachable refs may hold objects; then it writes objects to disk, one file at a time. It also
 * fails requests that have waited too long. Runs on one thread, which starts when it is first needed.
 */
final class MemoryReclaimer {
    private static final Logger LOG = LazyLogger.of(MemoryReclaimer.class);

    /** Wait for the effect of a collection. Another thread frees the objects of unreachable refs after it. */
    private static final long EFFECT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Interval of the checks for that effect. */
    private static final long EFFECT_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Interval of the rounds while somebody waits for room. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Interval of the rounds while nobody waits. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Pause after the disk has refused a write. */
    private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long CLOSE_MILLIS = 10_000;

    private final ObjectStore store;
    private final StoreSettings settings;
    private final CollectionPacer collections = new CollectionPacer();

    /** The last collection, while its effect is not known yet. */
    private Optional<PendingCollection> collection = Optional.empty();

    private volatile Optional<String> refusal = Optional.empty();
    private long refusedNanos;
    private volatile boolean woken;
    private volatile boolean closed;
    private @Nullable Thread thread;

    private record PendingCollection(long freedBefore, long tookNanos, long endedNanos) {}

    MemoryReclaimer(ObjectStore store, StoreSettings settings) {
        this.store = store;
        this.settings = settings;
    }

    /** Starts a round now. */
    void wake() {
        if (woken) return;
        woken = true;
        LockSupport.unpark(started());
    }

    private synchronized Thread started() {
        if (thread == null && !closed)
            thread = Threads.daemon("mobula-memory-reclaimer").start(this::run);
        return thread == null ? Thread.currentThread() : thread;
    }

    /** The reason why nothing can be written to disk; empty if the last write succeeded. */
    Optional<String> refusal() {
        return settings.spill().isEmpty() ? Optional.of("this process does not spill to disk") : refusal;
    }

    private void run() {
        while (!closed) {
            woken = false;
            long wait = TICK_NANOS;
            try {
                wait = round();
            } catch (RuntimeException | Error unexpected) {
                LOG.error("Could not free memory in the object store. Trying again", unexpected);
            }
            if (!woken && !closed) LockSupport.parkNanos(this, wait);
        }
    }

    /** Frees memory until nothing more can be done now. Returns the time to wait before the next round. */
    private long round() {
        while (!closed) {
            settings.spill().ifPresent(SpillFiles::deleteReleased);
            store.expire(System.nanoTime());
            store.serve();
            long wanted = store.wantedBytes();
            if (wanted == 0) return IDLE_NANOS;
            if (collect() || spill(wanted)) continue;
            if (collection.isPresent()) return EFFECT_CHECK_NANOS;
            return store.isWaitedFor() ? TICK_NANOS : refusal.isPresent() ? REFUSED_NANOS : IDLE_NANOS;
        }
        return 0;
    }

    /** Asks for a collection if one is due, and checks the effect of the last one. Returns true if there may be more room now. */
    private boolean collect() {
        if (collection.isEmpty()) {
            if (!collections.isDue(System.nanoTime())) return store.allowGrowth();
            long before = store.freedBytes();
            long began = System.nanoTime();
            settings.collection().run();
            long ended = System.nanoTime();
            collection = Optional.of(new PendingCollection(before, ended - began, ended));
        }
        PendingCollection last = collection.get();
        long freed = store.freedBytes() - last.freedBefore();
        long now = System.nanoTime();
        if (freed == 0 && now - last.endedNanos() < EFFECT_NANOS) return false;
        collection = Optional.empty();
        collections.collected(freed, last.tookNanos(), last.endedNanos());
        return store.allowGrowth() || freed > 0;
    }

    /** Writes the next file of objects to disk. Returns false if there is nothing to write or the disk refuses. */
    private boolean spill(long wanted) {
        if (settings.spill().isEmpty() || isRefused()) return false;
        List<StoredObject> next = store.nextFile(wanted);
        if (next.isEmpty()) return false;
        try {
            List<SpillRecord> files = settings.spill()
                    .get()
                    .write(next.stream()
                            .map(object -> object.memory().orElseThrow())
                            .toList());
            refusal = Optional.empty();
            store.spilled(next, files);
            return true;
        } catch (SpillRefusedException e) {
            refusal = Optional.of(Objects.requireNonNull(e.getMessage()));
            refusedNanos = System.nanoTime();
            store.notSpilled(next);
            return false;
        } catch (RuntimeException | Error unexpected) {
            store.notSpilled(next);
            throw unexpected;
        }
    }

    private boolean isRefused() {
        return refusal.isPresent() && System.nanoTime() - refusedNanos < REFUSED_NANOS;
    }

    /** Ends the thread, after the current file is written. */
    void close() {
        Thread last;
        synchronized (this) {
            closed = true;
            last = thread;
        }
        if (last != null) {
            LockSupport.unpark(last);
            try {
                last.join(CLOSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        settings.spill().ifPresent(SpillFiles::close);
    }
}

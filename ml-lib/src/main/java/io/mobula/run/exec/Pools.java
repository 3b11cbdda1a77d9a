package io.mobula.run.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.core.AttemptId;
import io.mobula.run.host.Threads;
import io.mobula.run.log.PoolShares;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how many steps hold a slot of a pool at the same time, or how often they start. A new decider counts its holders from the
 * histories of the runs, so no slot can leak. The deciders of several programs take turns (STEP-8); a decider that is
 * alone keeps the turn, and writes nothing for its steps.
 *
 * <p>Thread safety: any thread. Each pool in use has a thread that reads and writes its shares.
 */
public final class Pools {
    private static final long RETRY_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(Pools.class);

    /**
     * The limits of one pool.
     *
     * @param interval the least time between two starts
     */
    public record Limit(String name, int slots, Duration interval) {}

    private record Waiter(Limit limit, CompletableFuture<Boolean> admitted) {}

    private static final class Pool {
        final Set<AttemptId> holders = new HashSet<>();
        final LinkedHashMap<AttemptId, Waiter> waiters = new LinkedHashMap<>();

        /** Whether the interval after the latest start is still running. */
        boolean inRateInterval;

        boolean hasTurn;
        boolean othersWait;
        int slotsOfOthers;
        boolean startedInTurn;
        boolean startedSinceRead;

        /** The version at which the turn was given up. The write may still take effect while that version is read. */
        long passedVersion = Journal.ABSENT;

        /** Wakes the pool's thread. */
        CompletableFuture<Boolean> changed = new CompletableFuture<>();

        boolean isUnused() {
            return !inRateInterval && holders.isEmpty() && waiters.isEmpty();
        }
    }

    private final PoolStore store;
    private final Timers timers;
    private final RunHooks hooks;
    private final Executor threads;
    private final Map<String, Pool> pools = new HashMap<>();
    private boolean recovered;
    private volatile boolean closed;

    public Pools(PoolStore store, Timers timers, RunHooks hooks) {
        this.store = store;
        this.timers = timers;
        this.hooks = hooks;
        this.threads = work -> Threads.start(hooks.tracked(work));
    }

    /**
     * Counts a slot that an earlier decider of this program has given out. Returns false after {@link #recover}: a run
     * that comes later was taken over from an ended program, and has lost its slots with it.
     */
    synchronized boolean inherit(String name, AttemptId holder) {
        return !recovered
                && pools.computeIfAbsent(name, _ -> new Pool()).holders.add(holder);
    }

    /** Corrects the stored shares. Call it when all runs have been read, and before one is executed. */
    public void recover() {
        List<String> names = store.poolsToCorrect();
        synchronized (this) {
            recovered = true;
            names.forEach(name -> pools.computeIfAbsent(name, _ -> new Pool()));
            pools.forEach((name, pool) -> threads.execute(() -> syncShares(name, pool)));
        }
    }

    /** Leaves the shares to the next decider. */
    public synchronized void close() {
        closed = true;
        pools.values().forEach(pool -> pool.changed.complete(true));
    }

    /** Completes when the step has its slot. The steps of one program are admitted in the order in which they asked. */
    synchronized CompletableFuture<Boolean> acquire(Limit limit, AttemptId step) {
        if (hooks.isDryRun()) return CompletableFuture.completedFuture(true);
        var waiter = new Waiter(limit, new CompletableFuture<>());
        Pool pool = pools.computeIfAbsent(limit.name(), name -> {
            var fresh = new Pool();
            threads.execute(() -> syncShares(name, fresh));
            return fresh;
        });
        pool.waiters.put(step, waiter);
        update(pool);
        return waiter.admitted();
    }

    /** Gives up the slot, or the wait for it. */
    synchronized void release(String name, AttemptId step) {
        Pool pool = pools.get(name);
        if (pool == null) return;
        pool.holders.remove(step);
        pool.waiters.remove(step);
        update(pool);
    }

    private synchronized void endRateInterval(Pool pool) {
        pool.inRateInterval = false;
        update(pool);
    }

    private void update(Pool pool) {
        admit(pool);
        if (!pool.hasTurn || pool.othersWait) pool.changed.complete(true);
    }

    private void admit(Pool pool) {
        while (pool.hasTurn
                && !(pool.othersWait && pool.startedInTurn)
                && !pool.inRateInterval
                && !pool.waiters.isEmpty()) {
            Waiter first = pool.waiters.firstEntry().getValue();
            if (pool.holders.size() + pool.slotsOfOthers >= first.limit().slots()) break;
            pool.holders.add(pool.waiters.pollFirstEntry().getKey());
            pool.startedInTurn = true;
            pool.startedSinceRead = true;
            first.admitted().complete(true);
            if (first.limit().interval().isPositive()) {
                pool.inRateInterval = true;
                long untilMillis = timers.now()
                        + first.limit().interval().plusNanos(999_999).toMillis();
                var _ = timers.at(untilMillis).thenRunAsync(() -> endRateInterval(pool), threads);
            }
        }
    }

    /** Keeps the stored shares and the pool in step, until the pool is unused or the decider has ended. */
    private void syncShares(String name, Pool pool) {
        while (!closed) {
            try {
                PoolStore.Stored stored = store.read(name);
                var changed = new CompletableFuture<Boolean>();
                PoolShares next = decide(pool, stored, changed);
                if (!next.equals(stored.written()) || next.hasTurn(store.program()) != pool.hasTurn) {
                    if (!store.write(stored, next) && !store.hasCurrentToken()) return;
                } else if (!next.programs().contains(store.program()) && removeIfUnused(name, pool)) {
                    return;
                } else {
                    CompletableFuture<?> news = next.queue().contains(store.program())
                            ? CompletableFuture.anyOf(changed, store.changed(stored))
                            : changed;
                    var _ = hooks.waiting(
                            news::isDone,
                            () -> closed || news.thenApply(_ -> true).join());
                }
            } catch (RuntimeException unavailable) {
                LOG.debug("Could not read or write pool {}", name, unavailable);
                Threads.pause(RETRY_MILLIS);
            }
        }
    }

    /** Takes, uses or passes on this program's turn to give out slots (STEP-8). Returns the shares that the journal should have. */
    private synchronized PoolShares decide(Pool pool, PoolStore.Stored stored, CompletableFuture<Boolean> changed) {
        String program = store.program();
        PoolShares shares = stored.living();
        pool.changed = changed;
        if (!shares.equals(stored.written())) return shares;
        if (shares.hasTurn(program) && stored.version() != pool.passedVersion) {
            pool.hasTurn = true;
            pool.othersWait = shares.queue().size() > 1;
            pool.slotsOfOthers = shares.slotsOfOthers(program);
            admit(pool);
            boolean needsTurn = pool.othersWait
                    ? !pool.waiters.isEmpty() && !pool.startedInTurn
                    : !pool.waiters.isEmpty() || pool.startedSinceRead;
            pool.startedSinceRead = false;
            if (needsTurn || pool.inRateInterval) return shares;
        }
        if (shares.hasTurn(program)) pool.passedVersion = stored.version();
        pool.hasTurn = false;
        pool.startedInTurn = false;
        if (shares.hasTurn(program) || pool.waiters.isEmpty()) shares = shares.dequeued(program);
        shares = shares.withSlots(program, pool.holders.size());
        return pool.waiters.isEmpty() ? shares : shares.enqueued(program);
    }

    private synchronized boolean removeIfUnused(String name, Pool pool) {
        return pool.isUnused() && pools.remove(name, pool);
    }
}

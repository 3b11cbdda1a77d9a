package io.mobula.run.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.PoolHolders;
import io.mobula.run.core.PoolQueue;
import io.mobula.run.host.Threads;
import io.mobula.run.log.PoolShares;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits how many steps hold a slot of a pool at the same time, or how often they start. If the steps give
 * the pool different sizes, the smallest among the holders and the next step applies. A new decider counts its holders from the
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
     * @param slotsPerKey how many of the slots the steps of one key may hold
     */
    public record Limit(String name, PoolShares.Size size, OptionalInt slotsPerKey) {}

    /** A step's wait for a slot of the pool with this name and size. */
    record Claim(String pool, PoolShares.Size size, PoolQueue.Place place) {}

    private record Waiter(PoolShares.Size size, CompletableFuture<Boolean> admitted) {}

    private static final class Pool {
        final PoolHolders holders = new PoolHolders();
        final PoolQueue<Waiter> waiters = new PoolQueue<>();

        /** The size that the latest step has named. */
        Optional<PoolShares.Size> size = Optional.empty();

        /** Whether the interval after the latest start is still running. */
        boolean inRateInterval;

        /** The highest priority with which another program waits. Set when this one has the turn. */
        OptionalInt priorityOfOthers = OptionalInt.empty();

        boolean hasTurn;
        int slotsOfOthers;
        int limitOfOthers = PoolHolders.NO_LIMIT;
        boolean startedInTurn;
        boolean startedSinceRead;

        /** The version at which the turn was given up. The write may still take effect while that version is read. */
        long passedVersion = Journal.ABSENT;

        /** Wakes the pool's thread. */
        CompletableFuture<Boolean> changed = new CompletableFuture<>();

        boolean othersWait() {
            return priorityOfOthers.isPresent();
        }

        /** Whether a step waits here that comes before those of the other programs. Equal priorities take turns. */
        boolean hasNextStep() {
            if (waiters.isEmpty()) return false;
            int own = waiters.first().place().priority();
            int others = priorityOfOthers.orElse(Integer.MIN_VALUE);
            return own > others || (own == others && !startedInTurn);
        }

        boolean isUnused() {
            return !inRateInterval && holders.size() == 0 && waiters.isEmpty();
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
        if (recovered) return false;
        PoolHolders holders = pools.computeIfAbsent(name, _ -> new Pool()).holders;
        if (holders.contains(holder)) return false;
        holders.put(holder, PoolHolders.NO_LIMIT);
        return true;
    }

    /** Gives an inherited slot the limit of its step, which only the code of the run knows. */
    synchronized void setLimit(String name, AttemptId holder, int slots) {
        Pool pool = pools.get(name);
        if (pool == null || !pool.holders.contains(holder)) return;
        pool.holders.put(holder, slots);
        update(pool);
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

    /** Completes when the step has its slot. {@link PoolQueue} orders the steps of one program. */
    synchronized CompletableFuture<Boolean> acquire(Claim claim, AttemptId step) {
        if (hooks.isDryRun()) return CompletableFuture.completedFuture(true);
        var waiter = new Waiter(claim.size(), new CompletableFuture<>());
        Pool pool = pools.computeIfAbsent(claim.pool(), name -> {
            var fresh = new Pool();
            threads.execute(() -> syncShares(name, fresh));
            return fresh;
        });
        pool.size = Optional.of(claim.size());
        pool.waiters.add(step, claim.place(), waiter);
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
        if (!pool.hasTurn || pool.othersWait()) pool.changed.complete(true);
    }

    private void admit(Pool pool) {
        while (pool.hasTurn && !pool.inRateInterval && pool.hasNextStep()) {
            PoolQueue.Entry<Waiter> next = pool.waiters.first();
            Waiter first = next.waiter();
            int limitOfHolders = Math.min(pool.holders.lowestLimit(), pool.limitOfOthers);
            if (pool.holders.size() + pool.slotsOfOthers
                    >= Math.min(first.size().slots(), limitOfHolders)) break;
            pool.waiters.startFirst();
            pool.holders.put(next.step(), first.size().slots());
            pool.startedInTurn = true;
            pool.startedSinceRead = true;
            first.admitted().complete(true);
            if (first.size().interval().isPositive()) {
                pool.inRateInterval = true;
                long untilMillis = timers.now()
                        + first.size().interval().plusNanos(999_999).toMillis();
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
        boolean isFirst = shares.hasTurn(program);
        if (isFirst && stored.version() != pool.passedVersion) {
            pool.hasTurn = true;
            pool.priorityOfOthers = shares.priorityOfOthers(program);
            pool.slotsOfOthers = shares.slotsOfOthers(program);
            pool.limitOfOthers = shares.limitOfOthers(program).orElse(PoolHolders.NO_LIMIT);
            admit(pool);
            boolean needsTurn = pool.hasNextStep() || (!pool.othersWait() && pool.startedSinceRead);
            pool.startedSinceRead = false;
            if (needsTurn || pool.inRateInterval) return withOwnSize(shares, pool);
        }
        if (isFirst) pool.passedVersion = stored.version();
        pool.hasTurn = false;
        pool.startedInTurn = false;
        shares = shares.withSlots(program, pool.holders.size());
        shares = shares.withLimit(program, pool.holders.lowestLimit());
        if (isFirst || pool.waiters.isEmpty()) shares = shares.dequeued(program);
        if (!pool.waiters.isEmpty())
            shares = shares.enqueued(program, pool.waiters.first().place().priority());
        if (isFirst) shares = shares.byPriority();
        return isFirst || shares.hasTurn(program) ? withOwnSize(shares, pool) : shares;
    }

    private static PoolShares withOwnSize(PoolShares shares, Pool pool) {
        return pool.size.map(shares::withSize).orElse(shares);
    }

    private synchronized boolean removeIfUnused(String name, Pool pool) {
        return pool.isUnused() && pools.remove(name, pool);
    }
}

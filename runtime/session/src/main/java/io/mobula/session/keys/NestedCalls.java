package io.mobula.session.keys;

import io.mobula.api.spi.ShardRequest;
import io.mobula.core.keys.Levels;
import io.mobula.process.Cell;
import io.mobula.session.BlockingWaits;
import io.mobula.session.CellRef;
import io.mobula.system.Threads;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** The open calls from the keys of a shard to other keys. Thread safety: any thread. */
final class NestedCalls {
    /** With this many open calls from a shard to one key, further sends to that key are slowed. */
    private static final int FULL_QUEUE = 1_024;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private record Level(int number, int calls) {}

    private final Map<String, Level> levels = new ConcurrentHashMap<>();
    private final Map<CalledKey, Integer> queueLengths = new ConcurrentHashMap<>();
    private final TurnScheduler turns;

    private final Map<Cell, OutboxCall> sent = Collections.synchronizedMap(new LinkedHashMap<>());

    /** Shared while a call is submitted, which may block. */
    private final ReadWriteLock sending = new ReentrantReadWriteLock();

    private volatile boolean closed;

    NestedCalls(TurnScheduler turns) {
        this.turns = turns;
    }

    /**
     * Sends a call one level deeper than the running one, so that it never waits behind calls that wait for it. While a key
     * has open calls their level stays, because only calls of one level keep their order (KEY-6).
     */
    <R extends @Nullable Object> CellRef<R> send(OutboxCall entry, KeyCall<R> call, int runningLevel) {
        String key = entry.fields().getFromKey();
        var first = new Level(Levels.below(runningLevel), 1);
        int level = levels.merge(key, first, (open, _) -> new Level(open.number, open.calls + 1)).number;
        CalledKey receiver = CalledKey.of(call);
        queueLengths.merge(receiver, 1, Integer::sum);
        turns.nestedCallOpened(level);
        CellRef<R> ref;
        sending.readLock().lock();
        try {
            if (closed) throw new IllegalStateException("This copy of the key has ended, and its call is repeated");
            ref = call.with(entry.once(level, call.request())).submit(level);
            entry.sent(ref);
            sent.put(ref.cell, entry);
        } catch (RuntimeException | Error notSent) {
            ended(key, receiver, level);
            throw notSent;
        } finally {
            sending.readLock().unlock();
        }
        Cell cell = ref.cell;
        cell.onEnd(_ -> {
            sent.remove(cell);
            ended(key, receiver, level);
        });
        return ref;
    }

    /**
     * Waits while the receiver's queue is full, but at most a second for each full queue that it holds. The limit prevents
     * deadlocks. A turn that may come from its key's own open calls does not wait, because the queue may be waiting for it.
     */
    void awaitRoom(CalledKey receiver, KeyTurn sender) {
        int length = queueLengths.getOrDefault(receiver, 0);
        Level open = levels.get(sender.key());
        if (length < FULL_QUEUE || sender.level() >= (open == null ? Levels.MAX : open.number)) return;
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(length) / FULL_QUEUE;
        Runnable resume = BlockingWaits.lendCpus();
        while (queueLengths.getOrDefault(receiver, 0) >= FULL_QUEUE
                && System.nanoTime() - endNanos < 0
                && !Thread.currentThread().isInterrupted()) {
            sender.progressed();
            LockSupport.parkNanos(POLL_NANOS);
        }
        resume.run();
    }

    private void ended(String key, CalledKey receiver, int level) {
        queueLengths.computeIfPresent(receiver, (_, length) -> length == 1 ? null : length - 1);
        levels.computeIfPresent(key, (_, open) -> open.calls == 1 ? null : new Level(level, open.calls - 1));
        turns.nestedCallEnded(level);
    }

    Optional<ShardRequest.Wait> find(Cell call) {
        return Optional.ofNullable(sent.get(call))
                .map(OutboxCall::fields)
                .map(to -> new ShardRequest.Wait(
                        to.getNamespace(), to.getName(), to.getKey(), call.owner.toString(), call.number));
    }

    /** Cancels all calls, because the next life sends them again. One that stayed might arrive after its receipt is gone. */
    void close() {
        closed = true;
        Threads.virtual("mobula-shard-end").start(() -> {
            sending.writeLock().lock();
            try {
                OutboxCall.cancel(List.copyOf(sent.values()));
            } finally {
                sending.writeLock().unlock();
            }
        });
    }
}

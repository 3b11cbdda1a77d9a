package io.mobula.session.keys;

import io.mobula.api.spi.ShardRequest;
import io.mobula.process.Cell;
import io.mobula.session.CellRef;
import io.mobula.system.Threads;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** The open calls from the keys of a shard to other keys. Thread safety: any thread. */
final class NestedCalls {
    private record Level(int number, int calls) {}

    private final Map<String, Level> levels = new ConcurrentHashMap<>();
    private final KeyQueues queues;

    private final Map<Cell, OutboxCall> sent = Collections.synchronizedMap(new LinkedHashMap<>());

    /** Shared while a call is submitted, which may block. */
    private final ReadWriteLock sending = new ReentrantReadWriteLock();

    private volatile boolean closed;

    NestedCalls(KeyQueues queues) {
        this.queues = queues;
    }

    /**
     * Sends a call one level deeper than the running one, so that it never waits behind calls that wait for it. While a key
     * has open calls their level stays, because only calls of one level keep their order (KEY-6).
     */
    <R extends @Nullable Object> CellRef<R> send(OutboxCall entry, KeyCall<R> call, int runningLevel) {
        String key = entry.fields().getFromKey();
        var first = new Level(ShardActors.levelBelow(runningLevel), 1);
        int level = levels.merge(key, first, (open, _) -> new Level(open.number, open.calls + 1)).number;
        queues.nestedCallOpened(level);
        CellRef<R> ref;
        sending.readLock().lock();
        try {
            if (closed) throw new IllegalStateException("This copy of the key has ended, and its call is repeated");
            ref = call.with(new ShardRequest.Once(entry.fields().getId(), level, call.request(), entry.isSavedSend()))
                    .submit(level);
            entry.sent(ref);
            sent.put(ref.cell, entry);
        } catch (RuntimeException | Error notSent) {
            ended(key, level);
            throw notSent;
        } finally {
            sending.readLock().unlock();
        }
        Cell cell = ref.cell;
        cell.onEnd(_ -> {
            sent.remove(cell);
            ended(key, level);
        });
        return ref;
    }

    private void ended(String key, int level) {
        levels.computeIfPresent(key, (_, open) -> open.calls == 1 ? null : new Level(level, open.calls - 1));
        queues.nestedCallEnded(level);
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

package io.mobula.session.keys;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ShardRequest;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.session.ActorRoute;
import io.mobula.session.state.EntryNames;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sends a request to each key of a shard whose timer is due. The request removes the timer together with its other changes,
 * so a timer that is sent twice fires once (KEY-5). A shard without timers has no thread for them.
 *
 * <p>Thread safety: any thread.
 */
final class ShardTimers {
    private static final Logger LOG = LazyLogger.of(ShardTimers.class);
    private static final int MAX_OPEN = 256;

    /** A timer that has failed pauses for as long as it is overdue, within these bounds. So its pauses double. */
    private static final long MIN_RETRY_MILLIS = 1_000;

    private static final long MAX_RETRY_MILLIS = 600_000;

    /** The clock may be set forward, or the machine may sleep. */
    private static final long MAX_PAUSE_MILLIS = 1_000;

    private final KeyShard shard;
    private final EntryStore store;
    private final Set<ShardRequest.Fire> sent = new HashSet<>();

    /** The timers that have failed, and are sent again after a pause. They hold up no other timer. */
    private final Set<ShardRequest.Fire> failed = new HashSet<>();

    /** All timers before this name were sent. */
    private byte[] from = KeyEntries.DUE_TIMERS;

    private boolean running;
    private boolean closed;

    ShardTimers(KeyShard shard, EntryStore store) {
        this.shard = shard;
        this.store = store;
    }

    synchronized void start() {
        notifyAll();
        if (running || closed) return;
        running = true;
        Threads.virtual("mobula-key-timers").start(this::sendAll);
    }

    /** Call it when the store has the timer. */
    synchronized void added(ShardRequest.Fire timer) {
        byte[] name = KeyEntries.due(timer);
        if (Entry.ORDER.compare(name, from) < 0) from = name;
        start();
    }

    private void sendAll() {
        try {
            for (Optional<ShardRequest.Fire> due = awaitDue(); due.isPresent(); due = awaitDue()) send(due.get());
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Empty if no timer is left. */
    private synchronized Optional<ShardRequest.Fire> awaitDue() throws InterruptedException {
        while (!closed) {
            Optional<Entry> first =
                    store.withPrefix(KeyEntries.DUE_TIMERS, from).findFirst();
            if (first.isEmpty()) break;
            from = first.get().name();
            ShardRequest.Fire timer = KeyEntries.timerOf(from);
            long left = timer.dueMillis() - System.currentTimeMillis();
            if (left > 0 || sent.size() >= MAX_OPEN) {
                wait(left > 0 ? Math.min(left, MAX_PAUSE_MILLIS) : MAX_PAUSE_MILLIS);
                continue;
            }
            from = EntryNames.after(from);
            if (!failed.contains(timer) && sent.add(timer)) return Optional.of(timer);
        }
        running = false;
        return Optional.empty();
    }

    private void send(ShardRequest.Fire timer) {
        try {
            ActorRoute route = KeyClient.of(shard.session(), shard.group()).route(timer.key());
            var _ = Questions.send(shard.session(), route, ShardActors.TASK_LEVEL, timer)
                    .toCompletableFuture()
                    .whenComplete((_, failure) -> ended(timer, failure));
        } catch (RuntimeException failure) {
            ended(timer, failure);
        }
    }

    private synchronized void ended(ShardRequest.Fire timer, @Nullable Throwable failure) {
        sent.remove(timer);
        failed.remove(timer);
        notifyAll();
        if (failure == null || closed) return;
        failed.add(timer);
        long pauseMillis =
                Math.clamp(System.currentTimeMillis() - timer.dueMillis(), MIN_RETRY_MILLIS, MAX_RETRY_MILLIS);
        LOG.warn(
                "Timer '{}' of {} failed. It fires again in {} s",
                PrintableText.of(timer.timer()),
                shard.describe(timer.key()),
                pauseMillis / 1_000,
                failure);
        var _ = shard.session()
                .runtime()
                .process()
                .timers()
                .after(TimeUnit.MILLISECONDS.toNanos(pauseMillis), () -> sendAgain(timer));
    }

    synchronized boolean hasFailed(ShardRequest.Fire timer) {
        return failed.contains(timer);
    }

    private synchronized void sendAgain(ShardRequest.Fire timer) {
        if (!closed) Threads.virtual("mobula-key-timers").start(() -> send(timer));
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }
}

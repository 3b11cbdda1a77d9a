package io.mobula.session.keys;

import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.keys.Levels;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.session.ActorRoute;
import io.mobula.session.state.EntryNames;
import io.mobula.system.Threads;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request to each key of a shard whose timer is due. The request removes the timer together with its other changes,
 * so a timer that is sent twice fires once (KEY-5). A shard without timers has no thread for them.
 *
 * <p>Thread safety: any thread.
 */
final class ShardTimers {
    private static final int MAX_OPEN = 256;

    /** The clock may be set forward, or the machine may sleep. */
    private static final long MAX_PAUSE_MILLIS = 1_000;

    private final KeyShard shard;
    private final EntryStore store;
    private final Retries retries;
    private final Set<ShardRequest.Fire> sent = new HashSet<>();

    /** All timers before this name were sent. */
    private byte[] from = KeyEntries.DUE_TIMERS;

    private boolean running;
    private boolean closed;

    ShardTimers(KeyShard shard, EntryStore store, Retries retries) {
        this.retries = retries;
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
            if (retries.find(idOf(timer)).isEmpty() && sent.add(timer)) return Optional.of(timer);
        }
        running = false;
        return Optional.empty();
    }

    void send(ShardRequest.Fire timer) {
        try {
            ActorRoute route = KeyClient.of(shard.session(), shard.group()).route(timer.key());
            var _ = Questions.send(shard.session(), route, Levels.TASK, timer)
                    .toCompletableFuture()
                    .whenCompleteAsync((_, failure) -> ended(timer, failure), Outbox.THREADS);
        } catch (RuntimeException failure) {
            ended(timer, failure);
        }
    }

    private void ended(ShardRequest.Fire timer, @Nullable Throwable failure) {
        if (failure == null) retries.ended(idOf(timer));
        else if (!shard.hasEnded()) {
            String name = "Timer '" + PrintableText.of(timer.timer()) + "' of " + shard.describe(timer.key());
            Throwable cause =
                    failure instanceof CompletionException ? Objects.requireNonNull(failure.getCause()) : failure;
            var _ = retries.failed(Failures.ofTimer(idOf(timer), timer), name, cause);
        }
        synchronized (this) {
            sent.remove(timer);
            notifyAll();
        }
    }

    String idOf(ShardRequest.Fire timer) {
        return CallIds.of(
                shard.group().definitionStream() + " " + HexFormat.of().formatHex(KeyEntries.due(timer)));
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }
}

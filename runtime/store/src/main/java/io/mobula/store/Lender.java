package io.mobula.store;

import io.mobula.core.id.ProcessId;
import io.mobula.store.memory.ArenaAddress;
import io.mobula.store.memory.ArenaReaders;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Pins objects for peers that read them in this process's arena (BULK-6). A loan ends when its reader gives it back or no
 * longer maps the arena. Neither a lost connection nor a death in the control log ends it (BULK-7).
 *
 * <p>Thread safety: any thread.
 */
final class Lender {
    /** Loans may take the capacity divided by this number, so that the store can always spill the rest. */
    private static final int MAX_SHARE_DIVISOR = 2;

    /** The pause between two checks of a reader without a connection. The children of a dead reader end within the first. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final class Reader {
        final ArenaReaders processes;
        final Map<Long, Pin> loans = new HashMap<>();
        boolean isWatched;

        Reader(ArenaReaders processes) {
            this.processes = processes;
        }
    }

    private final ObjectStore store;

    // Guarded by this.
    private final Map<ProcessId, Reader> readers = new HashMap<>();
    private long lentBytes;

    Lender(ObjectStore store) {
        this.store = store;
    }

    synchronized BulkFrame.Answer lend(ProcessId peer, BulkFrame.Borrow ask) {
        Optional<ArenaAddress> arena = store.arenaAddress();
        if (arena.isEmpty()) return new BulkFrame.Failed(ask.id(), "this process has no arena now");
        if (!ask.arena().equals(arena.map(ArenaAddress::name))) return new BulkFrame.MapFirst(ask.id(), arena.get());
        Reader reader = readers.computeIfAbsent(
                peer,
                _ -> ArenaReaders.find(arena.get(), ask.pid())
                        .map(found -> new Reader(peer.isNode() ? found : found.withAncestors()))
                        .orElse(null));
        if (reader == null) return new BulkFrame.Done(ask.id());
        Pin pin = reader.loans.computeIfAbsent(
                ask.loan(), _ -> store.pin(ask.key()).filter(this::beginLoan).orElse(null));
        return pin == null
                ? new BulkFrame.Failed(ask.id(), "object " + ask.key() + " cannot be lent now")
                : new BulkFrame.Lent(ask.id(), pin.arenaOffset().orElseThrow(), pin.sizeBytes());
    }

    /** Closes the pin if the object cannot be lent. An object counts once, however many read it. */
    private boolean beginLoan(Pin pin) {
        long addedBytes = pin.object().loans.get() == 0 ? pin.sizeBytes() : 0;
        if (pin.arenaOffset().isEmpty() || lentBytes + addedBytes > store.capacityBytes() / MAX_SHARE_DIVISOR) {
            pin.close();
            return false;
        }
        lentBytes += addedBytes;
        pin.object().loans.incrementAndGet();
        return true;
    }

    synchronized void end(ProcessId peer, Collection<Long> loans) {
        Reader reader = readers.get(peer);
        if (reader == null) return;
        for (long loan : loans) {
            Pin pin = reader.loans.remove(loan);
            if (pin == null) continue;
            if (pin.object().loans.decrementAndGet() == 0) lentBytes -= pin.sizeBytes();
            pin.close();
        }
    }

    /** Called after the last request of a connection. */
    synchronized void disconnected(BulkPeer peer) {
        Reader reader = readers.get(peer.peer());
        if (reader == null || reader.isWatched) return;
        reader.isWatched = true;
        Threads.virtual("bulk-loans-" + peer.peer()).start(() -> watch(peer, reader));
    }

    private void watch(BulkPeer peer, Reader reader) {
        for (List<Long> loans = toWatch(peer, reader); !loans.isEmpty(); loans = toWatch(peer, reader)) {
            LockSupport.parkNanos(this, CHECK_INTERVAL.toNanos());
            // A reader maps the arena before it borrows, so the check is valid for the loans that began before it.
            if (store.isClosed() || !reader.processes.mayStillMap()) end(peer.peer(), loans);
        }
    }

    /** The reader's loans. Empty if it has none or is connected again; the watch has then ended. */
    private synchronized List<Long> toWatch(BulkPeer peer, Reader reader) {
        if (reader.loans.isEmpty()) readers.remove(peer.peer());
        boolean isBack = peer.isConnected() && !peer.whenClosed().isDone();
        reader.isWatched = !isBack && !reader.loans.isEmpty();
        return reader.isWatched ? List.copyOf(reader.loans.keySet()) : List.of();
    }
}

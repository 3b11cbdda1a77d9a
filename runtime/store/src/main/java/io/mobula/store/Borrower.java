package io.mobula.store;

import io.mobula.api.spi.SharedMemory;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import java.lang.foreign.MemorySegment;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads large objects in the arenas of other processes on this machine, without a copy (BULK-6).
 *
 * <p>Thread safety: any thread; nothing blocks.
 */
final class Borrower {
    /** A smaller object is copied, because a copy can be read again without a message. */
    static final long MIN_BYTES = 1 << 20;

    private final ObjectStore store;
    private final Function<ProcessId, BulkPeer> peers;
    private final Predicate<ProcessId> mayLend;
    private final Map<ProcessId, PeerLoans> lenders = new ConcurrentHashMap<>();

    /** @param mayLend chooses the processes that are asked for loans */
    Borrower(ObjectStore store, Function<ProcessId, BulkPeer> peers, Predicate<ProcessId> mayLend) {
        this.store = store;
        this.peers = peers;
        this.mayLend = mayLend;
    }

    /** Pins the object at its holder. Completes with nothing if the object must be copied. */
    CompletableFuture<Optional<Pin>> borrow(CopyKey key, ProcessId from, long sizeBytes) {
        if (sizeBytes < MIN_BYTES || !mayLend.test(from)) return CompletableFuture.completedFuture(Optional.empty());
        return loansOf(from).borrow(key, sizeBytes);
    }

    private PeerLoans loansOf(ProcessId lender) {
        PeerLoans known = lenders.get(lender);
        if (known != null) return known;
        BulkPeer peer = peers.apply(lender);
        var fresh = new PeerLoans(store, peer, ended -> lenders.remove(lender, ended));
        known = lenders.putIfAbsent(lender, fresh);
        if (known != null) return known;
        var _ = peer.whenClosed().thenRun(fresh::peerClosed);
        return fresh;
    }

    Optional<SharedMemory.Place> placeOf(MemorySegment bytes) {
        return lenders.values().stream()
                .flatMap(loans -> loans.placeOf(bytes).stream())
                .findAny();
    }
}

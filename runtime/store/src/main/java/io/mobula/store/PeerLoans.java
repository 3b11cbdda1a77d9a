package io.mobula.store;

import io.mobula.api.spi.SharedMemory;
import io.mobula.core.id.CopyKey;
import io.mobula.store.memory.BorrowedArena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The places that this process borrows from one peer. All readers of an object share one loan, which ends with their last
 * pin. The peer's arena stays mapped until the peer is closed and the last loan has ended (BULK-7).
 *
 * <p>Thread safety: any thread. Messages are sent, and futures completed, without the lock.
 */
final class PeerLoans {
    /** Most unanswered requests for loans. Well below {@link BulkConnection#MAX_UNANSWERED}. */
    private static final int WINDOW = 32;

    private static final long PID = ProcessHandle.current().pid();
    private static final AtomicLong NUMBERS = new AtomicLong();

    private static final class Loan {
        final long number = NUMBERS.incrementAndGet();
        final StoredObject object;
        final List<CompletableFuture<Optional<Pin>>> waiting = new ArrayList<>(1);

        /** Null until the peer has lent the bytes. */
        @Nullable
        MemorySegment bytes;

        Loan(StoredObject object) {
            this.object = object;
        }
    }

    private final ObjectStore store;
    private final BulkPeer peer;
    private final LoanReturns returns;
    private final Consumer<PeerLoans> whenUnused;

    // Guarded by this.
    private final Map<CopyKey, Loan> newest = new HashMap<>();
    private final ArrayDeque<Loan> queued = new ArrayDeque<>();
    private Optional<BorrowedArena> arena = Optional.empty();
    private int asked;

    /** The loans that are queued, asked for or pinned. */
    private int open;

    private boolean neverLends;
    private boolean closed;

    /** @param whenUnused called when the peer is closed and the last loan has ended */
    PeerLoans(ObjectStore store, BulkPeer peer, Consumer<PeerLoans> whenUnused) {
        this.store = store;
        this.peer = peer;
        this.returns = new LoanReturns(peer);
        this.whenUnused = whenUnused;
    }

    CompletableFuture<Optional<Pin>> borrow(CopyKey key, long sizeBytes) {
        var pin = new CompletableFuture<Optional<Pin>>();
        synchronized (this) {
            Loan loan = newest.get(key);
            if (loan != null && loan.bytes != null) {
                Optional<Pin> shared = store.repinIfPinned(loan.object, loan.bytes);
                if (shared.isPresent()) return CompletableFuture.completedFuture(shared);
                loan = null; // it is just ending
            }
            if (loan == null) {
                if (neverLends || closed) return CompletableFuture.completedFuture(Optional.empty());
                var wanted = new NewObject(key, CopyKind.COPY, sizeBytes, "loan from " + peer.peer());
                loan = new Loan(new StoredObject(wanted, System.nanoTime()));
                newest.put(key, loan);
                queued.add(loan);
                open++;
            }
            loan.waiting.add(pin);
        }
        askNext();
        return pin;
    }

    private void askNext() {
        Loan next;
        synchronized (this) {
            if (asked == WINDOW || queued.isEmpty()) return;
            asked++;
            next = queued.remove();
        }
        ask(next);
    }

    private void ask(Loan loan) {
        Optional<String> mapped = mapped().map(BorrowedArena::name);
        var answer = peer.send(id -> new BulkFrame.Borrow(id, loan.object.key, loan.number, PID, mapped));
        // A closed peer answers at once, and a recursion through the queue could become too deep.
        var _ = answer.isDone()
                ? answer.whenCompleteAsync((how, failure) -> answered(loan, mapped.isPresent(), how, failure))
                : answer.whenComplete((how, failure) -> answered(loan, mapped.isPresent(), how, failure));
    }

    private void answered(Loan loan, boolean wasMapped, BulkFrame.@Nullable Answer how, @Nullable Throwable failure) {
        if (how instanceof BulkFrame.MapFirst first && !wasMapped && map(first)) {
            ask(loan);
            return;
        }
        Optional<MemorySegment> bytes = how instanceof BulkFrame.Lent lent && lent.sizeBytes() == loan.object.sizeBytes
                ? mapped().flatMap(whole -> whole.slice(lent.offset(), lent.sizeBytes()))
                : Optional.empty();
        boolean isGone =
                failure instanceof TransferException gone && gone.reason() == TransferException.Reason.PEER_GONE;
        Optional<Pin> first;
        List<CompletableFuture<Optional<Pin>>> waiting;
        synchronized (this) {
            asked--;
            neverLends |= how != null && bytes.isEmpty();
            loan.bytes = bytes.orElse(null);
            loan.object.afterLastPin = Optional.of(() -> end(loan, true));
            first = bytes.map(_ -> store.repin(loan.object, bytes));
            if (first.isEmpty()) newest.remove(loan.object.key, loan);
            waiting = List.copyOf(loan.waiting);
            loan.waiting.clear();
        }
        for (CompletableFuture<Optional<Pin>> one : waiting) {
            if (isGone) one.completeExceptionally(failure);
            else one.complete(first.map(Pin::another));
        }
        // If the peer is out of reach, only its answer may have been lost.
        first.ifPresentOrElse(Pin::close, () -> end(loan, isGone || how instanceof BulkFrame.Lent));
        askNext();
    }

    private synchronized boolean map(BulkFrame.MapFirst first) {
        if (arena.isEmpty() && !neverLends) arena = BorrowedArena.open(first.arena());
        return arena.isPresent();
    }

    private synchronized Optional<BorrowedArena> mapped() {
        return arena;
    }

    Optional<SharedMemory.Place> placeOf(MemorySegment bytes) {
        return mapped().flatMap(whole -> whole.placeOf(bytes));
    }

    private void end(Loan loan, boolean mayBeLent) {
        synchronized (this) {
            newest.remove(loan.object.key, loan);
            open--;
        }
        if (mayBeLent) returns.add(loan.number);
        unmapIfUnused();
    }

    void peerClosed() {
        synchronized (this) {
            closed = true;
        }
        unmapIfUnused();
    }

    private void unmapIfUnused() {
        Optional<BorrowedArena> unused;
        synchronized (this) {
            if (!closed || open > 0) return;
            unused = arena;
            arena = Optional.empty();
        }
        whenUnused.accept(this);
        unused.ifPresent(BorrowedArena::close);
    }
}

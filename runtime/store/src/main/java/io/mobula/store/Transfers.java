package io.mobula.store;

import io.mobula.api.spi.SharedMemory;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.system.Threads;
import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Fetches objects of other processes into this process's store. Each object is transferred once, even if several callers ask for it. A limited number of transfers run at a time, small objects first.
 *
 * <p>Thread safety: any thread; nothing blocks. Futures complete on the reader thread of a connection, on the caller's thread, or on the thread that freed memory.
 *
 * <p>Failure: a {@link TransferException}, or the store's exception if it has no room. All callers that wait for the object get the same one. A later call starts a new transfer.
 */
public final class Transfers {
    private final ObjectStore store;
    private final Function<ProcessId, BulkPeer> peers;
    private final TransferLimits limits;
    private final Borrower borrower;
    private final Loans loans;

    /** The ways to use an object that another process has lent from its arena (BULK-6). */
    public enum Loans {
        /** The borrower reads the object in place, and has no copy. */
        READ_IN_PLACE,
        /** The borrower copies the object, and gives the loan back at once. The copy can replace a lost value. */
        COPIED
    }

    // Guarded by this.
    private final Map<CopyKey, Transfer> known = new HashMap<>();
    private final TransferQueue queue = new TransferQueue();
    private int running;
    private long runningBytes;
    private boolean starting;

    /** Transfers that always copy. */
    public Transfers(ObjectStore store, Function<ProcessId, BulkPeer> peers, TransferLimits limits) {
        this(store, peers, limits, _ -> false, Loans.COPIED);
    }

    /** @param mayLend chooses the processes that are asked for loans */
    public Transfers(
            ObjectStore store,
            Function<ProcessId, BulkPeer> peers,
            TransferLimits limits,
            Predicate<ProcessId> mayLend,
            Loans loans) {
        this.loans = loans;
        this.borrower = new Borrower(store, peers, mayLend);
        this.store = store;
        this.peers = peers;
        this.limits = limits;
    }

    /** Like {@link #fetch}, but reads the object at its holder if {@link Loans} allows that. This store then has no copy. */
    public CompletableFuture<Pin> read(CopyKey key, ProcessId from, long sizeBytes) {
        if (loans == Loans.COPIED) return fetch(key, from, sizeBytes);
        Optional<Pin> here = store.pin(key);
        if (here.isPresent()) return CompletableFuture.completedFuture(here.get());
        var pin = new CompletableFuture<Pin>();
        var _ = borrower.borrow(key, from, sizeBytes)
                .thenCompose(lent ->
                        lent.map(CompletableFuture::completedFuture).orElseGet(() -> fetch(key, from, sizeBytes)))
                .whenComplete((own, failure) -> {
                    if (failure != null) pin.completeExceptionally(unwrapped(failure));
                    else if (!pin.complete(own)) own.close(); // cancelled by its caller
                });
        return pin;
    }

    /** The place of pinned bytes, in this store's arena or in a borrowed one. */
    public Optional<SharedMemory.Place> placeOf(MemorySegment bytes) {
        return store.placeOf(bytes).or(() -> borrower.placeOf(bytes));
    }

    /** Fetches an object, unless it is already here, and pins it. The caller must close the pin. */
    public CompletableFuture<Pin> fetch(CopyKey key, ProcessId from, long sizeBytes) {
        var pin = new CompletableFuture<Pin>();
        synchronized (this) {
            // This must happen under the lock: a transfer seals its object before it is removed from the known ones.
            Optional<Pin> here = store.pin(key);
            if (here.isPresent()) return CompletableFuture.completedFuture(here.get());
            Transfer transfer = known.get(key);
            if (transfer == null) {
                if (queue.size() >= limits.queued()) return CompletableFuture.failedFuture(busy(key));
                transfer = new Transfer(key, from, sizeBytes);
                known.put(key, transfer);
                queue.add(transfer);
            }
            transfer.waiting.add(pin);
        }
        startNext();
        return pin;
    }

    private TransferException busy(CopyKey key) {
        return new TransferException(
                TransferException.Reason.BUSY,
                "Object " + key + " was not fetched: " + limits.queued() + " fetches are already waiting");
    }

    /** Starts waiting transfers, on one thread at a time. This is a loop because a transfer that fails at once starts the next one, and a recursion could become too deep. */
    private void startNext() {
        synchronized (this) {
            if (starting) return;
            starting = true;
        }
        for (Optional<Transfer> next = next(); next.isPresent(); next = next()) start(next.get());
    }

    /** The next transfer to start. If there is none, the end of a running transfer calls {@link #startNext} again. */
    private synchronized Optional<Transfer> next() {
        Optional<Transfer> next = running < limits.transfers() ? queue.takeIfFits(this::fits) : Optional.empty();
        if (next.isPresent()) {
            running++;
            runningBytes += next.get().sizeBytes;
        } else {
            starting = false;
        }
        return next;
    }

    private boolean fits(long sizeBytes) {
        return running == 0 || runningBytes + sizeBytes <= limits.inFlight().count();
    }

    /** Starts a transfer. All steps are stages of one future, so that an error in any of them reaches the waiting callers. */
    private void start(Transfer transfer) {
        var copy = new NewObject(transfer.key, CopyKind.COPY, transfer.sizeBytes, "copy from " + transfer.from);
        CompletableFuture<Pin> fetched;
        try {
            fetched = store.reserveLater(copy).thenCompose(room -> fetchInto(transfer, room));
        } catch (RuntimeException refused) {
            fetched = CompletableFuture.failedFuture(refused);
        }
        var _ = fetched.whenComplete((pin, failure) -> {
            if (failure == null) arrived(transfer, pin);
            else failed(transfer, unwrapped(failure));
        });
    }

    private static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    private CompletableFuture<Pin> fetchInto(Transfer transfer, Reservation room) {
        if (loans == Loans.READ_IN_PLACE) return receiveInto(transfer, room);
        return CompletableFuture.completedFuture(transfer)
                .thenCompose(wanted -> borrower.borrow(wanted.key, wanted.from, wanted.sizeBytes))
                .whenComplete((_, failure) -> {
                    if (failure != null) room.close();
                })
                .thenCompose(lent -> lent.isPresent() ? copyInto(room, lent.get()) : receiveInto(transfer, room));
    }

    /** Copies on another thread, because this one may be the reader of a connection. */
    private static CompletableFuture<Pin> copyInto(Reservation room, Pin lent) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (room;
                            lent) {
                        room.copy(lent.bytes(), room.memory());
                        return room.seal();
                    }
                },
                Threads.virtual("bulk-copy")::start);
    }

    private CompletableFuture<Pin> receiveInto(Transfer transfer, Reservation room) {
        SharedRead read;
        try {
            read = new SharedRead(peers, store.arrivals(), transfer, room.memory(), ReaderTurns.Timeouts.DEFAULT);
        } catch (RuntimeException | Error noPeer) {
            room.close();
            throw noPeer;
        }
        return CompletableFuture.completedFuture(read)
                .thenCompose(SharedRead::begin)
                .handle((_, failure) -> {
                    if (failure == null) {
                        Pin whole = room.seal();
                        read.end(true);
                        return whole;
                    }
                    read.end(false);
                    room.close();
                    throw failure instanceof CompletionException known ? known : new CompletionException(failure);
                });
    }

    private void arrived(Transfer transfer, Pin first) {
        try (first) {
            for (CompletableFuture<Pin> one : forget(transfer)) {
                Pin own = first.another();
                if (!one.complete(own)) own.close(); // cancelled by its caller
            }
        }
        startNext();
    }

    private void failed(Transfer transfer, Throwable failure) {
        for (CompletableFuture<Pin> one : forget(transfer)) one.completeExceptionally(failure);
        startNext();
    }

    private synchronized List<CompletableFuture<Pin>> forget(Transfer transfer) {
        known.remove(transfer.key);
        running--;
        runningBytes -= transfer.sizeBytes;
        return List.copyOf(transfer.waiting);
    }
}

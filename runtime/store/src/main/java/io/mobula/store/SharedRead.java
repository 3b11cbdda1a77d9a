package io.mobula.store;

import io.mobula.code.Blob;
import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import java.lang.foreign.MemorySegment;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Reads one object from another process into memory. A large one needs {@link ReaderTurns}, and this process passes its
 * bytes on while they arrive (BULK-8).
 *
 * <p>The steps run one after the other, each when the previous one has completed.
 */
final class SharedRead {
    private final CopyKey key;
    private final MemorySegment target;
    private final Map<CopyKey, Arrival> arrivals;
    private final Arrival arrival;
    private final ReaderTurns turns;

    SharedRead(
            Function<ProcessId, BulkPeer> peers,
            Map<CopyKey, Arrival> arrivals,
            Transfer transfer,
            MemorySegment target,
            ReaderTurns.Timeouts timeouts) {
        this.key = transfer.key;
        this.target = target;
        this.arrivals = arrivals;
        this.arrival = new Arrival(new Blob.InSegment(target), timeouts.stall());
        this.turns = new ReaderTurns(
                peers, peers.apply(transfer.from), new Subject.ObjectBytes(key), target.byteSize(), timeouts);
    }

    /** Starts the read. The future completes when all bytes have arrived, or when the read has failed and nothing writes to the target any more. The caller must then call {@link #end}. */
    CompletableFuture<Void> begin() {
        if (isSmall()) return turns.peer().fetch(key, target);
        arrivals.put(key, arrival);
        return turns.begin().thenCompose(_ -> readRest());
    }

    private boolean isSmall() {
        return target.byteSize() <= ReaderTurns.SMALL_BYTES;
    }

    private CompletableFuture<Void> readRest() {
        long offset = arrival.arrivedBytes();
        var subject = new Subject.ObjectBytes(key);
        CompletableFuture<Void> read = turns.peer()
                .read(new ChunkedRead(subject, offset, target.asSlice(offset), turns.pace(), arrival::advanceTo));
        return turns.isAtCopy()
                ? read.exceptionallyCompose(_ -> turns.returnToSource().thenCompose(_ -> readRest()))
                : read;
    }

    /**
     * Ends the turns of this read. Call it after the object is sealed, or before its memory is given back.
     *
     * @param whole true if this process has the whole object now, so that others can read it here
     */
    void end(boolean whole) {
        if (isSmall()) return;
        arrivals.remove(key, arrival);
        arrival.end();
        turns.end(whole);
    }
}

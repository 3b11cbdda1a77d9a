package io.mobula.store;

import io.mobula.core.id.CopyKey;
import io.mobula.core.id.ProcessId;
import io.mobula.core.store.ReadTree;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Reads one object from another process into memory. A small object is read from its source at once. For a large one, the source first gives a turn, or names another process with a copy (BULK-3). If
 * that copy cannot be read, the missing bytes are read from the source (BULK-5). Meanwhile this process passes the bytes on (BULK-8).
 *
 * <p>The steps run one after the other, each when the previous one has completed.
 */
final class SharedRead {
    /** Largest object that is read without a turn: one window of chunks. For less, asking for a turn would take as long as reading the bytes. */
    static final long SMALL_BYTES = (long) BulkPeer.WINDOW_CHUNKS * BulkPeer.CHUNK_BYTES;

    /** A copy is read in at least this many chunks, so that the longest chain adds a quarter to the time. */
    private static final int CHUNKS_IN_CHAIN = 4 * ReadTree.MAX_HOPS;

    /**
     * Time limits for a reader that waits for its turn to fetch a large object. After them, the reader insists on
     * reading from the source.
     *
     * @param answer longest wait for a process with a copy to answer
     * @param bytesASecond the wait for a turn at the source is {@code answer} plus the time to read the object at this rate
     * @param stall longest wait of other readers for the next bytes. It is longer than this process needs to give up a dead copy
     */
    record TurnTimeouts(Duration answer, long bytesASecond, Duration stall) {
        static final TurnTimeouts DEFAULT = new TurnTimeouts(Duration.ofSeconds(5), 8 << 20, Duration.ofSeconds(20));

        Duration forTurnAt(long sizeBytes) {
            return answer.plusMillis(1000 * sizeBytes / bytesASecond);
        }
    }

    private final Function<ProcessId, BulkPeer> peers;
    private final CopyKey key;
    private final BulkPeer source;
    private final Map<CopyKey, Arrival> arrivals;
    private final Arrival arrival;
    private final TurnTimeouts timeouts;

    /** The process that the source named, while the object is read from there. */
    private Optional<BulkPeer> copyHolder = Optional.empty();

    SharedRead(
            Function<ProcessId, BulkPeer> peers,
            Map<CopyKey, Arrival> arrivals,
            Transfer transfer,
            MemorySegment target,
            TurnTimeouts timeouts) {
        this.peers = peers;
        this.arrivals = arrivals;
        this.key = transfer.key;
        this.source = peers.apply(transfer.from);
        this.arrival = new Arrival(target, timeouts.stall());
        this.timeouts = timeouts;
    }

    /** Starts the read. The future completes when all bytes have arrived, or when the read has failed and nothing writes to the target any more. The caller must then call {@link #end}. */
    CompletableFuture<Void> begin() {
        if (isSmall()) return source.fetch(key, arrival.memory());
        arrivals.put(key, arrival);
        long turnMillis = timeouts.forTurnAt(sizeBytes()).toMillis();
        return source.askTurn(key, false, true)
                .orTimeout(turnMillis, TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> failure instanceof TimeoutException
                        ? source.askTurn(key, true, true)
                        : CompletableFuture.failedFuture(failure))
                .thenCompose(turn ->
                        turn instanceof BulkFrame.Elsewhere named ? readFromCopy(named.copy()) : readRest(source));
    }

    private boolean isSmall() {
        return sizeBytes() <= SMALL_BYTES;
    }

    private long sizeBytes() {
        return arrival.memory().byteSize();
    }

    private CompletableFuture<Void> readFromCopy(ProcessId copy) {
        BulkPeer other = peers.apply(copy);
        copyHolder = Optional.of(other);
        return insist(other).exceptionallyCompose(_ -> {
            endTurnAtCopy(false);
            return insist(source);
        });
    }

    /** Reads the object from this process, which must not name another one. */
    private CompletableFuture<Void> insist(BulkPeer at) {
        CompletableFuture<BulkFrame.Answer> turn = at.askTurn(key, true, true);
        if (at != source) turn = turn.orTimeout(timeouts.answer().toMillis(), TimeUnit.MILLISECONDS);
        return turn.thenCompose(_ -> readRest(at));
    }

    private CompletableFuture<Void> readRest(BulkPeer at) {
        var pace = at == source
                ? ChunkedRead.Pace.SHARED
                : new ChunkedRead.Pace(Math.clamp(sizeBytes() / CHUNKS_IN_CHAIN, 1, BulkPeer.CHUNK_BYTES), true);
        long offset = arrival.arrivedBytes();
        var subject = new ChunkedRead.Subject.ObjectBytes(key);
        return at.read(new ChunkedRead(subject, offset, arrival.memory().asSlice(offset), pace, arrival::advanceTo));
    }

    /**
     * Tells the source, and the copy if one was used, that this process has stopped reading, so that they can serve
     * other readers. Call it after the object is sealed, or before its memory is given back.
     *
     * @param whole true if this process has the whole object now, so that others can read it here
     */
    void end(boolean whole) {
        if (isSmall()) return;
        arrivals.remove(key, arrival);
        arrival.end();
        endTurnAtCopy(whole);
        source.endTurn(key, whole);
    }

    private void endTurnAtCopy(boolean whole) {
        copyHolder.ifPresent(other -> other.endTurn(key, whole));
        copyHolder = Optional.empty();
    }
}

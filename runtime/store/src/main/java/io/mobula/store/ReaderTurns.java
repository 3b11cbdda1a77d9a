package io.mobula.store;

import io.mobula.core.id.ProcessId;
import io.mobula.core.store.ReadTree;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * The turns of this process for one large object or blob. The source gives a turn, or names another process with a copy
 * (BULK-3). If that copy cannot be read, the reader returns to the source (BULK-5).
 *
 * <p>Thread safety: each call but {@link #end} must follow the completion of the previous one.
 */
final class ReaderTurns {
    /** The largest size that is read without a turn: one window of chunks. For less, asking would take as long as reading. */
    static final long SMALL_BYTES = (long) BulkPeer.WINDOW_CHUNKS * BulkPeer.CHUNK_BYTES;

    /** A copy is read in at least this many chunks, so that the longest chain adds a quarter to the time. */
    private static final int CHUNKS_IN_CHAIN = 4 * ReadTree.MAX_HOPS;

    /**
     * Time limits for a reader that waits for its turn. After them, the reader insists on reading from the source.
     *
     * @param answer longest wait for a process with a copy to answer
     * @param bytesASecond the wait for a turn at the source is {@code answer} plus the time to read all bytes at this rate
     * @param stall longest wait of other readers for the next bytes. It is longer than this process needs to give up a dead copy
     */
    record Timeouts(Duration answer, long bytesASecond, Duration stall) {
        static final Timeouts DEFAULT = new Timeouts(Duration.ofSeconds(5), 8 << 20, Duration.ofSeconds(20));

        Duration forTurnAt(long sizeBytes) {
            return answer.plusMillis(1000 * sizeBytes / bytesASecond);
        }
    }

    private final Function<ProcessId, BulkPeer> peers;
    private final BulkPeer source;
    private final Subject subject;
    private final long sizeBytes;
    private final Timeouts timeouts;

    /** The process that the source has named, while this process reads there. */
    private Optional<BulkPeer> copy = Optional.empty();

    private CompletableFuture<Void> asking = CompletableFuture.completedFuture(null);

    ReaderTurns(
            Function<ProcessId, BulkPeer> peers, BulkPeer source, Subject subject, long sizeBytes, Timeouts timeouts) {
        this.peers = peers;
        this.source = source;
        this.subject = subject;
        this.sizeBytes = sizeBytes;
        this.timeouts = timeouts;
    }

    /** Completes when this process may read from {@link #peer}. */
    CompletableFuture<Void> begin() {
        asking = source.askTurn(subject, false, true)
                .orTimeout(timeouts.forTurnAt(sizeBytes).toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> failure instanceof TimeoutException
                        ? source.askTurn(subject, true, true)
                        : CompletableFuture.failedFuture(failure))
                .thenCompose(turn -> turn instanceof BulkFrame.Elsewhere named
                        ? goTo(peers.apply(named.copy()))
                        : CompletableFuture.completedFuture(null));
        return asking;
    }

    private CompletableFuture<Void> goTo(BulkPeer named) {
        copy = Optional.of(named);
        return named.askTurn(subject, true, true)
                .orTimeout(timeouts.answer().toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(_ -> {})
                .exceptionallyCompose(_ -> returnToSource());
    }

    /** Gives the copy up, and insists on a turn at the source. */
    CompletableFuture<Void> returnToSource() {
        endAtCopy(false);
        return source.askTurn(subject, true, true).thenAccept(_ -> {});
    }

    boolean isAtCopy() {
        return copy.isPresent();
    }

    BulkPeer peer() {
        return copy.orElse(source);
    }

    ChunkedRead.Pace pace() {
        return isAtCopy()
                ? new ChunkedRead.Pace(Math.clamp(sizeBytes / CHUNKS_IN_CHAIN, 1, BulkPeer.CHUNK_BYTES), true)
                : ChunkedRead.Pace.SHARED;
    }

    /**
     * Lets the source, and the copy if one was used, serve other readers.
     *
     * @param whole true if this process has all bytes now, so that others can read them here
     */
    void end(boolean whole) {
        // An interrupted reader may still be given a turn.
        var _ = asking.whenComplete((_, _) -> {
            endAtCopy(whole);
            source.endTurn(subject, whole);
        });
    }

    private void endAtCopy(boolean whole) {
        copy.ifPresent(other -> other.endTurn(subject, whole));
        copy = Optional.empty();
    }
}

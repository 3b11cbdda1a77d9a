package io.mobula.store;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * A transfer of one object or blob into memory, in chunks. It remembers the missing chunks, so that it can continue over another connection. Guarded by the lock of its {@link BulkPeer}, except for
 * the future.
 */
final class ChunkedRead {
    /**
     * A part of the bytes that is read with one request.
     *
     * @param at offset in the target
     */
    record Chunk(long at, int length) {}

    /**
     * How the chunks are requested.
     *
     * @param hasOwnWindow true if the peer may wait for the bytes itself. Such requests must not hold up other reads
     */
    record Pace(int chunkBytes, boolean hasOwnWindow) {
        static final Pace SHARED = new Pace(BulkPeer.CHUNK_BYTES, false);
    }

    final Pace pace;
    final LongConsumer progress;
    final CompletableFuture<Void> done = new CompletableFuture<>();
    private final Subject subject;
    private final MemorySegment target;

    /** Offset in the object or blob at which the target begins. */
    private final long base;

    /** Chunks that were requested and lost with their connection. */
    private final ArrayDeque<Chunk> lost = new ArrayDeque<>();

    /** The offsets of the chunks that were requested and have not arrived. */
    private final TreeSet<Long> gaps = new TreeSet<>();

    /** Offset in the target of the first byte that was never requested. */
    private long next;

    private long arrivedBytes;
    private int inFlight;
    private Optional<TransferException> failure = Optional.empty();

    ChunkedRead(Subject subject, long base, MemorySegment target) {
        this(subject, base, target, Pace.SHARED, _ -> {});
    }

    /** @param progress gets the offset in the object or blob up to which no byte is missing; it is called without the lock */
    ChunkedRead(Subject subject, long base, MemorySegment target, Pace pace, LongConsumer progress) {
        this.pace = pace;
        this.progress = progress;
        this.subject = subject;
        this.base = base;
        this.target = target;
    }

    boolean wantsChunk() {
        return failure.isEmpty() && inFlight < BulkPeer.WINDOW_CHUNKS && (!lost.isEmpty() || next < target.byteSize());
    }

    long missingBytes() {
        return target.byteSize() - arrivedBytes;
    }

    /** The offset in the object or blob of the first missing byte. */
    long firstGap() {
        return base + (gaps.isEmpty() ? next : gaps.first());
    }

    /** Returns the next chunk to request and counts it as in flight. */
    Chunk take() {
        inFlight++;
        if (!lost.isEmpty()) return lost.remove();
        var chunk = new Chunk(next, (int) Math.min(pace.chunkBytes, target.byteSize() - next));
        gaps.add(next);
        next += chunk.length;
        return chunk;
    }

    BulkFrame.Request request(int id, Chunk chunk) {
        return subject.request(id, base + chunk.at, chunk.length);
    }

    ByteBuffer targetOf(Chunk chunk) {
        return target.asSlice(chunk.at, chunk.length).asByteBuffer();
    }

    void arrived(Chunk chunk) {
        inFlight--;
        gaps.remove(chunk.at);
        arrivedBytes += chunk.length;
    }

    void lost(Chunk chunk) {
        inFlight--;
        lost.add(chunk);
    }

    void refused(Chunk chunk, TransferException why) {
        inFlight--;
        fail(why);
    }

    /** Ends the read with an error. Later errors are ignored. */
    void fail(TransferException why) {
        if (failure.isEmpty()) failure = Optional.of(why);
    }

    /** True once nothing will be written to the target any more: all bytes have arrived, or the read has failed and no chunk is in flight (STORE-3). */
    boolean isOver() {
        return inFlight == 0 && (failure.isPresent() || missingBytes() == 0);
    }

    /** Completes the future. Call it after {@link #isOver}, without the lock. */
    void complete() {
        if (failure.isPresent()) done.completeExceptionally(failure.get());
        else done.complete(null);
    }
}

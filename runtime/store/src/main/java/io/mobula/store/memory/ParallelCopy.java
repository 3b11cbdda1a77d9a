package io.mobula.store.memory;

import io.mobula.system.Threads;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Copies a large block of memory with several threads, because one core cannot use the whole bandwidth of the memory.
 *
 * <p>The calling thread and the extra threads each take the next chunk until none is left. So the caller does not wait for a thread that has not got a CPU yet.
 */
public final class ParallelCopy {
    /** Smallest copy that is worth the start of a thread. */
    static final long MIN_BYTES = 32L << 20;

    /** Bytes that are copied in one piece: few enough not to delay a garbage collection, which must wait for the end of a chunk. */
    private static final long CHUNK_BYTES = 4L << 20;

    /** No extra thread starts while this many threads of the process are copying. */
    private static final int MAX_THREADS = Math.min(4, Runtime.getRuntime().availableProcessors());

    private static final AtomicInteger COPYING_THREADS = new AtomicInteger();

    private interface ChunkAction {
        void run(long offset, long length);
    }

    private final long sizeBytes;
    private final List<MemorySegment> accessed;
    private final ChunkAction action;
    private final int chunks;
    private final AtomicInteger nextChunk = new AtomicInteger();
    private final Semaphore endedChunks = new Semaphore(0);
    private volatile @Nullable Throwable failure;

    private ParallelCopy(long sizeBytes, List<MemorySegment> accessed, ChunkAction action) {
        this.sizeBytes = sizeBytes;
        this.accessed = accessed;
        this.action = action;
        this.chunks = Math.toIntExact(Math.ceilDiv(sizeBytes, CHUNK_BYTES));
    }

    /** Copies the source to the start of the target. They must not overlap. When this method returns or throws, no thread uses them any more. Interrupts do not stop it. */
    public static void copy(MemorySegment source, MemorySegment target) {
        if (source.byteSize() < MIN_BYTES) {
            target.copyFrom(source);
            return;
        }
        ChunkAction copy = (offset, length) -> MemorySegment.copy(source, offset, target, offset, length);
        new ParallelCopy(source.byteSize(), List.of(source, target), copy).run();
    }

    /** Prepares new memory as the target of a copy: maps all its pages, which is faster than a page fault for each. Only for Linux. */
    static void populate(MemorySegment pages) {
        ChunkAction populate = (offset, length) -> Libc.populate(pages.asSlice(offset, length));
        new ParallelCopy(pages.byteSize(), List.of(pages), populate).run();
    }

    private void run() {
        int threads = threadsBeside(COPYING_THREADS.getAndUpdate(others -> others + threadsBeside(others)));
        try {
            for (int i = 1; i < threads; i++) tryStartThread();
            runChunks();
            endedChunks.acquireUninterruptibly(chunks);
        } finally {
            COPYING_THREADS.addAndGet(-threads);
        }
        if (failure instanceof RuntimeException exception) throw exception;
        if (failure instanceof Error error) throw error;
    }

    /** Number of threads for a new copy, including its caller. */
    private static int threadsBeside(int others) {
        return Math.max(1, MAX_THREADS - others);
    }

    private void tryStartThread() {
        try {
            Thread thread = Threads.daemon("mobula-copy").unstarted(this::runChunks);
            if (accessed.stream().allMatch(segment -> segment.isAccessibleBy(thread))) thread.start();
        } catch (OutOfMemoryError noThread) {
            // The caller copies the chunks itself.
        }
    }

    private void runChunks() {
        for (int chunk = nextChunk.getAndIncrement(); chunk < chunks; chunk = nextChunk.getAndIncrement()) {
            long offset = chunk * CHUNK_BYTES;
            try {
                action.run(offset, Math.min(CHUNK_BYTES, sizeBytes - offset));
            } catch (RuntimeException | Error e) {
                failure = e;
            } finally {
                endedChunks.release();
            }
        }
    }
}

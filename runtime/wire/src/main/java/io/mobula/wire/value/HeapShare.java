package io.mobula.wire.value;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;

/**
 * Records how much heap a large value needs, so that a reader with less can refuse it early (VALUE-3). The upper four
 * bits of the first byte hold the estimate, in sixteenths of the encoded size; 0 for a small value.
 */
final class HeapShare {
    private static final int BITS = 4;
    private static final int PARTS = 1 << BITS;
    private static final int LARGE_BYTES = 1 << 20;

    private HeapShare() {}

    /**
     * The first byte of a value.
     *
     * @param heaplessBytes the bytes that take no heap, such as those of native memory
     */
    static int firstByte(int version, long sizeBytes, long heaplessBytes) {
        if (sizeBytes < LARGE_BYTES) return version;
        long parts = (sizeBytes - heaplessBytes) / (sizeBytes / PARTS);
        return Math.clamp(parts, 0, PARTS - 1) << BITS | version;
    }

    static int version(int firstByte) {
        return firstByte & (PARTS - 1);
    }

    /** Throws {@link ValueException} if the value takes more than the whole heap: reading it would also make allocations of other threads fail. */
    static void check(int firstByte, long sizeBytes, long heapBytes) {
        long needed = sizeBytes / PARTS * (firstByte >> BITS);
        if (needed <= heapBytes) return;
        throw new ValueException(
                ErrorCode.VALUE_TOO_LARGE,
                "The value cannot be read here: it takes more than %,d MiB of heap, and this process has %,d MiB at most. Raise executor.heap for tasks and actors (mobula cluster up --set executor.heap=4g), or -Xmx of your program; or pass smaller parts, or a MemorySegment, which needs no heap"
                        .formatted(needed >> 20, heapBytes >> 20),
                null);
    }
}

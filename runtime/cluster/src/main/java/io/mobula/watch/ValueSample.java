package io.mobula.watch;

import java.lang.foreign.MemorySegment;

/**
 * The hashes of some parts of a large value, by which it is known again. They are taken from both ends, because small
 * arguments of other lengths may stand before or behind the value.
 */
final class ValueSample {
    private static final int MIN_PARTS = 32;
    private static final int PART_BYTES = 256;

    /** Different values that are mostly zeros also have many equal parts. */
    private static final double MIN_EQUAL_SHARE = 0.9;

    private final int[] fromStart;
    private final int[] fromEnd;

    ValueSample(MemorySegment bytes) {
        long size = bytes.byteSize();
        long stride = Math.max(PART_BYTES, Long.highestOneBit(size) / MIN_PARTS);
        fromStart = new int[(int) (size / stride)];
        fromEnd = new int[fromStart.length];
        for (int part = 0; part < fromStart.length; part++) {
            fromStart[part] = hash(bytes, part * stride);
            fromEnd[part] = hash(bytes, size - PART_BYTES - part * stride);
        }
    }

    private static int hash(MemorySegment bytes, long at) {
        return bytes.asSlice(at, PART_BYTES).asByteBuffer().hashCode();
    }

    boolean isLike(ValueSample other) {
        return areAlike(fromStart, other.fromStart) || areAlike(fromEnd, other.fromEnd);
    }

    private static boolean areAlike(int[] one, int[] other) {
        int equal = 0;
        for (int part = 0; part < Math.min(one.length, other.length); part++) if (one[part] == other[part]) equal++;
        return equal > MIN_EQUAL_SHARE * Math.max(one.length, other.length);
    }
}

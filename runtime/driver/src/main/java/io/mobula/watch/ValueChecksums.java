package io.mobula.watch;

import java.lang.foreign.MemorySegment;
import java.util.zip.CRC32C;

/**
 * The checksums of all parts of a large value, by which it is known again. The parts are counted from both ends,
 * because small arguments of other lengths may stand before or behind the value.
 */
final class ValueChecksums {
    private static final int MAX_PARTS = 1_024;
    private static final int MIN_PART_BYTES = 1_024;

    /** Small arguments may lie in this many parts. */
    private static final int SMALL_ARGUMENT_PARTS = 2;

    private static final double MAX_OTHER_SHARE = 0.1;

    private final int[] fromStart;
    private final int[] fromEnd;

    ValueChecksums(MemorySegment bytes) {
        long size = bytes.byteSize();
        long partBytes = Math.max(MIN_PART_BYTES, 2 * Long.highestOneBit(size) / MAX_PARTS);
        fromStart = new int[(int) (size / partBytes)];
        fromEnd = new int[fromStart.length];
        for (int part = 0; part < fromStart.length; part++) {
            fromStart[part] = checksum(bytes.asSlice(part * partBytes, partBytes));
            fromEnd[part] = checksum(bytes.asSlice(size - (part + 1) * partBytes, partBytes));
        }
    }

    private static int checksum(MemorySegment part) {
        var sum = new CRC32C();
        sum.update(part.asByteBuffer());
        return (int) sum.getValue();
    }

    boolean isLike(ValueChecksums other) {
        return areAlike(fromStart, other.fromStart) || areAlike(fromEnd, other.fromEnd);
    }

    /** A run of equal parts weighs as one, or all values that are mostly zeros would be alike. */
    private static boolean areAlike(int[] one, int[] other) {
        int differing = Math.abs(one.length - other.length);
        int runs = 0;
        for (int part = 0; part < Math.min(one.length, other.length); part++) {
            if (one[part] != other[part]) differing++;
            if (part == 0 || one[part] != one[part - 1]) runs++;
        }
        return differing <= Math.max(SMALL_ARGUMENT_PARTS, MAX_OTHER_SHARE * runs);
    }
}

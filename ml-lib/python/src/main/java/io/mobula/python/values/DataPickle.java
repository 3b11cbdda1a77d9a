package io.mobula.python.values;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Writes plain data where only a pickle can be stored. The bytes have the layout of {@code mobula._values.pickles}, whose
 * arrays are here the JSON and the blobs of a value.
 */
public final class DataPickle {
    private static final ValueLayout.OfLong NUMBER = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final int ALIGNMENT = 64;

    // The positions of the numbers at the beginning. The flags come first.
    private static final long COUNT = 1;
    private static final long SIZES = 2;

    /** The instruction of a pickle that takes the next array. */
    private static final int NEXT_BUFFER = 0x97;

    private DataPickle() {}

    /** @param subject names the value in a message */
    public static MemorySegment write(@Nullable Object value, String subject) {
        Value written = Value.ofData(value, subject);
        var parts = new ArrayList<>(written.blobs());
        parts.addFirst(MemorySegment.ofArray(written.data().orElseThrow()));
        parts.addFirst(loader(parts.size()));
        long at = aligned((SIZES + parts.size()) * Long.BYTES);
        MemorySegment bytes = Value.allocate(
                at + parts.stream().mapToLong(part -> aligned(part.byteSize())).sum());
        bytes.setAtIndex(NUMBER, COUNT, parts.size());
        for (int i = 0; i < parts.size(); i++) {
            bytes.setAtIndex(NUMBER, SIZES + i, parts.get(i).byteSize());
            bytes.asSlice(at).copyFrom(parts.get(i));
            at += aligned(parts.get(i).byteSize());
        }
        return bytes.asReadOnly();
    }

    /** The pickle of {@code mobula._worker.link.load(*arrays)}. */
    private static MemorySegment loader(int arrays) {
        var pickle = new ByteArrayOutputStream();
        pickle.writeBytes("cmobula._worker.link\nload\n(".getBytes(US_ASCII)); // GLOBAL, MARK
        for (int i = 0; i < arrays; i++) pickle.write(NEXT_BUFFER);
        pickle.writeBytes("tR.".getBytes(US_ASCII)); // TUPLE, REDUCE, STOP
        return MemorySegment.ofArray(pickle.toByteArray());
    }

    private static long aligned(long sizeBytes) {
        return Math.ceilDiv(sizeBytes, ALIGNMENT) * ALIGNMENT;
    }
}

package io.mobula.python.worker;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Type;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries the values between Java and Python where only pickles travel. The bytes have the layout of {@code
 * mobula._worker.pickles}, whose arrays are here the JSON and the blobs of a message. So Java never opens a pickle.
 */
public final class DataPickles {
    private static final ValueLayout.OfLong NUMBER = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final int ALIGNMENT = 64;

    // The positions of the numbers at the beginning. The flags come first.
    private static final long COUNT = 1;
    private static final long SIZES = 2;

    /** The instruction of a pickle that takes the next array. */
    private static final int NEXT_BUFFER = 0x97;

    private DataPickles() {}

    /** @param subject names the value in a message */
    public static MemorySegment write(@Nullable Object value, String subject) {
        ValueWriter.Written written = ValueWriter.write(value, subject);
        var parts = new ArrayList<>(written.blobs());
        parts.addFirst(MemorySegment.ofArray(written.json()));
        parts.addFirst(loader(parts.size()));
        long at = aligned((SIZES + parts.size()) * Long.BYTES);
        MemorySegment bytes = Link.allocate(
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

    /** Reads a list of plain values. They are copies, so an actor may keep them. */
    public static List<?> read(MemorySegment bytes) {
        long count = bytes.getAtIndex(NUMBER, COUNT);
        long at = aligned((SIZES + count) * Long.BYTES);
        var parts = new ArrayList<MemorySegment>();
        for (long i = 0; i < count; i++) {
            long size = bytes.getAtIndex(NUMBER, SIZES + i);
            parts.add(Link.allocate(size).copyFrom(bytes.asSlice(at, size)));
            at += aligned(size);
        }
        return new ValueReader(parts.subList(2, parts.size())).read(parts.get(1).toArray(ValueLayout.JAVA_BYTE));
    }

    /** Returns the result of a call, or throws its {@code PythonException}. */
    @SuppressWarnings({"unchecked", "NullAway"}) // None is null for every class
    public static <T> T result(MemorySegment bytes, Class<T> type, String method) {
        Object value = WorkerProcess.result(read(bytes), List.of());
        return type == void.class ? null : (T) bind(value, type, "The result of " + method);
    }

    /** Gives a plain value its Java type, or throws a {@code PythonException}. */
    public static @Nullable Object bind(@Nullable Object value, Type type, String subject) {
        return ValueBinder.bind(value, type, subject);
    }

    private static long aligned(long sizeBytes) {
        return Math.ceilDiv(sizeBytes, ALIGNMENT) * ALIGNMENT;
    }
}

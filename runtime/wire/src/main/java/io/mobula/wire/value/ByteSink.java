package io.mobula.wire.value;

import io.mobula.code.Blob;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A growing little-endian buffer for the bytes of one value. It only notes where large arrays belong, and copies each
 * once, into a result of the exact size.
 */
final class ByteSink {
    private static final int FIRST_BYTES = 160;
    private static final int DEFER_FROM_BYTES = 4096;
    private static final int HASH_PIECE_BYTES = 64 << 10;
    private static final VarHandle SHORT = view(short[].class);
    private static final VarHandle INT = view(int[].class);
    private static final VarHandle LONG = view(long[].class);

    private byte[] buffer = new byte[FIRST_BYTES];
    private int at;
    private final List<DeferredCopy> deferred = new ArrayList<>(0);
    private long deferredBytes;
    private long heaplessBytes;

    private record DeferredCopy(int at, MemorySegment array) {}

    private static VarHandle view(Class<?> type) {
        return MethodHandles.byteArrayViewVarHandle(type, ByteOrder.LITTLE_ENDIAN);
    }

    private void room(int more) {
        if (buffer.length - at < more) grow(more);
    }

    private void grow(int more) {
        long wanted = Math.max((long) at + more, 2L * buffer.length);
        if (at + (long) more > Integer.MAX_VALUE - 8) throw tooLarge();
        buffer = java.util.Arrays.copyOf(buffer, (int) Math.min(wanted, Integer.MAX_VALUE - 8));
    }

    private static Unshippable tooLarge() {
        return Unshippable.of(
                "it takes more than 2 GiB, not counting large arrays and buffers", "Split it and put the parts");
    }

    void u8(int value) {
        room(1);
        buffer[at++] = (byte) value;
    }

    void i16(int value) {
        room(2);
        SHORT.set(buffer, at, (short) value);
        at += 2;
    }

    void i32(int value) {
        room(4);
        INT.set(buffer, at, value);
        at += 4;
    }

    void i64(long value) {
        room(8);
        LONG.set(buffer, at, value);
        at += 8;
    }

    void f32(float value) {
        i32(Float.floatToRawIntBits(value));
    }

    void f64(double value) {
        i64(Double.doubleToRawLongBits(value));
    }

    /** Writes a non-negative number with seven bits per byte. */
    void count(int value) {
        room(5);
        int rest = value;
        while (rest > 0x7f) {
            buffer[at++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        buffer[at++] = (byte) rest;
    }

    /**
     * Writes a count with a needless last byte of zero. The mark carries one more bit, which readers that do not know it
     * ignore. A count that already takes the greatest length gets no mark.
     */
    void markedCount(int value) {
        count(value);
        if (value >= 1 << 28) return;
        buffer[at - 1] |= (byte) 0x80;
        u8(0);
    }

    void bytes(byte[] value) {
        count(value.length);
        raw(value);
    }

    void raw(byte[] value) {
        room(value.length);
        System.arraycopy(value, 0, buffer, at, value.length);
        at += value.length;
    }

    /** Pads with zeros until the size is a multiple of {@code bytes}. */
    void align(int bytes) {
        int gap = Math.floorMod(-size(), bytes);
        room(gap);
        java.util.Arrays.fill(buffer, at, at + gap, (byte) 0);
        at += gap;
    }

    /** Counts bytes that will need no heap when the value is decoded. */
    void countHeapless(long bytes) {
        heaplessBytes += bytes;
    }

    /** Stores the heap estimate in the first byte. Call it after everything is written. */
    void finish() {
        buffer[0] = (byte) HeapShare.firstByte(buffer[0], size(), heaplessBytes);
    }

    /** Replaces the version of the format in the first byte. */
    void version(int version) {
        buffer[0] = (byte) version;
    }

    /** Number of bytes written, including large arrays that are not copied yet. */
    long size() {
        return at + deferredBytes;
    }

    /** Writes the content of an array or buffer. A large one is not copied until {@link #writeTo}. */
    void raw(MemorySegment array) {
        long size = array.byteSize();
        if (size >= DEFER_FROM_BYTES) {
            deferred.add(new DeferredCopy(at, array));
            deferredBytes += size;
            return;
        }
        room((int) size);
        MemorySegment.copy(array, 0, MemorySegment.ofArray(buffer), at, size);
        at += (int) size;
    }

    /** Writes a string whose characters are all below 256. */
    @SuppressWarnings("deprecation") // copies the low byte of each char without a temporary array
    void latin1(String value) {
        int length = value.length();
        count(length);
        room(length);
        value.getBytes(0, length, buffer, at);
        at += length;
    }

    /** Writes any string. UTF-8 would lose unpaired surrogates. */
    void utf16(String value) {
        int length = value.length();
        count(length);
        if (length > (Integer.MAX_VALUE - 8) / 2) throw tooLarge();
        room(2 * length);
        for (int i = 0; i < length; i++, at += 2) SHORT.set(buffer, at, (short) value.charAt(i));
    }

    /** Hashes everything that was written. */
    byte[] hash(MessageDigest digest) {
        forEachPiece(digest::update);
        return digest.digest();
    }

    /** Visits everything that was written, in order. */
    void forEachPiece(Consumer<ByteBuffer> each) {
        int from = 0;
        for (DeferredCopy large : deferred) {
            each.accept(ByteBuffer.wrap(buffer, from, large.at - from));
            from = large.at;
            for (long done = 0, size = large.array.byteSize(); done < size; done += HASH_PIECE_BYTES)
                each.accept(ByteBuffer.wrap(large.array
                        .asSlice(done, Math.min(HASH_PIECE_BYTES, size - done))
                        .toArray(ValueLayout.JAVA_BYTE)));
        }
        each.accept(ByteBuffer.wrap(buffer, from, at - from));
    }

    byte[] toBytes() {
        if (deferred.isEmpty()) return java.util.Arrays.copyOf(buffer, at);
        if (size() > Integer.MAX_VALUE - 8) throw tooLarge();
        byte[] whole = new byte[(int) size()];
        writeTo(MemorySegment.ofArray(whole), (from, to) -> to.copyFrom(from));
        return whole;
    }

    /** Copies everything into a target of {@link #size} bytes. */
    void writeTo(MemorySegment target, BiConsumer<MemorySegment, MemorySegment> copyArray) {
        MemorySegment small = MemorySegment.ofArray(buffer);
        int from = 0;
        long to = 0;
        for (DeferredCopy copy : deferred) {
            MemorySegment.copy(small, from, target, to, copy.at - from);
            to += copy.at - from;
            from = copy.at;
            copyArray.accept(copy.array, target.asSlice(to));
            to += copy.array.byteSize();
        }
        MemorySegment.copy(small, from, target, to, at - from);
    }

    Blob asBlob() {
        var pieces = new TreeMap<Long, MemorySegment>();
        MemorySegment small = MemorySegment.ofArray(buffer);
        Thread other = Thread.ofVirtual().inheritInheritableThreadLocals(false).unstarted(() -> {});
        int from = 0;
        long to = 0;
        for (DeferredCopy large : deferred) {
            if (large.at > from) pieces.put(to, small.asSlice(from, large.at - from));
            to += large.at - from;
            from = large.at;
            MemorySegment bytes = large.array;
            pieces.put(
                    to,
                    bytes.isAccessibleBy(other)
                            ? bytes
                            : Arena.ofAuto().allocate(bytes.byteSize()).copyFrom(bytes));
            to += bytes.byteSize();
        }
        if (size() > to) pieces.put(to, small.asSlice(from, size() - to));
        return new Blob.InPieces(pieces, size());
    }
}

package io.mobula.wire.value;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the bytes of one value, and checks every length against the bytes that are left (VALUE-3).
 *
 * <p>It reads through an array, the window. The window holds all of a small value, and slides over a large one. Large
 * arrays bypass it.
 */
final class ByteSource {
    private static final VarHandle SHORT = view(short[].class);
    private static final VarHandle INT = view(int[].class);
    private static final VarHandle LONG = view(long[].class);
    private static final int WINDOW_BYTES = 32 << 10;

    private final @Nullable ValueMemory memory;
    private final @Nullable MemorySegment all;
    private final long size;

    private byte[] window;
    /** The read position in the window, whose valid bytes stop at {@link #end}. */
    private int at;

    private int end;
    /** How many bytes of the value lie before the window. */
    private long before;

    private boolean wasMarked;

    /** Thrown when the bytes are not a valid encoded value. */
    static final class Malformed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Malformed(String message) {
            super(message);
        }
    }

    ByteSource(byte[] bytes) {
        this(bytes, 0);
    }

    /** Reads a value that begins at this index. Its padding is counted from there. */
    ByteSource(byte[] bytes, int start) {
        memory = null;
        all = null;
        size = (long) bytes.length - start;
        at = start;
        before = -start;
        window = bytes;
        end = bytes.length;
    }

    ByteSource(ValueMemory memory) {
        this(memory, WINDOW_BYTES);
    }

    /** @param windowBytes initial size of the window, which grows for a longer item */
    ByteSource(ValueMemory memory, int windowBytes) {
        this.memory = memory;
        all = memory.bytes();
        size = all.byteSize();
        window = new byte[(int) Math.min(windowBytes, size)];
    }

    private static VarHandle view(Class<?> type) {
        return MethodHandles.byteArrayViewVarHandle(type, ByteOrder.LITTLE_ENDIAN);
    }

    long size() {
        return size;
    }

    long at() {
        return before + at;
    }

    long left() {
        return size - at();
    }

    /** The array that the result of {@link #take} points into; valid until the next read. */
    byte[] window() {
        return window;
    }

    /** Consumes this many bytes and returns their offset in the window. */
    int take(int count) {
        if (count < 0 || count > end - at) moveWindow(count);
        int from = at;
        at += count;
        return from;
    }

    private void moveWindow(int count) {
        require(count);
        if (all == null) throw new IllegalStateException("the window moved although it holds the whole value");
        int length = (int) Math.min(Math.max(window.length, count), left());
        long from = at();
        if (window.length < length) window = new byte[length]; // a long string enlarges the window for good
        MemorySegment.copy(all, from, MemorySegment.ofArray(window), 0, length);
        before = from;
        at = 0;
        end = length;
    }

    private void require(long count) {
        if (count < 0 || count > left()) throw new Malformed(count + " bytes are needed, " + left() + " are left");
    }

    int u8() {
        int from = take(1);
        return window[from] & 0xff;
    }

    short i16() {
        int from = take(2);
        return (short) SHORT.get(window, from);
    }

    int i32() {
        int from = take(4);
        return (int) INT.get(window, from);
    }

    long i64() {
        int from = take(8);
        return (long) LONG.get(window, from);
    }

    float f32() {
        return Float.intBitsToFloat(i32());
    }

    double f64() {
        return Double.longBitsToDouble(i64());
    }

    int count() {
        int value = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            int part = u8();
            value |= (part & 0x7f) << shift;
            if (part < 0x80) {
                if (value < 0 || (shift == 28 && part > 7)) break;
                wasMarked = shift > 0 && part == 0;
                return value;
            }
        }
        throw new Malformed("a number of more than 31 bits");
    }

    /** Whether the last count was written by {@link ByteSink#markedCount}. */
    boolean wasMarked() {
        return wasMarked;
    }

    /** Reads a number of items, and checks that at least {@code bytesEach} bytes are left for each. */
    int count(int bytesEach) {
        int count = count();
        if ((long) count * bytesEach > left())
            throw new Malformed(
                    count + " items of " + bytesEach + " bytes are declared, " + left() + " bytes are left");
        return count;
    }

    byte[] bytes() {
        int length = count(1);
        int from = take(length);
        return Arrays.copyOfRange(window, from, from + length);
    }

    void into(MemorySegment target) {
        long count = target.byteSize();
        if (count <= end - at) {
            MemorySegment.copy(MemorySegment.ofArray(window), take((int) count), target, 0, count);
            return;
        }
        long from = skip(count);
        if (all != null) MemorySegment.copy(all, from, target, 0, count);
    }

    /** Skips the padding that {@link ByteSink#align} wrote. */
    void align(int bytes) {
        skip(Math.floorMod(-at(), bytes));
    }

    /** Consumes bytes as a view that stays valid while reachable. If the source is an array, only returns null. */
    @Nullable
    MemorySegment lasting(long count) {
        require(count);
        return memory == null ? null : memory.lasting().asSlice(skip(count), count);
    }

    /** Consumes this many bytes and returns their position in the value. */
    long skip(long count) {
        require(count);
        long from = at();
        if (count <= end - at) {
            at += (int) count;
        } else {
            before = from + count;
            at = 0;
            end = 0;
        }
        return from;
    }

    String latin1() {
        int length = count(1);
        int from = take(length);
        return new String(window, from, length, StandardCharsets.ISO_8859_1);
    }

    String utf8() {
        int length = count(1);
        int from = take(length);
        return new String(window, from, length, StandardCharsets.UTF_8);
    }

    String utf16() {
        char[] chars = new char[count(2)];
        for (int i = 0; i < chars.length; i++) chars[i] = (char) i16();
        return new String(chars);
    }
}

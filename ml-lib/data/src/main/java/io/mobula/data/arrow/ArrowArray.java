package io.mobula.data.arrow;

import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/** The struct {@code ArrowArray} at an address: the values of one column, or all columns of a batch. */
public record ArrowArray(long address) {
    static final int STRUCT_BYTES = 80;
    private static final int NULL_COUNT = 8;
    private static final int OFFSET = 16;
    private static final int BUFFERS = 40;
    private static final int CHILDREN = 48;
    private static final int DICTIONARY = 56;
    private static final int RELEASE = 64;
    private static final int PRIVATE_DATA = 72;
    private static final int UNKNOWN_COUNT = -1;

    /** The memory of the batches that native code has not released yet, by their private data. */
    private static final Map<Long, Buffers> HANDED_OVER = new ConcurrentHashMap<>();

    private static final AtomicLong IDS = new AtomicLong();
    private static final long RELEASED = Native.callback(MethodHandles.lookup(), "released", Native.RELEASE);

    /**
     * A new array in these buffers.
     *
     * @param data the addresses of the array's buffers, without the one that marks nulls
     */
    public static ArrowArray of(Buffers buffers, int length, BitSet nulls, List<ArrowArray> children, long... data) {
        long[] all = new long[data.length + 1];
        System.arraycopy(data, 0, all, 1, data.length);
        if (!nulls.isEmpty()) {
            var valid = (BitSet) nulls.clone();
            valid.flip(0, length);
            all[0] = bits(buffers, valid, length);
        }
        long[] addresses = new long[children.size()];
        for (int i = 0; i < addresses.length; i++)
            addresses[i] = children.get(i).address();
        long pointers = addresses.length == 0 ? 0 : buffers.longs(addresses);
        return new ArrowArray(buffers.longs(
                length,
                nulls.cardinality(),
                0,
                all.length,
                children.size(),
                buffers.longs(all),
                pointers,
                0,
                RELEASED,
                0));
    }

    /** Returns the address of a bitmap. */
    private static long bits(Buffers buffers, BitSet bits, int length) {
        return buffers.longs(Arrays.copyOf(bits.toLongArray(), length / Long.SIZE + 1));
    }

    public int length() {
        return Math.toIntExact(Native.getLong(address));
    }

    /** The position of the first value in the buffers. */
    public long offset() {
        return Native.getLong(address + OFFSET);
    }

    public ArrowArray child(int index) {
        return new ArrowArray(Native.getLong(Native.getLong(address + CHILDREN) + (long) index * Native.POINTER));
    }

    public ArrowArray dictionary() {
        return new ArrowArray(Native.getLong(address + DICTIONARY));
    }

    /** The bytes of some values in a buffer whose values all have this width. */
    public MemorySegment values(int width, long from, long count) {
        return bytes(1, (offset() + from) * width, count * width);
    }

    public MemorySegment bytes(int buffer, long from, long count) {
        return Native.at(buffer(buffer) + from, count);
    }

    /** The starts of some texts or lists, and the end of the last. */
    public long[] starts(ArrowType type, long from, int count) {
        if (!type.hasOffsets())
            return LongStream.rangeClosed(offset() + from, offset() + from + count)
                    .map(row -> row * type.listWidth())
                    .toArray();
        if (type.hasWideOffsets()) return values(Long.BYTES, from, count + 1L).toArray(JAVA_LONG_UNALIGNED);
        int[] narrow = values(Integer.BYTES, from, count + 1L).toArray(JAVA_INT_UNALIGNED);
        long[] offsets = new long[narrow.length];
        for (int i = 0; i < narrow.length; i++) offsets[i] = narrow[i];
        return offsets;
    }

    /** The rows that are null, counted from {@code from}. */
    public BitSet nulls(long from, int count) {
        if (Native.getLong(address + NULL_COUNT) == 0 || buffer(0) == 0) return new BitSet();
        long first = offset() + from;
        int skipped = (int) (first % Byte.SIZE);
        byte[] valid = Native.bytes(buffer(0) + first / Byte.SIZE, Math.ceilDiv(skipped + count, Byte.SIZE));
        BitSet bits = BitSet.valueOf(valid).get(skipped, skipped + count);
        bits.flip(0, count);
        return bits;
    }

    private long buffer(int index) {
        return Native.getLong(Native.getLong(address + BUFFERS) + (long) index * Native.POINTER);
    }

    /** Some rows of this array, without a copy of their values. */
    ArrowArray slice(Buffers buffers, int from, int count) {
        long copy = buffers.copy(Native.at(address, STRUCT_BYTES));
        Native.setLong(copy, count);
        if (count != length() && Native.getLong(copy + NULL_COUNT) != 0)
            Native.setLong(copy + NULL_COUNT, UNKNOWN_COUNT);
        Native.setLong(copy + OFFSET, offset() + from);
        Native.setLong(copy + RELEASE, RELEASED);
        Native.setLong(copy + PRIVATE_DATA, 0);
        return new ArrowArray(copy);
    }

    /** Moves this array to native code, which closes the buffers when it releases the array. */
    void handOver(Buffers buffers, long target) {
        long id = IDS.incrementAndGet();
        HANDED_OVER.put(id, buffers);
        Native.setLong(address + PRIVATE_DATA, id);
        Native.at(target, STRUCT_BYTES).copyFrom(Native.at(address, STRUCT_BYTES));
    }

    boolean isReleased() {
        return Native.getLong(address + RELEASE) == 0;
    }

    void release() {
        if (!isReleased()) Native.release(Native.getLong(address + RELEASE), address);
    }

    @SuppressWarnings("UnusedMethod") // called from C
    private static void released(long address) {
        Buffers buffers = HANDED_OVER.remove(Native.getLong(address + PRIVATE_DATA));
        Native.setLong(address + RELEASE, 0);
        if (buffers != null) buffers.close();
    }
}

package io.mobula.entries;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import io.mobula.core.message.DurableValue;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A layer in a mapped file, which takes no heap.
 *
 * <p>The file has the entries in their order, the position of each, a random number, the number of entries, and the
 * version of this format. Numbers are big-endian. The random number gives equal layers different hashes, so that no two
 * stores share a file.
 */
final class SortedFile implements Layer {
    private static final int FORMAT = 1;
    private static final int END_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.BIG_ENDIAN);

    private final DurableValue value;
    private final MemorySegment bytes;
    private final long count;

    /** Where the positions of the entries begin. */
    private final long index;

    SortedFile(DurableValue value, MemorySegment bytes) {
        int format = bytes.get(INT, bytes.byteSize() - Integer.BYTES);
        if (format != FORMAT)
            throw new IllegalStateException(
                    "The saved state %s has format %d, which only a later release of Mobula reads. Upgrade this node"
                            .formatted(value.brief(), format));
        this.value = value;
        this.bytes = bytes;
        this.count = bytes.get(LONG, bytes.byteSize() - Integer.BYTES - Long.BYTES);
        this.index = bytes.byteSize() - END_BYTES - count * Long.BYTES;
    }

    /** @param entries sorted by name */
    static void write(Iterator<Entry> entries, Path file) throws IOException {
        try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES))) {
            LongStream.Builder positions = LongStream.builder();
            long count = 0;
            for (long position = 0; entries.hasNext(); count++) {
                Entry entry = entries.next();
                byte[] value = entry.value();
                out.writeInt(entry.name().length);
                out.writeInt(value == null ? Entry.REMOVED : value.length);
                out.write(entry.name());
                if (value != null) out.write(value);
                positions.add(position);
                position += entry.sizeBytes();
            }
            for (var each = positions.build().iterator(); each.hasNext(); ) out.writeLong(each.nextLong());
            out.writeLong(ThreadLocalRandom.current().nextLong());
            out.writeLong(count);
            out.writeInt(FORMAT);
        }
    }

    DurableValue value() {
        return value;
    }

    MemorySegment bytes() {
        return bytes;
    }

    @Override
    public long sizeBytes() {
        return bytes.byteSize();
    }

    @Override
    public @Nullable Entry find(byte[] name) {
        long number = firstFrom(name);
        return number < count && compare(number, name) == 0 ? entry(number) : null;
    }

    @Override
    public Iterator<Entry> from(byte[] name) {
        return LongStream.range(firstFrom(name), count).mapToObj(this::entry).iterator();
    }

    private long firstFrom(byte[] name) {
        long low = 0;
        for (long high = count; low < high; ) {
            long middle = (low + high) >>> 1;
            if (compare(middle, name) < 0) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    private int compare(long number, byte[] name) {
        long position = position(number);
        int length = bytes.get(INT, position);
        for (int i = 0; i < Math.min(length, name.length); i++) {
            int difference = Byte.compareUnsigned(bytes.get(JAVA_BYTE, position + Entry.LENGTHS_BYTES + i), name[i]);
            if (difference != 0) return difference;
        }
        return length - name.length;
    }

    private long position(long number) {
        return bytes.get(LONG, index + number * Long.BYTES);
    }

    private Entry entry(long number) {
        long position = position(number);
        int valueLength = bytes.get(INT, position + Integer.BYTES);
        byte[] name = read(position + Entry.LENGTHS_BYTES, bytes.get(INT, position));
        return new Entry(
                name,
                valueLength == Entry.REMOVED ? null : read(position + Entry.LENGTHS_BYTES + name.length, valueLength));
    }

    private byte[] read(long position, int length) {
        var read = new byte[length];
        MemorySegment.copy(bytes, JAVA_BYTE, position, read, 0, length);
        return read;
    }
}

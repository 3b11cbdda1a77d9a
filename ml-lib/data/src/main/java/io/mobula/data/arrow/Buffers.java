package io.mobula.data.arrow;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** The native memory of one batch or schema. It is freed all at once. */
public final class Buffers implements AutoCloseable {
    private final List<Runnable> releases = new ArrayList<>();

    /** Native memory that the caller keeps alive. */
    public static MemorySegment at(long address, long bytes) {
        return Native.at(address, bytes);
    }

    /** Memory that is filled with zeros. */
    long zeros(long bytes) {
        long address = allocate(bytes);
        Native.at(address, bytes).fill((byte) 0);
        return address;
    }

    /** Returns the address of a copy. */
    public long copy(MemorySegment values) {
        long address = allocate(values.byteSize());
        Native.at(address, values.byteSize()).copyFrom(values);
        return address;
    }

    /** Returns the address of the parts, copied one after the other. */
    public long join(byte[][] parts, long bytes) {
        long address = allocate(bytes);
        MemorySegment target = Native.at(address, bytes);
        long position = 0;
        for (byte[] part : parts) {
            MemorySegment.copy(part, 0, target, JAVA_BYTE, position, part.length);
            position += part.length;
        }
        return address;
    }

    long longs(long... values) {
        return copy(MemorySegment.ofArray(values));
    }

    long text(String text) {
        return copy(MemorySegment.ofArray((text + '\0').getBytes(UTF_8)));
    }

    void onClose(Runnable release) {
        releases.add(release);
    }

    private long allocate(long bytes) {
        long address = Native.allocate(bytes);
        onClose(() -> Native.free(address));
        return address;
    }

    @Override
    public void close() {
        releases.forEach(Runnable::run);
        releases.clear();
    }
}

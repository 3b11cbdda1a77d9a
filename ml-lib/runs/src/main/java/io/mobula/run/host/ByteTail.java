package io.mobula.run.host;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Keeps the last bytes of a stream of any length. Confined to one thread. */
public final class ByteTail extends OutputStream {
    private final int capacity;
    /** The ring buffer; empty until the first byte is written. */
    private byte[] ring = {};

    private long written;

    public ByteTail(int capacity) {
        this.capacity = capacity;
    }

    @Override
    public void write(int one) {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (length > 0 && ring.length == 0) ring = new byte[capacity];
        for (int done = 0; done < length; ) {
            int at = (int) (written % capacity);
            int count = Math.min(length - done, capacity - at);
            System.arraycopy(bytes, offset + done, ring, at, count);
            done += count;
            written += count;
        }
    }

    /** The number of bytes that came before the kept ones. */
    public long dropped() {
        return Math.max(0, written - capacity);
    }

    public byte[] toBytes() {
        if (written <= capacity) return Arrays.copyOf(ring, (int) written);
        int oldest = (int) (written % capacity);
        return ByteBuffer.allocate(capacity)
                .put(ring, oldest, capacity - oldest)
                .put(ring, 0, oldest)
                .array();
    }
}

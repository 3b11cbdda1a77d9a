package io.mobula.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** Reads the numbers and bytes of which all earlier formats consist. Failure: {@link UnreadableRecord}. */
final class WireReader {
    private final byte[] bytes;
    private int position;

    WireReader(byte[] bytes) {
        this.bytes = bytes;
    }

    boolean hasMore() {
        return position < bytes.length;
    }

    long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = bytes[advance(1)];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) return value;
        }
        throw new UnreadableRecord("it has a number of more than 64 bits");
    }

    int smallVarint() {
        long value = varint();
        if (value != (int) value) throw new UnreadableRecord("it has the unknown number " + value);
        return (int) value;
    }

    long eightBytes() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) value |= (bytes[advance(1)] & 0xffL) << shift;
        return value;
    }

    byte[] withLength() {
        int start = advance(smallVarint());
        return Arrays.copyOfRange(bytes, start, position);
    }

    String text() {
        return new String(withLength(), UTF_8);
    }

    /** Moves past these many bytes, and returns the position of the first. */
    private int advance(int count) {
        if (count < 0 || count > bytes.length - position) throw new UnreadableRecord("it ends too early");
        position += count;
        return position - count;
    }
}

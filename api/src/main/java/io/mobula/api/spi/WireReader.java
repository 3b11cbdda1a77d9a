package io.mobula.api.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** Reads the numbers and bytes of Protobuf's wire format. Failure: {@link UnreadableRecord}. */
public final class WireReader {
    private final byte[] bytes;
    private final int end;
    private int position;

    public WireReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    private WireReader(byte[] bytes, int position, int end) {
        this.bytes = bytes;
        this.position = position;
        this.end = end;
    }

    public boolean hasMore() {
        return position < end;
    }

    public long varint() {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = bytes[advance(1)];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) return value;
        }
        throw new UnreadableRecord("it has a number of more than 64 bits");
    }

    public int smallVarint() {
        long value = varint();
        if (value != (int) value) throw new UnreadableRecord("it has the unknown number " + value);
        return (int) value;
    }

    public long eightBytes() {
        int start = advance(Long.BYTES);
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) value |= (bytes[start + i] & 0xffL) << (i * Byte.SIZE);
        return value;
    }

    public byte[] withLength() {
        int start = advance(smallVarint());
        return Arrays.copyOfRange(bytes, start, position);
    }

    public String text() {
        int start = advance(smallVarint());
        return new String(bytes, start, position - start, UTF_8);
    }

    /** A reader for a nested message. This reader continues behind it. */
    public WireReader message() {
        int start = advance(smallVarint());
        return new WireReader(bytes, start, position);
    }

    public void skip(int wireType) {
        var _ = switch (wireType) {
            case WireType.VARINT -> varint();
            case WireType.EIGHT_BYTES -> advance(Long.BYTES);
            case WireType.WITH_LENGTH -> advance(smallVarint());
            case WireType.FOUR_BYTES -> advance(Integer.BYTES);
            default -> throw new UnreadableRecord("it has a field of the unknown wire type " + wireType);
        };
    }

    /** Moves past these many bytes, and returns the position of the first. */
    private int advance(int count) {
        if (count < 0 || count > end - position) throw new UnreadableRecord("it ends too early");
        position += count;
        return position - count;
    }
}

package io.mobula.data.parquet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;

/**
 * A cursor over values in Thrift's compact protocol. Bytes that do not follow the protocol cause an {@link IOException}.
 *
 * <p>Source: {@code thrift-compact-protocol.md} of Apache Thrift.
 */
final class ThriftReader {
    /** The result of {@link #nextField} at the end of a struct. No field has this number. */
    static final int END = Integer.MIN_VALUE;

    private static final int TRUE = 1;
    private static final int FALSE = 2;
    private static final int BYTE = 3;
    private static final int SHORT = 4;
    private static final int INT = 5;
    private static final int LONG = 6;
    private static final int DOUBLE = 7;
    private static final int BINARY = 8;
    private static final int LIST = 9;
    private static final int SET = 10;
    private static final int MAP = 11;
    private static final int STRUCT = 12;
    private static final int UUID = 13;

    private static final int LOW_HALF = 0x0f;
    private static final int MAX_DEPTH = 64;

    private final byte[] bytes;
    private int position;

    /** The type of the current field, or of the elements of the list that has just begun. */
    private int type;

    ThriftReader(byte[] bytes) {
        this.bytes = bytes;
    }

    int position() {
        return position;
    }

    /** Begins a struct, and returns the number of its first field. */
    int firstField() throws IOException {
        return nextField(0);
    }

    /** Returns the number of the next field. The caller must read or {@link #skip} its value. */
    int nextField(int previous) throws IOException {
        int header = nextByte();
        if (header == 0) return END;
        type = header & LOW_HALF;
        return header > LOW_HALF ? previous + (header >> 4) : (short) signed();
    }

    /** Begins a list, and returns the number of its elements. */
    int list() throws IOException {
        require(type == LIST || type == SET);
        int header = nextByte();
        type = header & LOW_HALF;
        return header >> 4 == LOW_HALF ? size() : header >> 4;
    }

    long number() throws IOException {
        require(type == LONG);
        return signed();
    }

    String text() throws IOException {
        require(type == BINARY);
        int length = size();
        position += length;
        return new String(bytes, position - length, length, UTF_8);
    }

    /** Skips the value of the current field. */
    void skip() throws IOException {
        skipField(0);
    }

    private void skipField(int depth) throws IOException {
        // The type of a boolean field is also its value.
        if (type != TRUE && type != FALSE) skipValue(type, depth);
    }

    private void skipValue(int valueType, int depth) throws IOException {
        require(depth < MAX_DEPTH);
        type = valueType;
        switch (valueType) {
            case TRUE, FALSE, BYTE -> skipBytes(1);
            case SHORT, INT, LONG -> unsigned();
            case DOUBLE -> skipBytes(Double.BYTES);
            case UUID -> skipBytes(2 * Long.BYTES);
            case BINARY -> skipBytes(size());
            case LIST, SET -> {
                for (int left = list(), element = type; left > 0; left--) skipValue(element, depth + 1);
            }
            case MAP -> {
                for (int left = size(), types = left == 0 ? 0 : nextByte(); left > 0; left--) {
                    skipValue(types >> 4, depth + 1);
                    skipValue(types & LOW_HALF, depth + 1);
                }
            }
            case STRUCT -> {
                while (nextField(0) != END) skipField(depth + 1);
            }
            default -> throw invalid();
        }
    }

    private void skipBytes(int count) throws IOException {
        require(count <= bytes.length - position);
        position += count;
    }

    /** A number of bytes or of elements. Each element takes at least one byte. */
    private int size() throws IOException {
        long size = unsigned();
        require(size >= 0 && size <= bytes.length - position);
        return (int) size;
    }

    private long signed() throws IOException {
        long zigzag = unsigned();
        return (zigzag >>> 1) ^ -(zigzag & 1);
    }

    private long unsigned() throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            int part = nextByte();
            value |= (part & 0x7fL) << shift;
            if (part < 0x80) return value;
        }
        throw invalid();
    }

    private int nextByte() throws IOException {
        if (position == bytes.length) throw invalid();
        return bytes[position++] & 0xff;
    }

    void require(boolean isValid) throws IOException {
        if (!isValid) throw invalid();
    }

    private IOException invalid() {
        return new IOException("its footer is invalid at byte " + position);
    }
}

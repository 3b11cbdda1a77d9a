package io.mobula.api.spi;

import java.util.Arrays;

/** Writes the numbers and bytes of Protobuf's wire format into a growing array. */
public final class WireWriter {
    private static final int MAX_VARINT_BYTES = 10;

    private byte[] buffer = new byte[128];
    private int size;

    /** Begins without bytes. */
    public WireWriter() {}

    public void tag(int field, int wireType) {
        varint((long) field << WireType.BITS | wireType);
    }

    /** Writes seven bits a byte, the lowest first. */
    public void varint(long value) {
        reserve(MAX_VARINT_BYTES);
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) buffer[size++] = (byte) (rest | 0x80);
        buffer[size++] = (byte) rest;
    }

    public void eightBytes(long value) {
        reserve(Long.BYTES);
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) buffer[size++] = (byte) (value >>> shift);
    }

    public void withLength(byte[] value) {
        varint(value.length);
        copy(value, 0);
    }

    /** Writes the bytes from this position on. */
    public void copy(byte[] bytes, int from) {
        int length = bytes.length - from;
        reserve(length);
        System.arraycopy(bytes, from, buffer, size, length);
        size += length;
    }

    /** Leaves one byte for the length of a nested message, and returns the position for {@link #endMessage}. */
    public int beginMessage() {
        varint(0);
        return size;
    }

    /** Fills in the length, and moves the message if its length needs more than one byte. */
    public void endMessage(int start) {
        int length = size - start;
        int moreBytes = (Integer.SIZE - 1 - Integer.numberOfLeadingZeros(length | 1)) / 7;
        reserve(moreBytes + MAX_VARINT_BYTES);
        if (moreBytes > 0) System.arraycopy(buffer, start, buffer, start + moreBytes, length);
        size = start - 1;
        varint(length);
        size += length;
    }

    /** Whether the bytes from this position on are all zero. */
    public boolean isZeroFrom(int start) {
        for (int i = start; i < size; i++) if (buffer[i] != 0) return false;
        return true;
    }

    public void dropFrom(int start) {
        size = start;
    }

    public int size() {
        return size;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(buffer, size);
    }

    private void reserve(int bytes) {
        if (buffer.length - size < bytes) buffer = Arrays.copyOf(buffer, Math.max(2 * buffer.length, size + bytes));
    }
}

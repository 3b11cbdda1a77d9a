package io.mobula.migration;

import java.io.ByteArrayOutputStream;

/** Writes the numbers and bytes of Protobuf's wire format. */
final class WireWriter {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    void varint(long value) {
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) out.write((int) rest | 0x80);
        out.write((int) rest);
    }

    void eightBytes(long value) {
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) out.write((int) (value >>> shift));
    }

    void withLength(byte[] value) {
        varint(value.length);
        out.writeBytes(value);
    }

    byte[] toBytes() {
        return out.toByteArray();
    }
}

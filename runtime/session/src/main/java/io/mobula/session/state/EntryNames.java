package io.mobula.session.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Builds the names of entries from parts. Names are stored, so their form must not change. */
public final class EntryNames {
    private EntryNames() {}

    /** Adds a letter that tells kinds of entries apart, and a last part. Such names sort by the code points of that part. */
    public static byte[] leaf(byte[] parent, char kind, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return ByteBuffer.allocate(parent.length + 1 + bytes.length)
                .put(parent)
                .put((byte) kind)
                .put(bytes)
                .array();
    }

    /** Adds a letter and a part with its length, so that the result is the prefix of no other part's names. */
    public static byte[] branch(byte[] parent, char kind, String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return ByteBuffer.allocate(parent.length + 1 + Short.BYTES + bytes.length)
                .put(parent)
                .put((byte) kind)
                .putShort((short) bytes.length)
                .put(bytes)
                .array();
    }

    /** The last part of a {@link #leaf} of this parent. */
    public static String text(byte[] parent, byte[] leaf) {
        return new String(leaf, parent.length + 1, leaf.length - parent.length - 1, UTF_8);
    }

    /** The first name that sorts after this one. */
    public static byte[] after(byte[] name) {
        return Arrays.copyOf(name, name.length + 1);
    }

    public static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    public static long number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }
}

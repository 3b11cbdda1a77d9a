package io.mobula.entries;

import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A name with its value. Neither array is ever changed.
 *
 * @param value null marks a removal, which hides the values of older layers
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Entry(byte[] name, byte @Nullable [] value) {
    /** The order of names in all layers and files. */
    public static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

    /** In logs and files, an entry is the lengths of its name and its value, followed by the two. */
    static final int LENGTHS_BYTES = 2 * Integer.BYTES;

    /** The length that stands for a removal. */
    static final int REMOVED = -1;

    long sizeBytes() {
        return (long) LENGTHS_BYTES + name.length + (value == null ? 0 : value.length);
    }

    boolean startsWith(byte[] prefix) {
        return name.length >= prefix.length && Arrays.equals(name, 0, prefix.length, prefix, 0, prefix.length);
    }
}

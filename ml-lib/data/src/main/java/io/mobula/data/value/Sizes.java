package io.mobula.data.value;

import io.mobula.data.arrow.ArrowArray;
import io.mobula.data.arrow.ArrowType;
import java.lang.reflect.Array;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates the memory that rows take, so that a batch of large rows can have fewer of them. */
public final class Sizes {
    private static final int VALUE_BYTES = 8;

    private Sizes() {}

    public static long of(@Nullable Object value) {
        if (value instanceof String text) return text.length();
        return switch (value) {
            case null -> 0;
            case byte[] bytes -> bytes.length;
            case Object[] values -> sum(new AnyArray(values));
            case Collection<?> values -> sum(values);
            case Map<?, ?> map -> sum(map.keySet()) + sum(map.values());
            case Record record -> RecordShape.of(record.getClass()).bytes(record);
            default -> value.getClass().isArray() ? (long) VALUE_BYTES * Array.getLength(value) : VALUE_BYTES;
        };
    }

    private static long sum(Collection<?> values) {
        long bytes = 0;
        for (Object value : values) bytes += VALUE_BYTES + of(value);
        return bytes;
    }

    /** The size of some rows of an array. */
    public static long of(ArrowType type, ArrowArray array, long from, int count) {
        if (count == 0) return 0;
        String format = type.format();
        if (format.equals("+s")) {
            long bytes = 0;
            for (int i = 0; i < type.children().size(); i++)
                bytes += of(type.children().get(i), array.child(i), array.offset() + from, count);
            return bytes;
        }
        if (!type.hasOffsets() && !format.startsWith("+w:")) return (long) VALUE_BYTES * count;
        long first = array.starts(type, from, 1)[0];
        long length = array.starts(type, from + count - 1, 1)[1] - first;
        return type.children().isEmpty()
                ? length
                : of(type.children().getFirst(), array.child(0), first, (int) Math.min(length, Integer.MAX_VALUE));
    }
}

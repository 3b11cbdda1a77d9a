package io.mobula.data.value;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_DOUBLE_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_FLOAT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_SHORT_UNALIGNED;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.data.arrow.ArrowArray;
import io.mobula.data.arrow.ArrowType;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Copies some rows of an Arrow array into a Java array. Each buffer is copied in one piece, which is fast even before the JIT compiles. */
public final class ColumnReader {
    private final ArrowType type;
    private final ArrowArray array;
    private final long from;
    private final int count;

    /** The rows that are null, or that belong to a parent that is null. Their bytes mean nothing. */
    private final BitSet nulls;

    private ColumnReader(ArrowType type, ArrowArray array, long from, int count, BitSet parentNulls) {
        this.type = type;
        this.array = array;
        this.from = from;
        this.count = count;
        this.nulls = count == 0 || type.format().equals("n") ? new BitSet() : array.nulls(from, count);
        nulls.or(parentNulls);
    }

    /** Returns an array of primitives or of objects. */
    public static Object read(ArrowType type, ArrowArray array, long from, int count) {
        return new ColumnReader(type, array, from, count, new BitSet()).read();
    }

    /** Overwrites an array of numbers, if it has the exact type and number of the values, and none of them is null. */
    public static boolean tryToReadInto(
            @Nullable Object target, ArrowType type, ArrowArray array, long from, int count) {
        ValueLayout layout = switch (type.format()) {
            case "s" -> JAVA_SHORT_UNALIGNED;
            case "i" -> JAVA_INT_UNALIGNED;
            case "l" -> JAVA_LONG_UNALIGNED;
            case "f" -> JAVA_FLOAT_UNALIGNED;
            case "g" -> JAVA_DOUBLE_UNALIGNED;
            default -> null;
        };
        if (target == null || layout == null || type.dictionary() != null) return false;
        if (target.getClass().componentType() != layout.carrier() || Array.getLength(target) != count) return false;
        if (!array.nulls(from, count).isEmpty()) return false;
        MemorySegment.copy(array.values((int) layout.byteSize(), from, count), layout, 0, target, 0, count);
        return true;
    }

    private Object read() {
        Object values = count == 0 ? new Object[0] : type.dictionary() == null ? values() : lookUp(type.dictionary());
        return nulls.isEmpty() ? values : each(i -> AnyArray.get(values, i));
    }

    private Object values() {
        String format = type.format();
        return switch (format) {
            case "n" -> new Object[count];
            case "c" -> type.isExtension("arrow.bool8") ? booleans(bytes()) : bytes();
            case "s" -> shorts();
            case "i" -> ints();
            case "l" -> longs(1);
            case "f" -> array.values(Float.BYTES, from, count).toArray(JAVA_FLOAT_UNALIGNED);
            case "g" -> array.values(Double.BYTES, from, count).toArray(JAVA_DOUBLE_UNALIGNED);
            case "C" -> each(bytes(), (values, i) -> (short) Byte.toUnsignedInt(values[i]));
            case "S" -> each(shorts(), (values, i) -> Short.toUnsignedInt(values[i]));
            case "I" -> each(ints(), (values, i) -> Integer.toUnsignedLong(values[i]));
            case "L" -> each(longs(1), (values, i) -> Wide.unsigned(values[i], 0));
            case "u", "U", "z", "Z" -> texts();
            case "tdD" -> each(ints(), (days, i) -> Times.date(days[i]));
            case "tin" -> each(longs(2), (parts, i) -> Times.interval(parts[2 * i], parts[2 * i + 1]));
            case "+s" -> structs();
            case "+l", "+L", "+m" -> lists();
            default -> withParameters(format);
        };
    }

    private Object withParameters(String format) {
        if (format.startsWith("+w:")) return lists();
        if (format.startsWith("ts")) return each(longs(1), (ticks, i) -> Times.timestamp(ticks[i], format));
        if (format.startsWith("tt")) return each(longs(1), (ticks, i) -> Times.time(ticks[i], format));
        if (format.startsWith("d:")) {
            int scale = Wide.Digits.of(format).scale();
            return each(longs(2), (parts, i) -> new BigDecimal(Wide.signed(parts[2 * i], parts[2 * i + 1]), scale));
        }
        if (type.isExtension("hugeint"))
            return each(longs(2), (parts, i) -> Wide.signed(parts[2 * i], parts[2 * i + 1]));
        if (type.isExtension("uhugeint"))
            return each(longs(2), (parts, i) -> Wide.unsigned(parts[2 * i], parts[2 * i + 1]));
        if (type.isExtension("arrow.uuid"))
            return each(
                    longs(2),
                    (parts, i) -> new UUID(Long.reverseBytes(parts[2 * i]), Long.reverseBytes(parts[2 * i + 1])));
        throw noJavaType();
    }

    private Object texts() {
        boolean isText = type.format().equalsIgnoreCase("u");
        if (!isText && type.isExtension("arrow.opaque")) throw noJavaType();
        long[] starts = array.starts(type, from, count);
        byte[] all = array.bytes(2, starts[0], starts[count] - starts[0]).toArray(JAVA_BYTE);
        Object[] values = isText ? new String[count] : new byte[count][];
        for (int i = 0; i < count; i++) {
            int start = (int) (starts[i] - starts[0]);
            int length = (int) (starts[i + 1] - starts[i]);
            if (isText) values[i] = new String(all, start, length, UTF_8);
            else values[i] = length == all.length && count == 1 ? all : Arrays.copyOfRange(all, start, start + length);
        }
        return values;
    }

    private Object structs() {
        if (type.isExtension("arrow.parquet.variant")) throw noJavaType();
        Object[] columns = new Object[type.children().size()];
        for (int i = 0; i < columns.length; i++)
            columns[i] = new ColumnReader(type.children().get(i), array.child(i), array.offset() + from, count, nulls)
                    .read();
        return Fields.rows(type.childNames(), columns, count);
    }

    private Object lists() {
        long[] starts = array.starts(type, from, count);
        int total = Math.toIntExact(starts[count] - starts[0]);
        var unused = new BitSet();
        nulls.stream().forEach(i -> unused.set((int) (starts[i] - starts[0]), (int) (starts[i + 1] - starts[0])));
        Object all = new ColumnReader(type.children().getFirst(), array.child(0), starts[0], total, unused).read();
        return each(i -> {
            Object elements = AnyArray.copy(all, (int) (starts[i] - starts[0]), (int) (starts[i + 1] - starts[i]));
            return type.format().equals("+m") ? map((Object[]) elements) : new AnyArray(elements);
        });
    }

    private Map<?, ?> map(Object[] entries) {
        var names = type.children().getFirst().childNames();
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (Object entry : entries)
            map.put(((Fields) entry).get(names.getFirst()), ((Fields) entry).get(names.getLast()));
        return Collections.unmodifiableMap(map);
    }

    private Object lookUp(ArrowType entryType) {
        Object entries =
                read(entryType, array.dictionary(), 0, array.dictionary().length());
        return each(
                values(),
                (indexes, i) ->
                        AnyArray.get(entries, AnyArray.get(indexes, i) instanceof Number index ? index.intValue() : 0));
    }

    private byte[] bytes() {
        return array.values(1, from, count).toArray(JAVA_BYTE);
    }

    private short[] shorts() {
        return array.values(Short.BYTES, from, count).toArray(JAVA_SHORT_UNALIGNED);
    }

    private int[] ints() {
        return array.values(Integer.BYTES, from, count).toArray(JAVA_INT_UNALIGNED);
    }

    private long[] longs(int perValue) {
        return array.values(perValue * Long.BYTES, from, count).toArray(JAVA_LONG_UNALIGNED);
    }

    private boolean[] booleans(byte[] bytes) {
        boolean[] values = new boolean[count];
        for (int i = 0; i < count; i++) values[i] = bytes[i] != 0;
        return values;
    }

    private interface Element<B> {
        @Nullable
        Object at(B buffer, int index);
    }

    private <B> Object each(B buffer, Element<B> element) {
        return each(i -> element.at(buffer, i));
    }

    private Object each(IntFunction<@Nullable Object> element) {
        @Nullable Object[] values = new Object[count];
        for (int i = 0; i < count; i++) if (!nulls.get(i)) values[i] = element.apply(i);
        return values;
    }

    private static Mismatch noJavaType() {
        return new Mismatch("no Java type stands for its SQL type. Cast the column to VARCHAR, or drop it");
    }
}

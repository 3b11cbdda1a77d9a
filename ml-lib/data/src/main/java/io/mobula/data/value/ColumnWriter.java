package io.mobula.data.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.mobula.data.arrow.ArrowArray;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.Buffers;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Copies a Java array into a new Arrow array. */
public final class ColumnWriter {
    private static final byte[] EMPTY = {};

    private final ArrowType type;
    private final Object column;
    private final Buffers buffers;
    private final int count;
    private final BitSet nulls = new BitSet();

    private ColumnWriter(ArrowType type, Object column, Buffers buffers) {
        this.type = type;
        this.column = column;
        this.buffers = buffers;
        this.count = Array.getLength(column);
        if (column instanceof Object[] values) for (int i = 0; i < count; i++) if (values[i] == null) nulls.set(i);
    }

    /** @param column an array of primitives or of objects */
    public static ArrowArray write(ArrowType type, Object column, Buffers buffers) {
        if (type.dictionary() != null) throw notWritable();
        return new ColumnWriter(type, column, buffers).write();
    }

    private ArrowArray write() {
        return switch (type.format()) {
            case "c" ->
                flat(MemorySegment.ofArray(type.isExtension("arrow.bool8") ? booleans() : (byte[]) as(byte.class)));
            case "s" -> flat(MemorySegment.ofArray((short[]) as(short.class)));
            case "i" -> flat(MemorySegment.ofArray((int[]) as(int.class)));
            case "l" -> flat(MemorySegment.ofArray((long[]) as(long.class)));
            case "f" -> flat(MemorySegment.ofArray((float[]) as(float.class)));
            case "g" -> flat(MemorySegment.ofArray((double[]) as(double.class)));
            case "U", "Z" -> texts();
            case "tdD" -> {
                int[] days = new int[count];
                forEach(LocalDate.class, (date, i) -> days[i] = Times.days(date));
                yield flat(MemorySegment.ofArray(days));
            }
            case "tin" -> wide(Duration.class, Times::putInterval);
            case "+s" -> structs();
            case "+L", "+m" -> lists();
            default -> withParameters(type.format());
        };
    }

    private ArrowArray withParameters(String format) {
        if (format.startsWith("+w:")) return lists();
        if (format.startsWith("tt")) return ticks(LocalTime.class);
        if (format.startsWith("ts")) return ticks(Times.hasZone(format) ? Instant.class : LocalDateTime.class);
        if (format.startsWith("d:")) {
            var digits = Wide.Digits.of(format);
            return wide(BigDecimal.class, (value, target, at) -> Wide.put(digits.unscaled(value), target, at));
        }
        if (type.isExtension("hugeint")) return wide(BigInteger.class, Wide::put);
        if (!type.isExtension("arrow.uuid")) throw notWritable();
        return wide(UUID.class, (id, target, at) -> {
            target[at] = Long.reverseBytes(id.getMostSignificantBits());
            target[at + 1] = Long.reverseBytes(id.getLeastSignificantBits());
        });
    }

    /** The column as an array of this primitive type, with zeros for nulls. */
    private Object as(Class<?> primitive) {
        var conversion = Conversion.to(primitive);
        if (nulls.isEmpty()) return conversion.applyToAll(column);
        Object values = Array.newInstance(primitive, count);
        forEach(Object.class, (value, i) -> AnyArray.set(values, i, conversion.apply(value)));
        return values;
    }

    private byte[] booleans() {
        boolean[] values = (boolean[]) as(boolean.class);
        byte[] bytes = new byte[count];
        for (int i = 0; i < count; i++) bytes[i] = (byte) (values[i] ? 1 : 0);
        return bytes;
    }

    private ArrowArray ticks(Class<?> time) {
        long[] ticks = new long[count];
        forEach(time, (value, i) -> ticks[i] = Times.ticks(value, type.format()));
        return flat(MemorySegment.ofArray(ticks));
    }

    private interface Put<T> {
        void put(T value, long[] target, int position);
    }

    private <T> ArrowArray wide(Class<T> valueType, Put<T> put) {
        long[] parts = new long[2 * count];
        forEach(valueType, (value, i) -> put.put(value, parts, 2 * i));
        return flat(MemorySegment.ofArray(parts));
    }

    private ArrowArray texts() {
        byte[][] parts = new byte[count][];
        Arrays.fill(parts, EMPTY);
        if (type.format().equals("U")) forEach(String.class, (text, i) -> parts[i] = utf8(text));
        else if (type.metadata().isEmpty()) forEach(byte[].class, (bytes, i) -> parts[i] = bytes);
        else throw notWritable();
        long[] starts = new long[count + 1];
        for (int i = 0; i < count; i++) starts[i + 1] = starts[i] + parts[i].length;
        return array(List.of(), buffers.copy(MemorySegment.ofArray(starts)), buffers.join(parts, starts[count]));
    }

    /** Java would write half of a surrogate pair as a question mark. */
    private static byte[] utf8(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        for (int i = 0; i < text.length(); i++) {
            if (!Character.isSurrogate(text.charAt(i))) continue;
            if (new String(bytes, UTF_8).equals(text)) break;
            throw new Mismatch(
                    "a text has half of a surrogate pair, so it is not Unicode. Cut texts at whole characters");
        }
        return bytes;
    }

    private ArrowArray structs() {
        List<String> names = type.childNames();
        @Nullable
        Object[][] columns =
                columnsOf(names, (Object[]) Conversion.to(Object.class).applyToAll(column));
        List<ArrowArray> children = new ArrayList<>();
        for (int i = 0; i < columns.length; i++) {
            try {
                children.add(write(type.children().get(i), columns[i], buffers));
            } catch (Mismatch e) {
                throw e.inField(names.get(i));
            }
        }
        return array(children);
    }

    /** Turns records or maps into columns. Each must have exactly these names. */
    public static @Nullable Object[][] columnsOf(List<String> names, @Nullable Object[] rows) {
        @Nullable Object[][] columns = new Object[names.size()][rows.length];
        Set<String> wanted = Set.copyOf(names);
        for (int row = 0; row < rows.length; row++) {
            Object value = rows[row];
            if (value == null) continue;
            if (value instanceof Record)
                value = RecordShape.of(value.getClass()).asMap(value);
            if (!(value instanceof Map<?, ?> map)) throw Mismatch.of(value, "is neither a record nor a Map");
            if (map.size() != names.size() || !map.keySet().containsAll(wanted))
                throw new Mismatch("a value has the names " + map.keySet() + ". It needs exactly " + names);
            for (int i = 0; i < columns.length; i++) columns[i][row] = map.get(names.get(i));
        }
        return columns;
    }

    private ArrowArray lists() {
        int width = type.hasOffsets() ? -1 : type.listWidth();
        Object[] lists = new Object[count];
        Arrays.fill(lists, new Object[Math.max(width, 0)]);
        forEach(Object.class, (value, i) -> lists[i] = elements(value));
        long[] starts = new long[count + 1];
        for (int i = 0; i < count; i++) {
            int length = Array.getLength(lists[i]);
            if (width >= 0 && length != width)
                throw new Mismatch("a list has " + length + " elements. It needs exactly " + width);
            starts[i + 1] = starts[i] + length;
        }
        var children = List.of(write(type.children().getFirst(), join(lists, starts), buffers));
        if (width >= 0) return array(children);
        return array(
                children,
                buffers.copy(
                        type.format().equals("+L")
                                ? MemorySegment.ofArray(starts)
                                : MemorySegment.ofArray(
                                        (int[]) requireNonNull(Numbers.convertAll(starts, int.class)))));
    }

    private Object elements(Object value) {
        if (type.format().equals("+m")) {
            if (!(value instanceof Map<?, ?> map)) throw Mismatch.of(value, "is not a Map");
            Object[] keys = map.keySet().toArray();
            if (Arrays.asList(keys).contains(null)) throw new Mismatch("a map has the key null. Remove it");
            Object[] columns = {keys, map.values().toArray()};
            return Fields.rows(type.children().getFirst().childNames(), columns, keys.length);
        }
        if (value instanceof List<?> list) return AnyArray.of(list);
        if (value.getClass().isArray()) return value;
        throw Mismatch.of(value, "is neither a List nor an array");
    }

    /** Keeps the elements primitive if all arrays are of one type. */
    private static Object join(Object[] arrays, long[] starts) {
        List<Class<?>> kinds = Arrays.stream(arrays)
                .filter(array -> Array.getLength(array) > 0)
                .<Class<?>>map(array -> array.getClass().componentType())
                .distinct()
                .toList();
        Class<?> kind = kinds.size() == 1 ? kinds.getFirst() : Object.class;
        Object all = Array.newInstance(kind, Math.toIntExact(starts[arrays.length]));
        for (int i = 0; i < arrays.length; i++) {
            if (starts[i] == starts[i + 1]) continue;
            Object part = kinds.size() == 1 ? arrays[i] : new AnyArray(arrays[i]).toArray();
            System.arraycopy(part, 0, all, (int) starts[i], (int) (starts[i + 1] - starts[i]));
        }
        return all;
    }

    /** Visits the values that are not null. */
    private <T> void forEach(Class<T> valueType, ObjIntConsumer<T> action) {
        var conversion = Conversion.to(valueType);
        for (int i = 0; i < count; i++) {
            Object value = conversion.apply(AnyArray.get(column, i));
            if (value != null) action.accept(valueType.cast(value), i);
        }
    }

    private ArrowArray flat(MemorySegment values) {
        return array(List.of(), buffers.copy(values));
    }

    private ArrowArray array(List<ArrowArray> children, long... data) {
        return ArrowArray.of(buffers, count, nulls, children, data);
    }

    private static Mismatch notWritable() {
        return new Mismatch("Java cannot write its SQL type. Declare it as VARCHAR or BIGINT, and cast it afterwards");
    }
}

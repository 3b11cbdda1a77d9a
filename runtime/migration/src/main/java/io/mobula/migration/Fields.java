package io.mobula.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;
import io.mobula.api.spi.WireType;
import io.mobula.api.spi.WireWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A Protobuf message without its class. A value is a {@code Long}, a {@code Double} or a {@code byte[]}, which may hold
 * a text or a nested message. A missing field reads as zero or as empty.
 */
final class Fields {
    private final Map<Integer, List<Object>> values = new TreeMap<>();

    static Fields read(WireReader in) {
        var fields = new Fields();
        while (in.hasMore()) {
            int tag = in.smallVarint();
            int number = WireType.fieldOf(tag);
            switch (WireType.of(tag)) {
                case WireType.VARINT -> fields.add(number, in.varint());
                case WireType.EIGHT_BYTES -> fields.addValue(number, Double.longBitsToDouble(in.eightBytes()));
                case WireType.WITH_LENGTH -> fields.addValue(number, in.withLength());
                default -> throw new UnreadableRecord("its field " + number + " has an unknown type");
            }
        }
        return fields;
    }

    /** The nested message that is a value of another. */
    static Fields of(@Nullable Object value) {
        return read(new WireReader(bytesOf(value)));
    }

    static byte[] bytesOf(@Nullable Object value) {
        return value == null ? new byte[0] : (byte[]) value;
    }

    @CanIgnoreReturnValue
    Fields addValue(int field, Object value) {
        values.computeIfAbsent(field, _ -> new ArrayList<>(1)).add(value);
        return this;
    }

    @CanIgnoreReturnValue
    Fields add(int field, long number) {
        return addValue(field, number);
    }

    @CanIgnoreReturnValue
    Fields add(int field, String text) {
        return addValue(field, text.getBytes(UTF_8));
    }

    @CanIgnoreReturnValue
    Fields add(int field, Fields message) {
        return addValue(field, message.toBytes());
    }

    @CanIgnoreReturnValue
    Fields addAll(Fields more) {
        more.values.forEach((field, all) -> all.forEach(value -> addValue(field, value)));
        return this;
    }

    @CanIgnoreReturnValue
    Fields remove(int field) {
        values.remove(field);
        return this;
    }

    /** Replaces each nested message of the field. */
    @CanIgnoreReturnValue
    Fields change(int field, UnaryOperator<Fields> how) {
        if (has(field)) all(field).replaceAll(message -> how.apply(of(message)).toBytes());
        return this;
    }

    boolean has(int field) {
        return values.containsKey(field);
    }

    List<Object> all(int field) {
        return values.getOrDefault(field, List.of());
    }

    @Nullable
    Object value(int field) {
        return has(field) ? all(field).getLast() : null;
    }

    long number(int field) {
        return value(field) instanceof Long number ? number : 0;
    }

    String text(int field) {
        return new String(bytesOf(value(field)), UTF_8);
    }

    List<String> texts(int field) {
        return all(field).stream().map(text -> new String((byte[]) text, UTF_8)).toList();
    }

    Fields message(int field) {
        return of(value(field));
    }

    List<Fields> messages(int field) {
        return all(field).stream().map(Fields::of).toList();
    }

    byte[] toBytes() {
        var out = new WireWriter();
        write(out);
        return out.toBytes();
    }

    void write(WireWriter out) {
        values.forEach((field, all) -> all.forEach(value -> write(field, value, out)));
    }

    private static void write(int field, Object value, WireWriter out) {
        if (value instanceof Long number) {
            out.tag(field, WireType.VARINT);
            out.varint(number);
        } else if (value instanceof Double number) {
            out.tag(field, WireType.EIGHT_BYTES);
            out.eightBytes(Double.doubleToRawLongBits(number));
        } else {
            out.tag(field, WireType.WITH_LENGTH);
            out.withLength((byte[]) value);
        }
    }
}

package io.mobula.run.record;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.api.spi.WireReader;
import io.mobula.api.spi.WireType;
import io.mobula.api.spi.WireWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One field of a {@link MessageType}. */
record FieldType(int number, String name, Holder holder, ValueType type) {
    private static final byte[] ZEROS = new byte[Long.BYTES];

    /** The Java type that holds the values of a field. */
    enum Holder {
        PLAIN,
        OPTIONAL,
        OPTIONAL_INT,
        OPTIONAL_LONG,
        OPTIONAL_DOUBLE,
        LIST,
        SET,
        SORTED_SET,
        MAP,
        SORTED_MAP
    }

    void write(Object held, WireWriter out) {
        switch (holder) {
            case PLAIN -> writeUnlessDefault(held, out);
            case OPTIONAL -> {
                if (((Optional<?>) held).isPresent()) writeOne(((Optional<?>) held).get(), out);
            }
            case OPTIONAL_INT -> {
                if (((OptionalInt) held).isPresent()) writeOne(((OptionalInt) held).getAsInt(), out);
            }
            case OPTIONAL_LONG -> {
                if (((OptionalLong) held).isPresent()) writeOne(((OptionalLong) held).getAsLong(), out);
            }
            case OPTIONAL_DOUBLE -> {
                if (((OptionalDouble) held).isPresent()) writeOne(((OptionalDouble) held).getAsDouble(), out);
            }
            case LIST, SET, SORTED_SET -> {
                var items = (Collection<?>) held;
                if (!items.isEmpty()) for (Object item : items) writeOne(item, out);
            }
            case MAP, SORTED_MAP -> {
                var map = (Map<?, ?>) held;
                if (!map.isEmpty()) for (Object entry : map.entrySet()) writeOne(entry, out);
            }
        }
    }

    void writeOne(Object value, WireWriter out) {
        out.tag(number, type.wireType());
        type.write(value, out);
    }

    private void writeUnlessDefault(Object value, WireWriter out) {
        int start = out.size();
        out.tag(number, type.wireType());
        int afterTag = out.size();
        type.write(value, out);
        if (out.isZeroFrom(afterTag)) out.dropFrom(start);
    }

    Object readOne(int tag, WireReader in) {
        if (WireType.of(tag) != type.wireType()) throw new UnreadableRecord("its field " + name + " has another type");
        return type.read(in);
    }

    /** Puts the values that were read into the field's holder. */
    Object gather(@Nullable List<Object> found) {
        List<Object> values = found == null ? List.of() : found;
        boolean isMissing = values.isEmpty();
        return switch (holder) {
            case PLAIN -> isMissing ? type.read(new WireReader(ZEROS)) : values.getLast();
            case OPTIONAL -> isMissing ? Optional.empty() : Optional.of(values.getLast());
            case OPTIONAL_INT -> isMissing ? OptionalInt.empty() : OptionalInt.of((Integer) values.getLast());
            case OPTIONAL_LONG -> isMissing ? OptionalLong.empty() : OptionalLong.of((Long) values.getLast());
            case OPTIONAL_DOUBLE -> isMissing ? OptionalDouble.empty() : OptionalDouble.of((Double) values.getLast());
            case LIST -> new ArrayList<>(values);
            case SET -> new LinkedHashSet<>(values);
            case SORTED_SET -> new TreeSet<>(values);
            case MAP -> putAll(values, new LinkedHashMap<>());
            case SORTED_MAP -> putAll(values, new TreeMap<>());
        };
    }

    private static Map<Object, Object> putAll(List<Object> entries, Map<Object, Object> map) {
        for (Object one : entries) if (one instanceof Map.Entry<?, ?> entry) map.put(entry.getKey(), entry.getValue());
        return map;
    }
}

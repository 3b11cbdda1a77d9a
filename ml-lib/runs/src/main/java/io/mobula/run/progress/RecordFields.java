package io.mobula.run.progress;

import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.AbstractList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts a record, or a map with text keys, to a flat list of names and values for tables and files. Components of inner records get names such as {@code optimizer.momentum}; {@code optimizer} itself is then the name of the chosen variant. Arrays become lists. */
public final class RecordFields {
    private RecordFields() {}

    public static Map<String, Object> of(Object value) {
        Map<String, Object> values = new LinkedHashMap<>();
        if (value instanceof Record record) add(record, "", values);
        else if (value instanceof Map<?, ?> map && hasNames(map)) add(map, "", values);
        else values.put("value", listed(value));
        return values;
    }

    /** Returns a copy whose order is the same in every JVM: that of a {@link SequencedMap}, or else that of the names. */
    public static <V> SequencedMap<String, V> ordered(Map<String, ? extends V> map) {
        return new LinkedHashMap<>(map instanceof SequencedMap ? map : new TreeMap<String, V>(map));
    }

    private static boolean hasNames(Map<?, ?> map) {
        return map.keySet().stream().allMatch(String.class::isInstance);
    }

    @SuppressWarnings("unchecked") // hasNames has checked the keys
    private static void add(Map<?, ?> map, String prefix, Map<String, Object> values) {
        RecordFields.<Object>ordered((Map<String, ?>) map).forEach((key, value) -> {
            if (value instanceof Record inner) add(inner, prefix + key + ".", values);
            else if (value instanceof Map<?, ?> inner && hasNames(inner)) add(inner, prefix + key + ".", values);
            else if (value != null) values.put(prefix + key, listed(value));
        });
    }

    private static void add(Record record, String prefix, Map<String, Object> values) {
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            Object value = read(record, component);
            String name = prefix + component.getName();
            if (value instanceof Record inner) {
                if (!component.getType().isRecord())
                    values.put(name, inner.getClass().getSimpleName());
                add(inner, name + ".", values);
            } else if (value != null) values.put(name, listed(value));
        }
    }

    /** The text of an array is only its address. The list is a view, so a large array costs nothing until it is read. */
    private static Object listed(Object value) {
        if (!value.getClass().isArray()) return value;
        return new AbstractList<@Nullable Object>() {
            @Override
            public @Nullable Object get(int index) {
                Object item = Array.get(value, index);
                return item == null ? null : listed(item);
            }

            @Override
            public int size() {
                return Array.getLength(value);
            }
        };
    }

    private static Object read(Record record, RecordComponent component) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (InvocationTargetException e) {
            return "(" + e.getCause() + ")";
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot read " + component + " of " + record.getClass(), e);
        }
    }
}

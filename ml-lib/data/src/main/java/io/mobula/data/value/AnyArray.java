package io.mobula.data.value;

import static java.util.Objects.requireNonNull;

import java.io.Serial;
import java.io.Serializable;
import java.lang.reflect.Array;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An array of any type as a list that cannot be changed. An embedding stays a {@code float[]} inside it. The static
 * methods are those of {@link Array}, which are slow because they are native.
 */
final class AnyArray extends AbstractList<@Nullable Object> implements RandomAccess, Serializable {
    @Serial
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // an array of the values of a column
    private final Object array;

    AnyArray(Object array) {
        this.array = array;
    }

    /** A new array with the elements of a list. */
    static Object of(List<?> list) {
        return list instanceof AnyArray wrapper ? copy(wrapper.array, 0, wrapper.size()) : list.toArray();
    }

    static Object copy(Object array, int from, int count) {
        Object copy = Array.newInstance(array.getClass().componentType(), count);
        System.arraycopy(array, from, copy, 0, count);
        return copy;
    }

    static @Nullable Object get(Object array, int index) {
        return switch (array) {
            case Object[] values -> values[index];
            case long[] values -> values[index];
            case int[] values -> values[index];
            case double[] values -> values[index];
            case float[] values -> values[index];
            case boolean[] values -> values[index];
            default -> Array.get(array, index);
        };
    }

    @SuppressWarnings("NullAway") // arrays of objects may hold null
    static void set(Object array, int index, @Nullable Object value) {
        switch (array) {
            case Object[] values -> values[index] = value;
            case long[] values -> values[index] = (Long) requireNonNull(value);
            case int[] values -> values[index] = (Integer) requireNonNull(value);
            case double[] values -> values[index] = (Double) requireNonNull(value);
            case float[] values -> values[index] = (Float) requireNonNull(value);
            default -> Array.set(array, index, value);
        }
    }

    @Override
    public @Nullable Object get(int index) {
        return get(array, index);
    }

    @Override
    public int size() {
        return Array.getLength(array);
    }
}

package io.mobula.session.map;

import java.lang.reflect.Array;
import java.util.AbstractList;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The items or the results of a batch. While all are of one of the classes {@code Integer}, {@code Long} and {@code Double},
 * they are in an array of primitives, which costs the codec and the garbage collector almost nothing.
 */
public final class PackedValues extends AbstractList<@Nullable Object> {
    private static final int FIRST_CAPACITY = 16;

    private Object array;
    private int size;

    public PackedValues() {
        this(new Object[0]);
    }

    /** @param array a result of {@link #pack} */
    public PackedValues(Object array) {
        this.array = array;
        this.size = Array.getLength(array);
    }

    /** The values as a new array. */
    public Object pack() {
        return copy(0, size, size);
    }

    PackedValues slice(int from, int to) {
        return new PackedValues(copy(from, to - from, to - from));
    }

    private Object copy(int from, int count, int capacity) {
        Object copy = Array.newInstance(array.getClass().getComponentType(), capacity);
        System.arraycopy(array, from, copy, 0, count);
        return copy;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public @Nullable Object get(int index) {
        Objects.checkIndex(index, size);
        if (array instanceof int[] ints) return ints[index];
        if (array instanceof long[] longs) return longs[index];
        if (array instanceof double[] doubles) return doubles[index];
        return ((Object[]) array)[index];
    }

    @Override
    public boolean add(@Nullable Object value) {
        if (size == 0) array = arrayFor(value);
        while (!trySetNext(value)) array = size == Array.getLength(array) ? copy(0, size, 2 * size) : toArray();
        size++;
        return true;
    }

    /** False if the array is full, or of another type. */
    private boolean trySetNext(@Nullable Object value) {
        if (array instanceof int[] all && size < all.length && value instanceof Integer one) all[size] = one;
        else if (array instanceof long[] all && size < all.length && value instanceof Long one) all[size] = one;
        else if (array instanceof double[] all && size < all.length && value instanceof Double one) all[size] = one;
        else if (array instanceof Object[] all && size < all.length) all[size] = value;
        else return false;
        return true;
    }

    private static Object arrayFor(@Nullable Object first) {
        if (first instanceof Integer) return new int[FIRST_CAPACITY];
        if (first instanceof Long) return new long[FIRST_CAPACITY];
        return first instanceof Double ? new double[FIRST_CAPACITY] : new Object[FIRST_CAPACITY];
    }
}

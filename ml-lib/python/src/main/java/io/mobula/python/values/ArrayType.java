package io.mobula.python.values;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.Array;
import java.util.Locale;

/** The primitive arrays that are NumPy arrays in Python. */
enum ArrayType {
    F8(ValueLayout.JAVA_DOUBLE_UNALIGNED),
    F4(ValueLayout.JAVA_FLOAT_UNALIGNED),
    I8(ValueLayout.JAVA_LONG_UNALIGNED),
    I4(ValueLayout.JAVA_INT_UNALIGNED),
    I2(ValueLayout.JAVA_SHORT_UNALIGNED),
    B1(ValueLayout.JAVA_BOOLEAN);

    @SuppressWarnings("ImmutableEnumChecker") // layouts are immutable
    private final ValueLayout layout;

    ArrayType(ValueLayout layout) {
        this.layout = layout;
    }

    /** NumPy's name of the type. */
    String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    Class<?> arrayClass() {
        return layout.carrier().arrayType();
    }

    /** The rows one after the other. They must have equal lengths, and there must be one at least. */
    MemorySegment write(Object[] rows) {
        int length = Array.getLength(rows[0]);
        long rowBytes = length * layout.byteSize();
        MemorySegment bytes = Value.allocate(rowBytes * rows.length);
        for (int row = 0; row < rows.length; row++) {
            if (rows[row] instanceof boolean[] truths)
                for (int i = 0; i < length; i++) bytes.set(ValueLayout.JAVA_BOOLEAN, row * rowBytes + i, truths[i]);
            else MemorySegment.copy(rows[row], 0, bytes, layout, row * rowBytes, length);
        }
        return bytes;
    }

    /** An array with one dimension for each length. No length may be 0. */
    Object read(MemorySegment bytes, int[] shape) {
        Object array = Array.newInstance(layout.carrier(), shape);
        fill(array, bytes);
        return array;
    }

    private void fill(Object array, MemorySegment bytes) {
        if (array instanceof Object[] rows) {
            long rowBytes = bytes.byteSize() / rows.length;
            for (int row = 0; row < rows.length; row++) fill(rows[row], bytes.asSlice(row * rowBytes, rowBytes));
        } else if (array instanceof boolean[] truths) {
            for (int i = 0; i < truths.length; i++) truths[i] = bytes.get(ValueLayout.JAVA_BYTE, i) != 0;
        } else {
            MemorySegment.copy(bytes, layout, 0, array, 0, Array.getLength(array));
        }
    }
}

package io.mobula.data.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Converts numbers without rounding. A decimal fraction counts as unchanged if the {@code double} or {@code float}
 * prints the same digits, as 19.99 does.
 */
final class Numbers {
    static final Set<Class<?>> TYPES = Set.of(
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class);

    /** All whole numbers up to this one are doubles. */
    private static final long MAX_EXACT = 1L << 53;

    private Numbers() {}

    static Number convert(Number value, Class<?> type) {
        try {
            if (type == Double.class) return toDouble(value);
            if (type == Float.class) return toFloat(value);
            if (type == BigDecimal.class) return printed(value);
            if (type == BigInteger.class) return exact(value).toBigIntegerExact();
            long whole = isWhole(value) ? value.longValue() : exact(value).longValueExact();
            if (type == Long.class) return whole;
            if (type == Integer.class && whole == (int) whole) return (int) whole;
            if (type == Short.class && whole == (short) whole) return (short) whole;
            if (type == Byte.class && whole == (byte) whole) return (byte) whole;
            throw new ArithmeticException();
        } catch (ArithmeticException | NumberFormatException e) {
            throw Mismatch.of(
                    value,
                    "does not fit " + Conversion.name(type) + " exactly. Use a wider type, or round it first, "
                            + "in SQL with CAST");
        }
    }

    /** Converts the usual pairs of types without boxing. Null if the values have to be converted one by one. */
    static @Nullable Object convertAll(Object values, Class<?> primitive) {
        if (values.getClass().componentType() == primitive) return values;
        if (values instanceof int[] ints) {
            long[] longs = new long[ints.length];
            for (int i = 0; i < ints.length; i++) longs[i] = ints[i];
            return convertAll(longs, primitive);
        }
        if (!(values instanceof long[] longs)) return null;
        long min = 0;
        long max = 0;
        for (long value : longs) {
            min = Math.min(min, value);
            max = Math.max(max, value);
        }
        if (primitive == int.class && min >= Integer.MIN_VALUE && max <= Integer.MAX_VALUE) {
            int[] ints = new int[longs.length];
            for (int i = 0; i < longs.length; i++) ints[i] = (int) longs[i];
            return ints;
        }
        if (primitive != double.class || min < -MAX_EXACT || max > MAX_EXACT) return null;
        double[] doubles = new double[longs.length];
        for (int i = 0; i < longs.length; i++) doubles[i] = (double) longs[i];
        return doubles;
    }

    private static double toDouble(Number value) {
        double near = value.doubleValue();
        if (value instanceof Float || (isWhole(value) && Math.abs(near) < MAX_EXACT)) return near;
        requireSame(value, near);
        return near;
    }

    private static float toFloat(Number value) {
        float near = value.floatValue();
        if (!(value instanceof Double wide && Double.compare(wide, near) == 0)) requireSame(value, near);
        return near;
    }

    private static void requireSame(Number value, Number near) {
        if (exact(value).compareTo(exact(near)) == 0) return;
        boolean fraction = !isWhole(value) && !(value instanceof BigInteger);
        if (!fraction || printed(value).compareTo(printed(near)) != 0) throw new ArithmeticException();
    }

    private static boolean isWhole(Number value) {
        return value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte;
    }

    private static BigDecimal printed(Number value) {
        return value instanceof BigDecimal decimal ? decimal : new BigDecimal(value.toString());
    }

    private static BigDecimal exact(Number value) {
        return value instanceof Double || value instanceof Float ? new BigDecimal(value.doubleValue()) : printed(value);
    }
}

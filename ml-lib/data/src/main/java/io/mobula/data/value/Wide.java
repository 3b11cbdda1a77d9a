package io.mobula.data.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;

/** Integers and decimals of 128 bits. Each is two longs, the low one first. */
final class Wide {
    static final int BYTES = 16;

    private Wide() {}

    static BigInteger signed(long low, long high) {
        return high == low >> (Long.SIZE - 1) ? BigInteger.valueOf(low) : new BigInteger(bytes(low, high));
    }

    static BigInteger unsigned(long low, long high) {
        return new BigInteger(1, bytes(low, high));
    }

    private static byte[] bytes(long low, long high) {
        return ByteBuffer.allocate(BYTES).putLong(high).putLong(low).array();
    }

    static void put(BigInteger value, long[] target, int position) {
        if (value.bitLength() >= 2 * Long.SIZE)
            throw Mismatch.of(value, "has more than 128 bits. Store it as a String");
        target[position] = value.longValue();
        target[position + 1] = value.shiftRight(Long.SIZE).longValue();
    }

    /** The type of a format such as {@code d:10,2}. */
    record Digits(int precision, int scale) {
        static Digits of(String format) {
            String[] numbers = format.substring(2).split(",", -1);
            return new Digits(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
        }

        BigInteger unscaled(BigDecimal value) {
            BigDecimal shortest = value.stripTrailingZeros();
            if (shortest.signum() != 0
                    && (shortest.scale() > scale || shortest.precision() - (long) shortest.scale() > precision - scale))
                throw Mismatch.of(
                        value,
                        "does not fit DECIMAL(" + precision + "," + scale + "). Round it with setScale, or give the "
                                + "component more digits with @Decimal");
            return shortest.setScale(scale, RoundingMode.UNNECESSARY).unscaledValue();
        }
    }
}

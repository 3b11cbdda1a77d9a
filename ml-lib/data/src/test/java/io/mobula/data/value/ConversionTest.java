package io.mobula.data.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A value of a column reaches a Java type unchanged, or not at all. */
class ConversionTest {

    private static final long EXACT = 1L << 53;
    private static final String KEY = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11";

    record Point(int x, List<Long> tags) {}

    private static Fields struct(List<String> names, Object... values) {
        return Fields.rows(
                names, Arrays.stream(values).map(value -> new Object[] {value}).toArray(), 1)[0];
    }

    static List<Arguments> exactValues() {
        return List.of(
                arguments(127L, byte.class, (byte) 127),
                arguments(-32_768, short.class, (short) -32_768),
                arguments((long) Integer.MIN_VALUE, int.class, Integer.MIN_VALUE),
                arguments((byte) -1, long.class, -1L),
                arguments((short) 7, BigInteger.class, BigInteger.valueOf(7)),
                arguments(3.0, int.class, 3),
                arguments(0x1p62, long.class, 1L << 62),
                arguments(0x1p70f, BigInteger.class, BigInteger.TWO.pow(70)),
                arguments(new BigDecimal("12.00"), long.class, 12L),
                arguments(-EXACT, double.class, -0x1p53),
                arguments(Long.MIN_VALUE, double.class, -0x1p63),
                arguments(1 << 24, float.class, 0x1p24f),
                arguments(0.5f, double.class, 0.5),
                arguments(0.1, float.class, 0.1f),
                arguments(Double.NaN, float.class, Float.NaN),
                arguments(Double.NEGATIVE_INFINITY, float.class, Float.NEGATIVE_INFINITY),
                arguments(new BigDecimal("19.990"), double.class, 19.99),
                arguments(19.99, BigDecimal.class, new BigDecimal("19.99")),
                arguments("DAYS", TimeUnit.class, TimeUnit.DAYS),
                arguments(TimeUnit.DAYS, String.class, "DAYS"),
                arguments("ü", char.class, 'ü'),
                arguments('ü', String.class, "ü"),
                arguments(KEY, UUID.class, UUID.fromString(KEY)),
                arguments(UUID.fromString(KEY), String.class, KEY),
                arguments(
                        struct(List.of("TAGS", "y", "x"), List.of(1), 0, 2L), Point.class, new Point(2, List.of(1L))));
    }

    @ParameterizedTest
    @MethodSource("exactValues")
    void aValueThatFitsIsConverted(Object value, Class<?> type, Object expected) {
        assertEquals(expected, Conversion.to(type).apply(value));
    }

    static List<Arguments> otherValues() {
        return List.of(
                arguments(128, byte.class, "does not fit byte"),
                arguments(32_768, Short.class, "does not fit short"),
                arguments(1L << 31, int.class, "does not fit int"),
                arguments(0x1p63, long.class, "does not fit long"),
                arguments(0.5f, long.class, "does not fit long"),
                arguments(Double.NaN, int.class, "does not fit int"),
                arguments(Double.POSITIVE_INFINITY, BigDecimal.class, "does not fit BigDecimal"),
                arguments(new BigDecimal("0.5"), BigInteger.class, "does not fit BigInteger"),
                arguments(EXACT + 1, double.class, "does not fit double"),
                arguments(Long.MAX_VALUE, double.class, "does not fit double"),
                arguments(BigInteger.TEN.pow(30), double.class, "does not fit double"),
                arguments(new BigDecimal("0.12345678901234567890"), double.class, "does not fit double"),
                arguments((1 << 24) + 1, float.class, "does not fit float"),
                arguments(0.123456789, float.class, "does not fit float"),
                arguments(1e39, float.class, "does not fit float"),
                arguments(1e-60, float.class, "does not fit float"),
                arguments("12", int.class, "'12' has the type String, not int"),
                arguments(12, String.class, "has the type Integer, not String"),
                arguments(1, boolean.class, "not boolean"),
                arguments("days", TimeUnit.class, "none of the constants"),
                arguments(TimeUnit.DAYS, int.class, "not int"),
                arguments("ab", char.class, "not char"),
                arguments('1', int.class, "not int"),
                arguments("1-1-1-1-1", UUID.class, "not UUID"),
                arguments("x".repeat(99), int.class, "x…' has"),
                arguments(new byte[] {65}, String.class, "of type byte[]"),
                arguments(Instant.EPOCH, LocalDateTime.class, "AT TIME ZONE"),
                arguments(LocalDateTime.MIN, Instant.class, "AT TIME ZONE"),
                arguments(List.of(1), int.class, "has the type List"),
                arguments(Map.of("x", 1), Point.class, "has the type Map"),
                arguments(Arrays.asList(1, null), int[].class, "Use Integer"),
                arguments(struct(List.of("x"), 1), String.class, "has the type record"),
                arguments(struct(List.of("x"), 1), Point.class, "has no field tags"),
                arguments(
                        struct(List.of("x", "tags"), 1, List.of(0.5)),
                        Point.class,
                        "in its field tags, the value 0.5"));
    }

    @ParameterizedTest
    @MethodSource("otherValues")
    void aValueThatWouldChangeIsRefused(Object value, Class<?> type, String part) {
        Mismatch refusal =
                assertThrows(Mismatch.class, () -> Conversion.to(type).apply(value));

        assertTrue(String.valueOf(refusal.getMessage()).contains(part), refusal::toString);
    }

    @Test
    void aWholeColumnIsConvertedOnlyIfEachOfItsValuesFits() {
        Map<Class<?>, List<Long>> ranges = Map.of(
                short.class, List.of(-32_768L, 32_767L),
                int.class, List.of(-(1L << 31), (1L << 31) - 1),
                float.class, List.of(-(1L << 24), 1L << 24),
                double.class, List.of(-EXACT, EXACT));
        ranges.forEach((type, range) -> {
            long min = range.getFirst();
            long max = range.getLast();
            Conversion conversion = Conversion.to(type);

            Object column = conversion.applyToAll(new long[] {min, max});

            assertEquals(type.arrayType(), column.getClass());
            assertEquals(range, List.of((long) Array.getDouble(column, 0), (long) Array.getDouble(column, 1)));
            assertThrows(Mismatch.class, () -> conversion.applyToAll(new long[] {min - 1, 0}), type::getName);
            assertThrows(Mismatch.class, () -> conversion.applyToAll(new long[] {0, max + 1}), type::getName);
        });
        assertEquals(List.of(-1L, 2L), new AnyArray(Conversion.to(long.class).applyToAll(new int[] {-1, 2})));
    }
}

package io.mobula.train.feature;

import io.mobula.train.feature.EncoderException.Code;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Refuses training rows in which different ids or times become the same {@code float}. Such values all lie near one large
 * base, or are whole numbers of which many are lost. Other large values are measurements, whose rounding does no harm.
 */
final class LostDigits {
    /** Up to this magnitude, a {@code float} holds every whole number. */
    private static final double MAX_EXACT = 1 << 24;

    /** Among whole amounts, such as prices in cents, a few meet by chance. Consecutive ids lose at least every second one. */
    private static final int MAX_LOST_PERCENT = 5;

    private LostDigits() {}

    /** Checks a column that is not scaled. Leaves missing and wrong values to the encoder. */
    static void refuse(List<?> rows, String column) {
        Map<Float, Number> seen = new HashMap<>();
        List<Number> merged = List.of();
        Set<Number> lost = new HashSet<>();
        double min = Double.POSITIVE_INFINITY;
        double max = 0;
        for (Object row : rows) {
            Number value = Columns.has(row, column) ? number(Columns.read(row, column)) : null;
            if (value == null || !Float.isFinite(value.floatValue())) continue;
            double magnitude = Math.abs(value.doubleValue());
            min = Math.min(min, magnitude);
            max = Math.max(max, magnitude);
            if (magnitude < MAX_EXACT) continue;
            Number other = seen.putIfAbsent(value.floatValue(), value);
            if (other == null || !differ(other, value)) continue;
            lost.add(value);
            if (merged.isEmpty()) merged = List.of(other, value);
        }
        boolean haveOneBase = min > max / 2;
        if (merged.isEmpty() || !(haveOneBase || hasWholeType(merged.getLast()))) return;
        String problem = "The column " + Values.quote(column) + " has the values " + merged.getFirst() + " and "
                + merged.getLast() + ", which become the same float. Use Features.categories for ids. Subtract"
                + " a base from times, or use standardized(). Convert an amount to a double";
        if (haveOneBase || 100.0 * lost.size() / (seen.size() + lost.size()) > MAX_LOST_PERCENT)
            throw new EncoderException(Code.ENCODER_BAD_VALUE, problem);
        LoggerFactory.getLogger(LostDigits.class).warn(problem);
    }

    private static @Nullable Number number(@Nullable Object value) {
        if (value instanceof Optional<?> optional) return number(optional.orElse(null));
        return value instanceof Number number ? number : null;
    }

    private static boolean differ(Number first, Number second) {
        return !first.equals(second)
                && new BigDecimal(first.toString()).compareTo(new BigDecimal(second.toString())) != 0;
    }

    private static boolean hasWholeType(Number value) {
        return value instanceof Long
                || value instanceof Integer
                || value instanceof BigInteger
                || (value instanceof BigDecimal decimal && decimal.scale() == 0);
    }
}
